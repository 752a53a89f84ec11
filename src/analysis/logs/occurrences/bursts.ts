/** Finds the periods in which a message was logged without a long gap. */

import type { Occurrence, Period } from '#analysis/logs/messages/log-message.ts';

/** A longer gap, in milliseconds, ends a burst. The advice calls it "a minute". */
export const BURST_GAP = 60_000;

/** Returns each line's own time, or the bursts of a sample. Samples of one run share theirs. */
export function timesOf(lines: readonly Occurrence[]): { line: Occurrence; period: Period }[] {
  const seen = new Set<readonly Period[]>();
  return lines.flatMap((line) => {
    const { bursts, time } = line;
    if (bursts === undefined)
      return time === undefined ? [] : { line, period: { from: time, to: time } };
    if (seen.has(bursts)) return [];
    seen.add(bursts);
    return bursts.map((period) => ({ line, period }));
  });
}

export function burstsAmong(lines: readonly Occurrence[]): Period[] {
  const bursts: Period[] = [];
  for (const { period } of timesOf(lines).toSorted((a, b) => a.period.from - b.period.from)) {
    const last = bursts.at(-1);
    if (last === undefined || period.from > last.to + BURST_GAP) bursts.push(period);
    else bursts[bursts.length - 1] = { from: last.from, to: Math.max(last.to, period.to) };
  }
  return bursts;
}
