/**
 * Finds the path of a partition line: a curve that starts and ends outside the ring and separates a
 * run of members from the rest, avoiding discs and names if possible. Candidates vary in their
 * endpoints and bend, and the simplest one with the fewest collisions wins.
 */

import { labelBoxes, type NamedDisc } from '#web/features/cluster/drawing/member-label.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import { ringPoint, type RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { RING_GAP } from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A quadratic curve. */
export interface CutCurve {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
}

/**
 * Adjacent members that are cut off together. `from` and `to` are the angles (in radians) halfway
 * to the neighbors on either side.
 */
export interface CutRun {
  readonly from: number;
  readonly to: number;
  readonly count: number;
  readonly members: readonly NamedDisc[];
}

/** Endpoint distances from the center, in ring radii, simplest first. */
const OUTER_RADII = [1.36, 1.22, 1.5];
/** Endpoint offsets as a fraction of the angle between neighbors, centered first. */
const SHIFTS = [0, -0.13, 0.13, -0.26, 0.26, -0.38, 0.38];
/**
 * Where the curve crosses the run's axis, between the run's outermost member and the nearest other
 * one.
 */
const DEPTHS = [0.5, 0.35, 0.65, 0.2, 0.8, 0.05, 0.95, -0.2, 1.2];
/** Number of points sampled along a curve. */
const SAMPLES = 48;
/** Costs of touching a disc, name or status line, and of deviating from the simplest curve. */
const WEIGHT = { disc: 300, name: 60, line: 12, depth: 2, shift: 2, outside: 3 } as const;
/** Cache size. The view is redrawn often, but its geometry rarely changes. */
const CACHE_MAX = 32;

/** Returns the point on a curve at `t`, from 0 to 1. */
export function curvePoint({ from, control, to }: CutCurve, t: number): Point {
  const [a, b, c] = [(1 - t) ** 2, 2 * t * (1 - t), t * t];
  return { x: a * from.x + b * control.x + c * to.x, y: a * from.y + b * control.y + c * to.y };
}

/**
 * The most significant part of a member that a curve touches: its disc, then its name, then a
 * status line.
 */
export interface Touched {
  readonly name: string;
  readonly part: 'disc' | 'name' | 'line';
}

/** A member's disc, with its squared clearance, and its label boxes. */
interface Obstacle {
  readonly name: string;
  readonly place: Point;
  readonly nearest: number;
  readonly label: readonly Box[];
}

const obstacleOf =
  (crowded: boolean) =>
  (shape: NamedDisc): Obstacle => ({
    name: shape.member.name,
    place: shape.place,
    nearest: (shape.radius + RING_GAP) ** 2,
    label: labelBoxes(shape, crowded),
  });

const samplesOf = (curve: CutCurve): readonly Point[] =>
  Array.from({ length: SAMPLES + 1 }, (_, at) => curvePoint(curve, at / SAMPLES));

/** Returns the member parts that a curve touches. */
export function touchedBy(
  curve: CutCurve,
  members: readonly NamedDisc[],
  crowded: boolean,
): readonly Touched[] {
  const points = samplesOf(curve);
  return members.map(obstacleOf(crowded)).flatMap((obstacle) => {
    const part = touchedPart(points, obstacle);
    return part === undefined ? [] : [{ name: obstacle.name, part }];
  });
}

function touchedPart(
  points: readonly Point[],
  { place, nearest, label }: Obstacle,
): Touched['part'] | undefined {
  let line = label.length;
  for (const { x, y } of points) {
    if ((x - place.x) ** 2 + (y - place.y) ** 2 < nearest) return 'disc';
    for (let at = 0; at < line; at++) {
      const box = label[at];
      if (box !== undefined && x > box.left && x < box.right && y > box.top && y < box.bottom)
        line = at;
    }
  }
  if (line === label.length) return undefined;
  return line === 0 ? 'name' : 'line';
}

interface Candidate {
  readonly curve: CutCurve;
  readonly plainness: number;
}

function* candidates(ring: RingLayout, run: CutRun, total: number): Generator<Candidate> {
  const between = (2 * Math.PI) / total;
  const axis = (run.from + run.to) / 2;
  const last = Math.cos((Math.PI * (run.count - 1)) / total);
  const next = Math.cos((Math.PI * (run.count + 1)) / total);
  for (const [o, outside] of OUTER_RADII.entries())
    for (const [d, depth] of DEPTHS.entries())
      for (const first of SHIFTS)
        for (const second of SHIFTS) {
          const [from, to] = [run.from + first * between, run.to + second * between];
          const chord = outside * Math.cos((to - from) / 2);
          // A quadratic curve passes halfway between its chord and its control point.
          const control = ringPoint(ring, axis, 2 * (last + (next - last) * depth) - chord);
          yield {
            curve: {
              from: ringPoint(ring, from, outside),
              control,
              to: ringPoint(ring, to, outside),
            },
            plainness:
              WEIGHT.outside * o +
              WEIGHT.depth * d +
              WEIGHT.shift * 10 * (Math.abs(first) + Math.abs(second)),
          };
        }
}

/**
 * Returns whether a curve separates the run from the rest, by closing it outside the ring and
 * testing which members it contains.
 */
function separates(
  curve: CutCurve,
  run: CutRun,
  rest: readonly NamedDisc[],
  ring: RingLayout,
): boolean {
  const far = ringPoint(ring, (run.from + run.to) / 2, 9);
  const round = [run.from, run.to].map((angle) => ringPoint(ring, angle, 6));
  const shape = [
    ...Array.from({ length: 17 }, (_, at) => curvePoint(curve, at / 16)),
    round[1] ?? far,
    far,
    round[0] ?? far,
  ];
  return (
    run.members.every(({ place }) => isInside(place, shape)) &&
    rest.every(({ place }) => !isInside(place, shape))
  );
}

function isInside({ x, y }: Point, shape: readonly Point[]): boolean {
  let inside = false;
  shape.forEach((a, at) => {
    const b = shape[(at + 1) % shape.length] ?? a;
    if (a.y > y !== b.y > y && x < ((b.x - a.x) * (y - a.y)) / (b.y - a.y) + a.x) inside = !inside;
  });
  return inside;
}

function findCurve(
  ring: RingLayout,
  run: CutRun,
  rest: readonly NamedDisc[],
): CutCurve | undefined {
  const obstacles = [...run.members, ...rest].map(obstacleOf(ring.crowded));
  let best: { readonly curve: CutCurve; readonly cost: number } | undefined;
  for (const { curve, plainness } of candidates(ring, run, obstacles.length)) {
    const enough = best?.cost ?? Infinity;
    if (plainness >= enough || !separates(curve, run, rest, ring)) continue;
    const points = samplesOf(curve);
    let cost = plainness;
    for (const obstacle of obstacles) {
      const part = touchedPart(points, obstacle);
      if (part !== undefined) cost += WEIGHT[part];
      if (cost >= enough) break;
    }
    if (cost < enough) best = { curve, cost };
  }
  return best?.curve;
}

const cache = new Map<string, CutCurve | undefined>();

/** Returns the curve between a run and the other members, or undefined if none separates them. */
export function cutCurve(
  ring: RingLayout,
  run: CutRun,
  rest: readonly NamedDisc[],
): CutCurve | undefined {
  const key = [
    ring.width,
    ring.height,
    ring.crowded,
    run.from,
    run.to,
    ...[...run.members, ...rest].flatMap(({ place, radius, label, member }) => [
      place.x,
      place.y,
      radius,
      label.x,
      label.y,
      label.anchor,
      member.name,
    ]),
  ].join(' ');
  if (cache.has(key)) return cache.get(key);
  if (cache.size >= CACHE_MAX) cache.clear();
  const found = findCurve(ring, run, rest);
  cache.set(key, found);
  return found;
}
