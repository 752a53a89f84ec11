/**
 * Derives the timeline's bands from its record of terms. A later term does not end a leader's band,
 * because a lone candidate can run through many terms while that leader keeps its quorum.
 */

import type { TimelineItem } from '#protocol/feed.ts';

export type Term = Extract<TimelineItem, { readonly type: 'term' }>;
export type Mark = Extract<TimelineItem, { readonly type: 'mark' }>;

/** Returns when a term's leader stepped down or stopped, or a quorum elected its successor. */
function endOfTenure(item: Term, terms: readonly Term[]): number {
  const { term, from, leaderFrom = Infinity, leaderTo = Infinity } = item;
  let end = leaderTo;
  for (const later of terms) {
    const elected = later.leaderFrom ?? -1;
    if (later.term > term && elected >= leaderFrom) end = Math.min(end, elected);
    if (later.from >= from) end = Math.min(end, later.to ?? Infinity);
  }
  return end;
}

/**
 * Returns the bands in order. Each ends at its `to`, or else at the end of the run.
 * @param terms in order of their start
 * @param marks in order
 */
export function leaderBands(terms: readonly Term[], marks: readonly Mark[]): readonly Term[] {
  const tenures = terms
    .map((item) => ({ item, from: item.leaderFrom ?? Infinity, to: endOfTenure(item, terms) }))
    .filter(({ from, to }) => from < to)
    .sort((a, b) => a.item.term - b.item.term);
  const pauses = marks.filter(({ kind }) => ['freeze', 'thaw', 'restart'].includes(kind));
  const times = [
    ...terms.flatMap(({ from, to }) => [from, to ?? from]),
    ...tenures.flatMap(({ from, to }) => [from, to]),
    ...pauses.map(({ at }) => at),
  ];
  const bands: { -readonly [K in keyof Term]: Term[K] }[] = [];
  let shown: Term | undefined;
  for (const now of [...new Set(times)].filter(Number.isFinite).sort((a, b) => a - b)) {
    const latest = terms.findLast(({ from }) => from <= now);
    // As in the status line, a frozen leader counts only until a later term starts.
    const isLeftBehind = ({ term, leader }: Term): boolean =>
      term < (latest?.term ?? 0) &&
      pauses.findLast(({ at, label }) => at <= now && label === leader)?.kind === 'freeze';
    const led = tenures.findLast(
      ({ item, from, to }) => from <= now && now < to && !isLeftBehind(item),
    )?.item;
    const item = led ?? (now < (latest?.to ?? Infinity) ? latest : undefined);
    let band = bands.at(-1);
    if (item !== shown || (led && band?.leaderTo !== undefined)) {
      if (band) band.to ??= now;
      shown = item;
      if (item === undefined) continue;
      band = { ...item, from: now, to: undefined, leaderFrom: undefined, leaderTo: undefined };
      bands.push(band);
    }
    if (band && led) band.leaderFrom ??= now;
    else if (band?.leaderFrom !== undefined) band.leaderTo ??= now;
  }
  return bands;
}
