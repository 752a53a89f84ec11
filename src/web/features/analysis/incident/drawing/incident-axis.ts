/** An incident's time axis. It is linear, except that long idle periods are compressed. */

import { scaleLinear } from 'd3';
import { round } from '#web/shared/drawing/point.ts';

export interface IncidentGap {
  readonly x: number;
  readonly width: number;
  /** In milliseconds. */
  readonly length: number;
}

export interface IncidentAxis {
  readonly width: number;
  readonly x: (at: number) => number;
  readonly gaps: readonly IncidentGap[];
}

/**
 * The longest idle period drawn to scale, and the length that longer ones are compressed to, in
 * milliseconds.
 */
const QUIET = 12_000;
const CUT_TO = 3000;
/** Time kept to scale on each side of a gap, in milliseconds. */
const MARGIN = 1500;
/**
 * Minimum pixels per second, so that elections are visible, and the maximum width of the drawing.
 */
const SECOND = 22;
const WIDTH_MAX = 12_000;

/**
 * @param instants Event times in milliseconds.
 * @param left Left margin in pixels.
 * @param width Available width in pixels. The drawing may need more.
 */
export function incidentAxis(
  instants: readonly number[],
  left: number,
  width: number,
): IncidentAxis {
  const sorted = [...new Set(instants)].toSorted((a, b) => a - b);
  const knots = [{ at: sorted[0] ?? 0, drawn: 0 }];
  const cuts: { from: number; to: number; length: number }[] = [];
  for (const at of sorted.slice(1)) {
    const last = knots.at(-1) ?? { at, drawn: 0 };
    const length = at - last.at;
    if (length > QUIET) {
      const [from, to] = [last.drawn + MARGIN, last.drawn + MARGIN + CUT_TO];
      knots.push(
        { at: last.at + MARGIN, drawn: from },
        { at: at - MARGIN, drawn: to },
        { at, drawn: to + MARGIN },
      );
      cuts.push({ from, to, length: length - 2 * MARGIN });
    } else knots.push({ at, drawn: last.drawn + length });
  }
  const whole = Math.max(1, knots.at(-1)?.drawn ?? 1);
  const room = Math.min(WIDTH_MAX, Math.max(width - left, (whole / 1000) * SECOND));
  const toPixels = scaleLinear([0, whole], [left, left + room]);
  const scale = scaleLinear(
    knots.map(({ at }) => at),
    knots.map(({ drawn }) => toPixels(drawn)),
  ).clamp(true);
  return {
    width: Math.ceil(left + room),
    // A scale needs two distinct times.
    x: (at) => (knots.length < 2 ? left : round(scale(at))),
    gaps: cuts.map(({ from, to, length }) => ({
      x: round(toPixels(from)),
      width: round(toPixels(to) - toPixels(from)),
      length,
    })),
  };
}
