/**
 * The log prefixes that matter for a sketch: where a sketched log ends, and where each term starts
 * and ends in it. Each prefix has a number, sets of them are bitmasks, and Raft's pairwise log
 * comparisons are precomputed.
 */

import { assertDefined } from '#base/assert.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';

type Log = readonly number[];

/** The log of a term's leader at its election (`base`) and at the end (`log`). */
export interface LedTerm {
  readonly base: number;
  readonly log: number;
  /** The term's current leader, if sketched. */
  readonly leader: number | undefined;
}

export interface Prefixes {
  readonly logs: readonly Log[];
  /** Terms that must have had a leader, according to the sketch. */
  readonly led: ReadonlyMap<number, LedTerm>;
  /** The highest term in the sketch. */
  readonly top: number;
  /**
   * For each log, the sets of logs that are no more up to date (§5.4.1), that are its prefixes
   * (including itself), and that extend it.
   */
  readonly behind: readonly bigint[];
  readonly within: readonly bigint[];
  readonly beyond: readonly bigint[];
  /** `shared[a][b]` is the length of the common prefix. */
  readonly shared: readonly (readonly number[])[];
  /** Returns the logs with no entries from the given term or later. */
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

/**
 * Returns the longest prefix ending in a term. That term's entries share one history, so all other
 * such prefixes are prefixes of it.
 */
function longestOf(logs: readonly Log[], term: number): Log {
  let longest: Log = [];
  for (const log of logs) {
    const end = log.lastIndexOf(term) + 1;
    if (end > longest.length) longest = log.slice(0, end);
  }
  return longest;
}

/** @param drawing a sketch that already satisfies the static rules */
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
    // Entries are committed only together with one from the leader's own term.
    if (committed > 0) add(log.slice(0, Math.max(committed, log.indexOf(term) + 1)));
  }
  const top = Math.max(
    0,
    ...terms,
    ...drawing.map(({ leads = 0, term = 0 }) => Math.max(leads, term)),
  );
  if (committed > 0 && drawing.some(({ log }) => log === undefined)) {
    // Members with unknown logs may have committed it with an entry from a term that is not in the
    // sketch.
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
