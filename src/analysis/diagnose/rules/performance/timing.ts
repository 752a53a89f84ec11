/** Durations, and how the lines of a log relate to each other in time. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { quote } from '#analysis/diagnose/rules/rule.ts';
import type { Evidence } from '#analysis/findings/diagnosis.ts';
import { evidenceClock } from '#analysis/findings/report/lines.ts';
import { tookMillis } from '#analysis/logs/messages/server.ts';
import { goMillis } from '#analysis/logs/time.ts';
import { formatDuration } from '#base/text/go-duration.ts';

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;

const EXCERPT_LINES_MAX = 50;
/** Stands in for a distance in time where lines have no timestamps. */
const NEARBY_LINES = 10;
/** The most that `thinOut` keeps of consecutive occurrences. */
const SAMPLES_PER_RUN = 4;

/** Formats milliseconds as a Go duration with two significant digits, or whole seconds. */
export function roundedDuration(millis: number): string | undefined {
  if (millis === 0) return undefined;
  const rounded = millis < 10 * SECOND ? Number(millis.toPrecision(2)) : millis;
  const step = millis < 10 * SECOND ? 1 : 1e9;
  return formatDuration(Math.round((rounded * 1e6) / step) * step);
}

export function longest(all: readonly Occurrence[]): Occurrence | undefined {
  let found: Occurrence | undefined;
  let foundMillis = -1;
  for (const one of all) {
    const millis = tookMillis(one);
    if (millis > foundMillis) [found, foundMillis] = [one, millis];
  }
  return found;
}

export const longestMillis = (all: readonly Occurrence[]): number =>
  goMillis(longest(all)?.values['took'] ?? '');

export const quoteLongest = (all: readonly Occurrence[]): Evidence[] => quote(all, longest(all));

export function isNear(a: Evidence, b: Evidence, millis: number): boolean {
  if (a.time !== undefined && b.time !== undefined) return Math.abs(a.time - b.time) <= millis;
  return a.file === b.file && Math.abs(a.line - b.line) <= NEARBY_LINES;
}

/**
 * Returns a test of whether a line's operation overlaps that of any of `others`, give or take
 * `slackMillis`. An operation starts `took` before its line.
 */
export function overlapsAny(
  others: readonly Occurrence[],
  slackMillis: number,
): (one: Occurrence) => boolean {
  const spans = others.map((other, index) => {
    // In a very long log, a line stands for those dropped between it and the next samples.
    const run = other.count > 1 ? others.slice(index, index + SAMPLES_PER_RUN) : [];
    const until = Math.max(...run.map(({ time }) => time ?? -Infinity));
    return { other, took: tookMillis(other), until };
  });
  return (one) => {
    const oneTook = tookMillis(one);
    return spans.some(({ other, took, until }) => {
      if (one.time !== undefined && one.time <= until && one.time >= (other.time ?? 0)) return true;
      const laterTook = (one.time ?? 0) > (other.time ?? 0) ? oneTook : took;
      return isNear(one, other, laterTook + slackMillis);
    });
  };
}

/** Reports whether `size` of the lines fall within `millis`. Lines without a time all do. */
export function hasBurst(all: readonly Evidence[], size: number, millis: number): boolean {
  const times = all
    .flatMap(({ time, count }) => Array.from({ length: Math.min(count, size) }, () => time ?? 0))
    .toSorted((a, b) => a - b);
  return times.some((time, index) => (times[index + size - 1] ?? Infinity) - time <= millis);
}

/** Reports whether the logs are so short that the user probably chose their lines. */
export const isExcerpt = (facts: Facts): boolean => facts.logEntries <= EXCERPT_LINES_MAX;

/** Reports whether the input is an excerpt with little else than these lines. */
export const fillsExcerpt = (facts: Facts, lines: number): boolean =>
  isExcerpt(facts) && lines > 0.6 * (facts.logEntries - 1);

/** Formats a line's time for a sentence, in the same way as for a quotation. */
export const clockTime = (line: Evidence | undefined): string | undefined =>
  line?.time === undefined ? undefined : evidenceClock(line.time, line.isZoneUnknown);
