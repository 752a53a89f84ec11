/**
 * Places term band labels on the timeline, avoiding markers and, where possible, overlaid curves.
 */

import { greatest, pairs, range } from 'd3';
import { round } from '#web/shared/drawing/point.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type {
  Extent,
  TimelineBand,
  TimelineScene,
} from '#web/features/timeline/drawing/timeline-scene.ts';

/** A polyline over the timeline, in px. */
export type LinePoints = readonly (readonly [x: number, y: number])[];

/** Label position on the timeline, in px. */
interface BandLabel {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

/** Character width, left padding, and the step by which a label moves to avoid a line, in px. */
const [CHARACTER, BEFORE, STEP] = [6, 5, 10];
/** The label's baseline within a band, and the clearance it needs above and below, in px. */
const [BASELINE, ABOVE, BELOW] = [16, 11, 3];

/** Estimates a label's width in px. A Chinese character is about twice as wide as a letter. */
const textWidth = (text: string): number =>
  text.replaceAll(/\p{Script=Han}/gu, '00').length * CHARACTER;

/** Returns the longest label that fits between `from` and `to`, in px on the timeline. */
function bandText(
  { term, leader, others, leaderX, leaderEnd }: TimelineBand,
  [from, to]: Extent,
  { transport }: LocaleMessages,
): string {
  const middle = (from + to) / 2;
  const isLed = middle >= (leaderX ?? Infinity) && middle <= (leaderEnd ?? Infinity);
  const texts =
    isLed && leader !== undefined
      ? [
          ...(others === undefined
            ? [transport.leads(term, leader), `${transport.term(term)} · ${leader}`]
            : [`${transport.term(term)} · ${transport.leaders(others.length + 1)}`]),
          transport.term(term),
          String(term),
        ]
      : [`${transport.term(term)} · ${transport.noLeader}`, transport.noLeader];
  return texts.find((text) => textWidth(text) + BEFORE + 2 < to - from) ?? '';
}

/**
 * Returns true if a line crosses the rectangle. Clips each segment to the rectangle's sides, then
 * compares vertical ranges.
 */
function passes(
  line: LinePoints,
  [left, right]: readonly [number, number],
  [top, bottom]: readonly [number, number],
): boolean {
  return line.some(([x, y], at) => {
    const [nextX, nextY] = line[at + 1] ?? [x, y];
    if (nextX < left || x > right) return false;
    const heightAt = (place: number): number =>
      nextX === x ? y : y + ((nextY - y) * (place - x)) / (nextX - x);
    const ends =
      nextX === x ? [y, nextY] : [heightAt(Math.max(left, x)), heightAt(Math.min(right, nextX))];
    return Math.min(...ends) < bottom && Math.max(...ends) > top;
  });
}

/**
 * Places a label on each part of a band: before, during and after its leader's tenure. A label goes
 * in the widest gap between markers, to the right of any discarded history.
 * @param lines curves drawn over the timeline
 */
export function placeBandLabels(
  band: TimelineBand,
  { marks, since = 0 }: TimelineScene,
  messages: LocaleMessages,
  lines: readonly LinePoints[],
): readonly BandLabel[] {
  const end = band.x + band.width;
  const parts = pairs([band.x, band.leaderX ?? end, band.leaderEnd ?? end, end]);
  return parts.flatMap(([start, to]) => {
    const from = Math.max(start, since);
    const cuts = marks.flatMap(({ x, minor }) => (minor || x <= from || x >= to ? [] : [x]));
    const gap = greatest(pairs([from, ...cuts, to]), ([left, right]) => right - left) ?? [0, 0];
    const text = bandText(band, gap, messages);
    if (text === '') return [];
    const [usual, width] = [gap[0] + BEFORE, textWidth(text)];
    const isFree = (left: number): boolean =>
      lines.every(
        (line) => !passes(line, [left, left + width], [BASELINE - ABOVE, BASELINE + BELOW]),
      );
    const x = range(usual, gap[1] - width, STEP).find(isFree) ?? usual;
    return [{ x: round(x), y: BASELINE, text }];
  });
}
