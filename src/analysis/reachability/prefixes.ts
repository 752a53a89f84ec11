/**
 * The logs that matter for a drawing: where a drawn log ends, where a term begins and ends in it. Each has a number, a
 * set of them is a bit mask, and what Raft asks about two logs is answered in advance.
 */

import { assertDefined } from '#base/assert.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';

type Log = readonly number[];

/** What the leader of a term had when it was elected, and in the end. */
export interface LedTerm {
  readonly base: number;
  readonly log: number;
  /** Who leads in it now, if that is drawn. */
  readonly leader: number | undefined;
}

export interface Prefixes {
  readonly logs: readonly Log[];
  /** Terms that had a leader, by what is drawn. */
  readonly led: ReadonlyMap<number, LedTerm>;
  /** The highest term that is drawn. */
  readonly top: number;
  /**
   * By log: those that are not more up to date (§5.4.1); those that it begins with, itself too; those that begin with
   * it.
   */
  readonly behind: readonly bigint[];
  readonly within: readonly bigint[];
  readonly beyond: readonly bigint[];
  /** `shared[a][b]`: with how many entries both begin. */
  readonly shared: readonly (readonly number[])[];
  /** Logs without entries of a term or a later one. */
  before(term: number): bigint;
  indexOf(log: Log): number;
}

export const bit = (log: number): bigint => 1n << BigInt(log);
const lastTerm = (log: Log): number => log.at(-1) ?? 0;

function sharedBy(a: Log, b: Log): number {
  let length = 0;
  while (length < a.length && length < b.length && a[length] === b[length]) length++;
  return length;
}

/** The longest log of a term: its entries have one past, so all others of that term begin it. */
function longestOf(logs: readonly Log[], term: number): Log {
  let longest: Log = [];
  for (const log of logs) {
    const end = log.lastIndexOf(term) + 1;
    if (end > longest.length) longest = log.slice(0, end);
  }
  return longest;
}

/** @param drawing one that keeps the rules that hold for any state */
export function prefixesOf(drawing: StateSketch): Prefixes {
  const drawn = drawing.flatMap(({ log }) => (log === undefined ? [] : [log]));
  const terms = new Set(drawn.flat());
  const logs = new Map<string, Log>();
  const add = (log: Log): void => void logs.set(log.join(' '), log);
  add([]);
  drawn.forEach(add);
  for (const { log, committed } of drawing) if (log !== undefined) add(log.slice(0, committed));
  const ends = [...terms].map((term) => ({ term, log: longestOf(drawn, term) }));
  const committed = drawing.reduce((most, member) => Math.max(most, member.committed), 0);
  for (const { term, log } of ends) {
    add(log);
    add(log.slice(0, log.indexOf(term)));
    // Entries are committed with one of the leader's own term.
    if (committed > 0) add(log.slice(0, Math.max(committed, log.indexOf(term) + 1)));
  }
  const top = Math.max(
    0,
    ...terms,
    ...drawing.map(({ leads = 0, term = 0 }) => Math.max(leads, term)),
  );
  if (committed > 0 && drawing.some(({ log }) => log === undefined)) {
    // Members of which nothing is known may have committed it with an entry of a term that is not drawn.
    const longer = [...logs.values()].filter(({ length }) => length >= committed);
    for (const log of longer)
      for (let term = lastTerm(log) + 1; term <= top + 1; term++)
        if (!terms.has(term)) add([...log, term]);
  }
  const all = [...logs.values()];
  const numbers = new Map([...logs.keys()].map((key, number) => [key, number]));
  const indexOf = (log: Log): number =>
    assertDefined(numbers.get(log.join(' ')), () => `log ${log.join(' ')}`);
  const led = new Map<number, LedTerm>();
  for (const { term, log } of ends)
    led.set(term, {
      base: indexOf(log.slice(0, log.indexOf(term))),
      log: indexOf(log),
      leader: undefined,
    });
  drawing.forEach(({ leads, log }, leader) => {
    if (leads !== undefined && log !== undefined)
      led.set(leads, { ...(led.get(leads) ?? { base: indexOf(log), log: indexOf(log) }), leader });
  });
  const maskOf = (holds: (log: Log) => boolean): bigint =>
    all.reduce((mask, log, number) => (holds(log) ? mask | bit(number) : mask), 0n);
  const shared = all.map((a) => all.map((b) => sharedBy(a, b)));
  const before = Array.from({ length: top + 3 }, (_, term) =>
    maskOf((log) => lastTerm(log) < term),
  );
  return {
    logs: all,
    led,
    top,
    behind: all.map((b) =>
      maskOf(
        (log) =>
          lastTerm(log) < lastTerm(b) || (lastTerm(log) === lastTerm(b) && log.length <= b.length),
      ),
    ),
    within: all.map((b) => maskOf((log) => sharedBy(log, b) === log.length)),
    beyond: all.map((b) => maskOf((log) => sharedBy(log, b) === b.length)),
    shared,
    before: (term) => before[Math.min(term, before.length - 1)] ?? 0n,
    indexOf,
  };
}
