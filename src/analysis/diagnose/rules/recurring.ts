/** Helpers for messages that a healthy cluster also logs, but only briefly. */

import { isAfter, latest } from '#analysis/diagnose/facts/starts.ts';
import { countOf } from '#analysis/diagnose/rules/rule.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';

/** Returns the milliseconds between the earliest and the latest of the lines. */
export function spanOf(lines: readonly Occurrence[]): number {
  const times = lines.flatMap(({ time }) => time ?? []).toSorted((a, b) => a - b);
  return (times.at(-1) ?? 0) - (times[0] ?? 0);
}

export const oldestFirst = (lines: readonly Occurrence[]): Occurrence[] =>
  lines.toSorted((a, b) => Number(isAfter(a, b)) - Number(isAfter(b, a)));

/** Splits lines wherever they pause for longer than `gapMillis`. */
export function episodesOf(lines: readonly Occurrence[], gapMillis: number): Occurrence[][] {
  const episodes: Occurrence[][] = [];
  for (const one of oldestFirst(lines)) {
    const current = episodes.at(-1);
    const previous = current?.at(-1);
    // A sample stands for the lines up to the next one.
    const gap = ((one.time ?? NaN) - (previous?.time ?? NaN)) / (previous?.count ?? 1);
    if (current === undefined || gap > gapMillis) episodes.push([one]);
    else current.push(one);
  }
  return episodes;
}

/** Returns the episodes that have at least `least` lines. */
export const repeatedEpisodes = (
  lines: readonly Occurrence[],
  gapMillis: number,
  least: number,
): Occurrence[][] => episodesOf(lines, gapMillis).filter((one) => countOf(one) >= least);

/** Returns the failures that no success follows. */
export function unresolved(
  failures: readonly Occurrence[],
  successes: readonly Occurrence[],
): Occurrence[] {
  const last = latest(successes);
  return failures.filter((one) => last === undefined || !isAfter(last, one));
}

/** Returns whether a program gave up with this error, rather than trying again. */
export const isFinal = ({ level, text }: Occurrence): boolean =>
  level === 'fatal' ||
  /^(?:Error: |FATA\[)|error execution phase|ETCD join failed|^The error was: |[Ff]ailed to join /.test(
    text,
  );
