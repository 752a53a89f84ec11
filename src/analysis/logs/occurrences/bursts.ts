/** Finds the periods in which a message was logged without a long gap. */

import type { Bursts, Occurrence, Period } from '#analysis/logs/messages/log-message.ts';

/** A longer gap, in milliseconds, ends a burst. The advice calls it "a minute". */
export const BURST_GAP = 60_000;

/** Returns each line's own time, or the bursts of a sample. Samples of one run share theirs. */
export function timesOf(lines: readonly Occurrence[]): { line: Occurrence; period: Period }[] {
  const seen = new Set<Bursts>();
  return lines.flatMap((line) => {
    const { bursts, time } = line;
    if (bursts === undefined)
      return time === undefined ? [] : { line, period: { from: time, to: time } };
    const [pending, found]: [Bursts[], Bursts[]] = [[bursts], []];
    for (const one of pending) {
      if (seen.has(one)) continue;
      seen.add(one);
      found.push(one);
      pending.push(...one.inherited);
    }
    return found.flatMap(({ periods }) => periods.map((period) => ({ line, period })));
  });
}

export function burstsAmong(lines: readonly Occurrence[]): Bursts {
  const times = lines.flatMap(({ bursts, time }) => (bursts === undefined ? (time ?? []) : []));
  const periods: Period[] = [];
  for (const to of times.toSorted((a, b) => a - b)) {
    const isSameBurst = to <= (periods.at(-1)?.to ?? NaN) + BURST_GAP;
    periods.push({ from: (isSameBurst ? periods.pop()?.from : undefined) ?? to, to });
  }
  return { periods, inherited: [...new Set(lines.flatMap(({ bursts }) => bursts ?? []))] };
}
