/**
 * Interprets a freehand stroke as a network fault, based on the members it separates or encircles,
 * or the links it crosses.
 */

import { pairs, polygonContains, sum } from 'd3';
import type { Point } from '#web/shared/drawing/point.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';

export type StrokeMeaning =
  /** `sides[0]` is the smaller side. */
  | { readonly type: 'partition'; readonly sides: readonly [readonly string[], readonly string[]] }
  | {
      readonly type: 'links';
      readonly links: readonly { readonly from: string; readonly to: string }[];
    }
  | { readonly type: 'nothing' };

/** Strokes shorter than this many pixels are ignored. */
export const STROKE_MIN = 24;
/** A stroke is a loop if its ends are closer than this fraction of its length. */
const CLOSED = 0.3;
/**
 * A stroke is a partition if it crosses at least this fraction of the links between its two sides.
 */
const ENOUGH = 0.6;
const FAR = 10_000;

const lengthOf = (points: readonly Point[]): number =>
  sum(pairs(points), ([a, b]) => Math.hypot(b.x - a.x, b.y - a.y));

const turn = (a: Point, b: Point, c: Point): number =>
  (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

function cross(a: Point, b: Point, c: Point, d: Point): boolean {
  // Half-open, so a vertex that lies on the other segment counts for only one of its two segments.
  return turn(a, b, c) >= 0 !== turn(a, b, d) >= 0 && turn(c, d, a) >= 0 !== turn(c, d, b) >= 0;
}

/** Counts how many times the segment from `a` to `b` crosses a polyline. */
const crossings = (a: Point, b: Point, line: readonly Point[]): number =>
  line.filter((point, at) => at > 0 && cross(a, b, line[at - 1] ?? point, point)).length;

/** Extends a line at both ends, beyond the bounds of any view. */
function extended(line: readonly Point[]): readonly Point[] {
  const [first, last] = [line[0], line.at(-1)];
  if (first === undefined || last === undefined) return line;
  const length = Math.max(1, Math.hypot(last.x - first.x, last.y - first.y));
  const [dx, dy] = [((last.x - first.x) / length) * FAR, ((last.y - first.y) / length) * FAR];
  return [{ x: first.x - dx, y: first.y - dy }, ...line, { x: last.x + dx, y: last.y + dy }];
}

/** Splits the members by their side of the line. */
function sidesOf(
  scene: ClusterViewScene,
  line: readonly Point[],
): readonly [readonly string[], readonly string[]] {
  const whole = extended(line);
  const [first, last] = [whole[0], whole.at(-1)];
  if (first === undefined || last === undefined) return [[], []];
  // A distant point, almost perpendicular to the line. The slight skew avoids hitting a vertex.
  const away = {
    x: first.x / 2 + last.x / 2 - (last.y - first.y) * 3.01,
    y: first.y / 2 + last.y / 2 + (last.x - first.x) * 2.99,
  };
  return split(scene, ({ place }) => crossings(place, away, whole) % 2 === 0);
}

function split(
  scene: ClusterViewScene,
  isLeft: (shape: ClusterViewScene['members'][number]) => boolean,
): readonly [readonly string[], readonly string[]] {
  const left = scene.members.filter(isLeft).map(({ member }) => member.name);
  const right = scene.members
    .map(({ member }) => member.name)
    .filter((name) => !left.includes(name));
  return left.length <= right.length ? [left, right] : [right, left];
}

/**
 * Interprets a stroke.
 * @param points In drawing order.
 */
export function readStroke(scene: ClusterViewScene, points: readonly Point[]): StrokeMeaning {
  const [first, last] = [points[0], points.at(-1)];
  const length = lengthOf(points);
  if (first === undefined || last === undefined || length < STROKE_MIN) return { type: 'nothing' };
  const crossed = scene.links.filter((link) => crossings(link.a, link.b, points) % 2 === 1);
  if (Math.hypot(first.x - last.x, first.y - last.y) < CLOSED * length) {
    const loop = points.map(({ x, y }): [number, number] => [x, y]);
    const sides = split(scene, ({ place }) => polygonContains(loop, [place.x, place.y]));
    return sides[0].length === 0 ? { type: 'nothing' } : { type: 'partition', sides };
  }
  const sides = sidesOf(scene, points);
  const between = scene.links.filter(
    (link) => sides[0].includes(link.from) !== sides[0].includes(link.to),
  );
  const severed = between.filter((link) => crossed.includes(link));
  if (sides[0].length > 0 && severed.length >= ENOUGH * between.length)
    return { type: 'partition', sides };
  return crossed.length === 0
    ? { type: 'nothing' }
    : { type: 'links', links: crossed.map(({ from, to }) => ({ from, to })) };
}

/**
 * Returns the latency (µs) for a link dragged `distance` pixels. It grows quadratically and is
 * rounded to two significant digits.
 */
export function pulledLatency(distance: number): number {
  const millis = Math.max(1, (distance * distance) / 30);
  const digit = 10 ** Math.max(0, Math.floor(Math.log10(millis)) - 1);
  return Math.round(millis / digit) * digit * 1000;
}
