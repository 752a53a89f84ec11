/**
 * Time axis of the space-time diagram.
 *
 * A cluster is idle most of the time: activity takes milliseconds, while the timers in between take
 * hundreds. Active periods are therefore drawn to scale, and each idle period is collapsed to a
 * small fixed width labeled with its duration. Zooming and panning move a window over this axis.
 */

import { round } from '#web/shared/drawing/point.ts';

/** A time range in virtual µs. */
export interface AxisTimeRange {
  readonly from: number;
  readonly to: number;
}

/** An idle period and its position on the axis, in px. */
export interface IdleGap extends AxisTimeRange {
  readonly x: number;
  readonly width: number;
}

/** Padding before and after each active period, in µs. */
const MARGIN = 1_500;
/** Idle periods shorter than this (µs) are drawn to scale. */
const QUIET_MIN = 12_000;
/** Axis length of a collapsed idle period, in µs. */
const GAP_MICROS = 4_000;

/** Sorts the ranges and merges those that overlap or nearly touch. */
export function mergeTimeRanges(stretches: readonly AxisTimeRange[]): readonly AxisTimeRange[] {
  const joined: { from: number; to: number }[] = [];
  for (const { from, to } of [...stretches].sort((a, b) => a.from - b.from)) {
    const wide = { from: Math.max(0, from - MARGIN), to: to + MARGIN };
    const last = joined.at(-1);
    if (last !== undefined && wide.from - last.to < QUIET_MIN) last.to = Math.max(last.to, wide.to);
    else joined.push(wide);
  }
  return joined;
}

interface Knot {
  readonly at: number;
  /** Axis time, in µs. */
  readonly drawn: number;
}

/** Mapping between virtual time and axis time, in which idle periods are collapsed. */
export interface TimeAxis {
  /** Total axis time, in µs. */
  readonly length: number;
  /** Converts virtual time to axis time. */
  readonly drawn: (at: number) => number;
  /** Converts axis time to virtual time. */
  readonly instant: (drawn: number) => number;
  /** Idle periods. */
  readonly gaps: readonly AxisTimeRange[];
}

function interpolate(
  knots: readonly Knot[],
  value: number,
  from: 'at' | 'drawn',
  to: 'at' | 'drawn',
): number {
  let [low, high] = [0, knots.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((knots[middle]?.[from] ?? 0) < value) low = middle + 1;
    else high = middle;
  }
  const b = knots[low];
  const a = knots[low - 1];
  if (b === undefined) return 0;
  if (a === undefined || value >= b[from]) return b[to];
  return b[from] === a[from]
    ? b[to]
    : a[to] + ((value - a[from]) / (b[from] - a[from])) * (b[to] - a[to]);
}

/**
 * Builds the axis from the active periods.
 * @param joined result of {@link mergeTimeRanges}. The last range ends at the current time.
 */
export function timeAxis(joined: readonly AxisTimeRange[]): TimeAxis {
  const knots: Knot[] = [];
  const gaps: AxisTimeRange[] = [];
  let drawn = 0;
  for (const [i, stretch] of joined.entries()) {
    const before = joined[i - 1];
    if (before !== undefined) {
      gaps.push({ from: before.to, to: stretch.from });
      drawn += GAP_MICROS;
    }
    knots.push({ at: stretch.from, drawn });
    drawn += stretch.to - stretch.from;
    knots.push({ at: stretch.to, drawn });
  }
  return {
    length: drawn,
    drawn: (at) => interpolate(knots, at, 'at', 'drawn'),
    instant: (value) => interpolate(knots, value, 'drawn', 'at'),
    gaps,
  };
}

/** Maps virtual time to px within a window over the axis. */
export interface SpaceTimeScale {
  readonly x: (at: number) => number;
  /** Converts an x coordinate (px) to virtual time. */
  readonly instant: (x: number) => number;
  readonly gaps: readonly IdleGap[];
  readonly domain: AxisTimeRange;
}

/**
 * @param span visible axis time, in µs
 * @param end axis time at the right edge, in µs
 */
export function spaceTimeScale(
  axis: TimeAxis,
  span: number,
  end: number,
  left: number,
  right: number,
): SpaceTimeScale {
  const perMicro = Math.max(1, right - left) / Math.max(1, span);
  const begin = end - span;
  const x = (at: number): number => round(left + (axis.drawn(at) - begin) * perMicro);
  const domain = {
    from: axis.instant(Math.max(0, begin)),
    to: axis.instant(Math.min(axis.length, end)),
  };
  const gaps = axis.gaps
    .map((gap) => {
      const from = Math.max(left, x(gap.from));
      return { ...gap, x: from, width: round(Math.min(right, x(gap.to)) - from) };
    })
    .filter(({ width }) => width > 0);
  return { x, instant: (place) => axis.instant(begin + (place - left) / perMicro), gaps, domain };
}
