/** Reduces a very frequent message to samples, so that memory does not grow with the log. */

import type { Occurrence, SampledPeriod } from '#analysis/logs/messages/log-message.ts';
import { goMillis } from '#analysis/logs/time.ts';

/** A value with at most this many variants, such as a peer's ID, keeps occurrences apart. */
const VARIANTS_MAX = 16;
/** The number of consecutive runs that the occurrences are divided into. */
const RUNS = 100;
/** Lines that are more than this many milliseconds apart belong to different bursts. */
export const BURST_GAP = 60_000;
/** A run ends with its burst, unless that would make more runs than this. */
const RUNS_MAX = 600;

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

/** Returns the period that a line stands for. Without a time, its bounds are NaN. */
export const periodOf = ({ sampled, time = NaN }: Occurrence): SampledPeriod =>
  sampled ?? { from: time, to: time, hasGaps: false };

const areApart = (a: SampledPeriod, b: SampledPeriod): boolean =>
  Math.max(a.from - b.to, b.from - a.to) > BURST_GAP;

function joined(a: SampledPeriod, b: SampledPeriod): SampledPeriod {
  if (Number.isNaN(a.from) || Number.isNaN(b.from)) return Number.isNaN(a.from) ? b : a;
  const hasGaps = a.hasGaps || b.hasGaps || areApart(a, b);
  return { from: Math.min(a.from, b.from), to: Math.max(a.to, b.to), hasGaps };
}

interface Run {
  readonly lines: Occurrence[];
  count: number;
  period: SampledPeriod;
}

/** Keeps the first, the last and the extremes. The first also counts the dropped ones. */
function samplesOf({ lines: run, period }: Run): Occurrence[] {
  const kept = new Set([
    0,
    largest(run, longestDuration),
    largest(run, ({ silenceBefore }) => silenceBefore ?? 0),
    run.length - 1,
  ]);
  const dropped = run.reduce((sum, { count }, at) => (kept.has(at) ? sum : sum + count), 0);
  return run
    .filter((_, at) => kept.has(at))
    .map((one, at) => ({ ...one, count: one.count + (at === 0 ? dropped : 0), sampled: period }));
}

function runsOf(all: readonly Occurrence[], endsWithBurst: boolean): Run[] {
  const names = distinguishingNames(all);
  const runCount = all.reduce((sum, { count }) => sum + count, 0) / RUNS;
  const open = new Map<string, Run>();
  const runs: Run[] = [];
  for (const one of all) {
    let key = `${one.file} ${one.source} ${one.origin.writerId} ${one.level}`;
    for (const name of names) key += ` ${one.values[name]}`;
    const period = periodOf(one);
    let run = open.get(key);
    if (
      run === undefined ||
      run.count >= runCount ||
      (endsWithBurst && areApart(run.period, period))
    ) {
      open.set(key, (run = { lines: [], count: 0, period }));
      runs.push(run);
    }
    run.lines.push(one);
    run.count += one.count;
    run.period = joined(run.period, period);
  }
  return runs;
}

/** Returns fewer occurrences with the same total count, in the order of the input. */
export function thinOut(all: readonly Occurrence[]): Occurrence[] {
  const bursts = runsOf(all, true);
  return (bursts.length > RUNS_MAX ? runsOf(all, false) : bursts)
    .flatMap(samplesOf)
    .toSorted((a, b) => a.file - b.file || a.line - b.line);
}
