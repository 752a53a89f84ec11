/**
 * Places term band labels on the timeline, avoiding markers and, where possible, overlaid curves.
 */

import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import type { TimelineBand, TimelineScene } from '#web/features/timeline/drawing/timeline-scene.ts';

/** A polyline over the timeline, in px. */
export type LinePoints = readonly (readonly [x: number, y: number])[];

/** Label position relative to the band's top left corner, in px. */
interface BandLabel {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

/** Character width, left padding, and the step by which a label moves to avoid a line, in px. */
const [CHARACTER, BEFORE, STEP] = [7.4, 8, 10];
/**
 * Label baselines within a band, default first, followed by the clearance needed above and below,
 * in px.
 */
const ROWS = [15, 27] as const;
const [ABOVE, BELOW] = [12, 5];
/** Top and half-width (px) of a command marker at the band's bottom edge. */
const COMMAND = { top: 21, half: 5 } as const;

function bandText(
  { term, leader, leaderEnd }: TimelineBand,
  width: number,
  messages: LocaleMessages,
): string {
  const led = leaderEnd === undefined ? messages.transport.leads : messages.transport.led;
  const whole = leader === undefined ? messages.transport.term(term) : led(term, leader);
  if (width > whole.length * CHARACTER + 12) return whole;
  const short = messages.transport.term(term);
  return width > short.length * CHARACTER + 10 ? short : width > 16 ? String(term) : '';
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
 * Places a band's label in the gap between markers that fits the most text, to the right of any
 * discarded history. A fully discarded band keeps its label, dimmed like the band.
 * @param lines curves drawn over the timeline
 * @param top y coordinate of the top of the bands
 */
export function placeBandLabel(
  band: TimelineBand,
  { marks, commands, since }: TimelineScene,
  messages: LocaleMessages,
  lines: readonly LinePoints[],
  top: number,
): BandLabel {
  const from =
    since !== undefined && since > band.x && since < band.x + band.width ? since - band.x : 0;
  const cuts = marks.flatMap(({ x, minor }) =>
    minor || x - band.x <= from || x >= band.x + band.width ? [] : [x - band.x],
  );
  const ends = [...cuts, band.width];
  const places = [from, ...cuts].map((x, at) => ({
    x,
    end: ends[at] ?? x,
    text: bandText(band, (ends[at] ?? x) - x, messages),
  }));
  const { x, end, text } = places.reduce((best, place) =>
    place.text.length > best.text.length ? place : best,
  );
  const usual = { x: x + BEFORE, y: ROWS[0], text };
  const width = text.length * CHARACTER;
  const isFree = (left: number, y: number): boolean => {
    const sides = [band.x + left, band.x + left + width] as const;
    const isOverCommand =
      y > COMMAND.top &&
      commands.some((one) => one.x > sides[0] - COMMAND.half && one.x < sides[1] + COMMAND.half);
    return (
      !isOverCommand &&
      lines.every((line) => !passes(line, sides, [top + y - ABOVE, top + y + BELOW]))
    );
  };
  if (lines.length === 0) return usual;
  for (let left = usual.x; left === usual.x || left + width < end; left += STEP)
    for (const y of ROWS) if (isFree(left, y)) return { x: left, y, text };
  return usual;
}
