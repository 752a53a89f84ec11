/** Reduces a very frequent message to samples, so that memory does not grow with the log. */

import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { burstsAmong } from '#analysis/logs/occurrences/bursts.ts';
import { goMillis } from '#analysis/logs/time.ts';

/** A value with at most this many variants, such as a peer's ID, keeps occurrences apart. */
const VARIANTS_MAX = 16;
/** The number of consecutive runs that the occurrences are divided into. */
const RUNS = 100;

function distinguishingNames(all: readonly Occurrence[]): string[] {
  const names = new Set([all[0], all.at(-1)].flatMap((one) => Object.keys(one?.values ?? {})));
  return [...names].filter((name) => {
    const variants = new Set<string | undefined>();
    return all.every(({ values }) => variants.add(values[name]).size <= VARIANTS_MAX);
  });
}

function longestDuration({ values }: Occurrence): number {
  let longest = 0;
  for (const value of Object.values(values))
    if (value?.endsWith('s') === true && /^\d/.test(value))
      longest = Math.max(longest, goMillis(value));
  return longest;
}

function largest(run: readonly Occurrence[], measure: (one: Occurrence) => number): number {
  const sizes = run.map(measure);
  return sizes.indexOf(sizes.reduce((a, b) => Math.max(a, b)));
}

/** Keeps the first, the last and the extremes. The first also counts the dropped ones. */
function samplesOf(run: readonly Occurrence[]): Occurrence[] {
  const kept = new Set([
    0,
    largest(run, longestDuration),
    largest(run, ({ silenceBefore }) => silenceBefore ?? 0),
    run.length - 1,
  ]);
  const dropped = run.reduce((sum, { count }, at) => (kept.has(at) ? sum : sum + count), 0);
  const bursts = burstsAmong(run);
  return run
    .filter((_, at) => kept.has(at))
    .map((one, at) => ({ ...one, count: one.count + (at === 0 ? dropped : 0), bursts }));
}

/** Returns fewer occurrences with the same total count, in the order of the input. */
export function thinOut(all: readonly Occurrence[]): Occurrence[] {
  const names = distinguishingNames(all);
  const runCount = all.reduce((sum, { count }) => sum + count, 0) / RUNS;
  const open = new Map<string, { readonly run: Occurrence[]; count: number }>();
  const runs: Occurrence[][] = [];
  for (const one of all) {
    let key = `${one.file} ${one.source} ${one.origin.writerId} ${one.level}`;
    for (const name of names) key += ` ${one.values[name]}`;
    let current = open.get(key);
    if (current === undefined || current.count >= runCount) {
      open.set(key, (current = { run: [], count: 0 }));
      runs.push(current.run);
    }
    current.run.push(one);
    current.count += one.count;
  }
  return runs.flatMap(samplesOf).toSorted((a, b) => a.file - b.file || a.line - b.line);
}
