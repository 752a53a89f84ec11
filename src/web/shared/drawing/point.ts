/** A point in a drawing, in CSS pixels. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/**
 * Rounds to a tenth of a pixel. Finer differences are invisible, and rounding keeps the SVG short.
 */
export function round(value: number): number {
  const rounded = Math.round(value * 10) / 10;
  return rounded === 0 ? 0 : rounded;
}

/** Returns the point `fraction` of the way from `a` to `b`. */
export function between(a: Point, b: Point, fraction: number): Point {
  return { x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction };
}

/** Returns the point `distance` away from `from` in the direction of `to`. */
export function towards(from: Point, to: Point, distance: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  return length === 0 ? from : between(from, to, distance / length);
}

/** Offsets `point` by `distance` to the right of the direction from `a` to `b`. */
export function offsetRight(point: Point, a: Point, b: Point, distance: number): Point {
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  if (length === 0) return point;
  return {
    x: point.x - ((b.y - a.y) / length) * distance,
    y: point.y + ((b.x - a.x) / length) * distance,
  };
}

/** Rounds both coordinates to a tenth of a pixel. */
export function rounded(point: Point): Point {
  return { x: round(point.x), y: round(point.y) };
}

/** Returns the SVG path data of straight lines through the points. */
export const pathThrough = (points: readonly Point[]): string =>
  points.map(({ x, y }, at) => `${at === 0 ? 'M' : 'L'}${round(x)},${round(y)}`).join('');
