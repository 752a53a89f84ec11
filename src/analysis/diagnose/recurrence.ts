/** Counts the episodes of a problem that comes back. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { clockTime, SECOND } from '#analysis/diagnose/rules/performance/timing.ts';
import type { Detection, Episode, Rule } from '#analysis/diagnose/rules/rule.ts';
import { earliest, isAfter, latest } from '#analysis/diagnose/facts/starts.ts';
import type { Evidence, Values } from '#analysis/findings/diagnosis.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { BURST_GAP, timesOf } from '#analysis/logs/occurrences/bursts.ts';
import { groupBy } from '#base/group-by.ts';

type Report = Detection & { readonly rule: Rule };

/** etcd's prober may take this many milliseconds to report a problem. */
export const LOGGING_DELAY = 35_000;

const startOf = ({ from, to }: Episode): number => (from ?? to)?.time ?? NaN;

const isTimed = (one: Episode): boolean => !Number.isNaN(startOf(one));

/** Sorts episodes, and joins those that are at most `slackMillis` apart. Each needs a time. */
export function joinEpisodes(episodes: readonly Episode[], slackMillis = 0): Episode[] {
  const joined: Episode[] = [];
  for (const one of episodes.filter(isTimed).toSorted((a, b) => startOf(a) - startOf(b))) {
    const last = joined.at(-1);
    if (last === undefined || startOf(one) > (last.to?.time ?? startOf(last)) + slackMillis)
      joined.push(one);
    else
      joined[joined.length - 1] = {
        from: last.from ?? one.from,
        to: last.to && one.to && latest([last.to, one.to]),
      };
  }
  return joined;
}

/**
 * Splits lines at gaps. Samples do not show gaps that are shorter than `BURST_GAP`.
 * @param leadOf returns for how many milliseconds a line's problem had lasted
 */
export function burstsOf(
  lines: readonly Occurrence[],
  gapMillis: number,
  leadOf: (line: Occurrence) => number = () => 0,
): Episode[] {
  const periods = timesOf(lines).map(({ line, period }) => ({
    from: { ...line, time: period.from - leadOf(line) },
    to: { ...line, time: period.to },
  }));
  return joinEpisodes(periods, gapMillis);
}

/** Returns one episode for each series of lines that none of `ends` interrupts. */
export function episodesBetween(lines: readonly Evidence[], ends: readonly Evidence[]): Episode[] {
  const series = groupBy(lines, (line) => ends.filter((end) => isAfter(line, end)).length);
  return joinEpisodes([...series.values()].map((own) => ({ from: earliest(own) })));
}

/** Returns a report's episodes. Unless it lists them, it is about a single one. */
function episodesIn({ episodes, evidence, errors = [], end }: Detection): readonly Episode[] {
  const from = earliest([...evidence, ...errors].filter(({ time }) => time !== undefined));
  const last: Episode = episodes?.at(-1) ?? { from };
  return [...(episodes ?? []).slice(0, -1), { ...last, to: last.to ?? end }];
}

/** Returns the episodes of two reports of one problem. */
export function combinedEpisodes(kept: Report, other: Report): readonly Episode[] | undefined {
  const [own, others] = [episodesIn(kept), episodesIn(other)];
  const isSameRule = kept.rule === other.rule;
  // A different fatal error is not a repetition.
  if (![...own, ...others].every(isTimed) || (!isSameRule && (kept.errors ?? other.errors)))
    return kept.episodes;
  const [from, to] = [startOf(own[0] ?? {}), own.at(-1)?.to?.time ?? Infinity];
  if (isSameRule && (to < Infinity || others.at(-1)?.to)) return joinEpisodes([...own, ...others]);
  // Different rules see the same episode at different times.
  const before = others.filter((one) => (one.to?.time ?? Infinity) + LOGGING_DELAY < from);
  const after = others.filter((one) => startOf(one) > to + LOGGING_DELAY);
  return [...before, ...own, ...after];
}

/** With different clocks or time zones, one burst would look like several. */
function haveOneClock({ incident }: Facts, lines: readonly Occurrence[]): boolean {
  const isSkewed = incident?.clocks.some(({ shift }) => Math.abs(shift) > BURST_GAP / 2) === true;
  const clocks = lines.map(({ member, isZoneUnknown }) =>
    isSkewed ? member : isZoneUnknown === true,
  );
  return new Set(clocks).size === 1;
}

function burstValues(bursts: readonly Episode[]): Values {
  const [from, to] = [clockTime(bursts.at(-1)?.from), clockTime(bursts.at(-1)?.to)];
  // A periodic check logs one line at a time, although its problem is steady.
  if (bursts.every((one) => (one.to?.time ?? 0) - (one.from?.time ?? 0) < SECOND))
    return { lastSignAt: to };
  return { bursts: bursts.length, burstFrom: from, burstTo: to === from ? undefined : to };
}

/** Returns the values of the sentences about a problem that occurred more than once. */
export function recurrenceValues(
  { episodes = [], signs = [], end, mayMissEpisodes }: Detection,
  facts: Facts,
): Values {
  const timed = signs.filter(({ time }) => time !== undefined);
  const bursts = haveOneClock(facts, timed) ? burstsOf(timed, BURST_GAP) : [];
  if (bursts.length > Math.max(1, episodes.length)) return burstValues(bursts);
  const last = episodes.at(-1);
  if (last === undefined || episodes.length === 1) return {};
  return {
    episodes: episodes.length,
    ...(mayMissEpisodes === true && { episodesAtLeast: episodes.length }),
    lastFrom: clockTime(last.from),
    lastLine: last.from?.time === undefined ? last.from?.line : undefined,
    // The end of a resolved problem has its own sentence.
    lastTo: end === undefined ? clockTime(last.to) : undefined,
  };
}
