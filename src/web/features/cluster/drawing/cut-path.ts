/**
 * Finds the path of a partition line: a curve that starts and ends outside the ring and separates a
 * run of members from the rest, avoiding discs and names if possible. Candidates vary in their
 * endpoints and bend, and the simplest one with the fewest collisions wins.
 */

import { pairs, polygonContains, scaleLinear } from 'd3';
import { elementAt } from '#base/assert.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import { ringPoint, type RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';
import { boxAt, fontSizes, labelBoxes } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { RING_GAP, type Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** A quadratic curve. */
export interface CutCurve {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
}

/** Adjacent members that are cut off together, starting at ring position `first`. */
export interface CutRun {
  readonly first: number;
  readonly count: number;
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
/** Costs of touching a disc, name, working link or status line, and of a less simple curve. */
const WEIGHT = { disc: 300, name: 60, link: 40, line: 12, depth: 2, shift: 2, outside: 3 } as const;

/** Returns the point on a curve at `t`, from 0 to 1. */
export function curvePoint({ from, control, to }: CutCurve, t: number): Point {
  const [a, b, c] = [(1 - t) ** 2, 2 * t * (1 - t), t * t];
  return { x: a * from.x + b * control.x + c * to.x, y: a * from.y + b * control.y + c * to.y };
}

/**
 * The most significant part of a member that a curve touches: its disc, then its name, then a
 * status line.
 */
type Part = 'disc' | 'name' | 'line';

/** A member's disc, with its squared clearance, and its label boxes, starting with the name. */
interface Obstacle {
  readonly place: Point;
  readonly nearest: number;
  readonly label: readonly Box[];
}

function obstaclesOf({ slots, nameWidth, largeText }: RingLayout): readonly Obstacle[] {
  const size = fontSizes(largeText).name;
  return slots.map(({ place, radius, label }) => {
    const { x, y, anchor } = label.name;
    const left = x - { start: 0, middle: 0.5, end: 1 }[anchor] * nameWidth;
    return {
      place,
      nearest: (radius + RING_GAP) ** 2,
      label: [boxAt(left, y - 0.8 * size, nameWidth, 1.02 * size), ...labelBoxes(label)],
    };
  });
}

const samplesOf = (curve: CutCurve): readonly Point[] =>
  Array.from({ length: SAMPLES + 1 }, (_, at) => curvePoint(curve, at / SAMPLES));

/** Returns the part of each member that a curve touches, in ring order. */
export const touchedBy = (curve: CutCurve, ring: RingLayout): readonly (Part | undefined)[] =>
  obstaclesOf(ring).map((obstacle) => touchedPart(samplesOf(curve), obstacle));

function touchedPart(
  points: readonly Point[],
  { place, nearest, label }: Obstacle,
): Part | undefined {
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

/** Returns whether a curve intersects the segment from `a` to `b`. */
export function crosses(curve: CutCurve, a: Point, b: Point): boolean {
  const turn = (p: Point, q: Point, r: Point): number =>
    Math.sign((q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x));
  return pairs(samplesOf(curve)).some(
    ([p, q]) => turn(a, b, p) !== turn(a, b, q) && turn(p, q, a) !== turn(p, q, b),
  );
}

/** Returns whether a curve crosses the nearest link on either side of it. */
function crossesLink(curve: CutCurve, { slots }: RingLayout, { first, count }: CutRun): boolean {
  const placeAt = (position: number): Point =>
    elementAt(slots, (position + slots.length) % slots.length).place;
  return (
    crosses(curve, placeAt(first), placeAt(first + count - 1)) ||
    crosses(curve, placeAt(first - 1), placeAt(first + count))
  );
}

interface Candidate {
  readonly curve: CutCurve;
  readonly plainness: number;
}

/** Returns a function from a fractional ring position to its angle. It continues past one turn. */
function angleScale({ angles }: RingLayout): (position: number) => number {
  const turns = [-1, 0, 1].flatMap((turn) => angles.map((angle) => angle + 2 * Math.PI * turn));
  return scaleLinear(
    turns.map((_, at) => at - angles.length),
    turns,
  );
}

function* candidates(ring: RingLayout, run: CutRun): Generator<Candidate> {
  const angleAt = angleScale(ring);
  const [start, end] = [run.first - 0.5, run.first + run.count - 0.5];
  const axis = (angleAt(start) + angleAt(end)) / 2;
  const last = Math.cos((angleAt(end - 0.5) - angleAt(start + 0.5)) / 2);
  const next = Math.cos((angleAt(end + 0.5) - angleAt(start - 0.5)) / 2);
  for (const [o, outside] of OUTER_RADII.entries())
    for (const [d, depth] of DEPTHS.entries())
      for (const first of SHIFTS)
        for (const second of SHIFTS) {
          const [from, to] = [angleAt(start + first), angleAt(end + second)];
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
 * Returns a test of whether a curve separates the run from the rest. It closes the curve outside
 * the ring and checks which members it contains.
 */
function separator(ring: RingLayout, run: CutRun): (curve: CutCurve) => boolean {
  const angleAt = angleScale(ring);
  const [from, to] = [angleAt(run.first - 0.5), angleAt(run.first + run.count - 0.5)];
  const outside = [
    ringPoint(ring, to, 6),
    ringPoint(ring, (from + to) / 2, 9),
    ringPoint(ring, from, 6),
  ];
  const total = ring.slots.length;
  return (curve) => {
    const inside = Array.from({ length: 17 }, (_, at) => curvePoint(curve, at / 16));
    const polygon = [...inside, ...outside].map(({ x, y }): [number, number] => [x, y]);
    return ring.slots.every(({ place }, at) => {
      const isCutOff = (at - run.first + total) % total < run.count;
      return polygonContains(polygon, [place.x, place.y]) === isCutOff;
    });
  };
}

/** Returns the curve between a run and the other members, or undefined if none separates them. */
export function cutCurve(ring: RingLayout, run: CutRun): CutCurve | undefined {
  const obstacles = obstaclesOf(ring);
  const separates = separator(ring, run);
  let best: { readonly curve: CutCurve; readonly cost: number } | undefined;
  for (const { curve, plainness } of candidates(ring, run)) {
    const enough = best?.cost ?? Infinity;
    if (plainness >= enough || !separates(curve)) continue;
    const points = samplesOf(curve);
    let cost = plainness;
    for (const obstacle of obstacles) {
      const part = touchedPart(points, obstacle);
      if (part !== undefined) cost += WEIGHT[part];
      if (cost >= enough) break;
    }
    if (cost < enough && crossesLink(curve, ring, run)) cost += WEIGHT.link;
    if (cost < enough) best = { curve, cost };
  }
  return best?.curve;
}
