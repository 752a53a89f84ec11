/**
 * From which instants a run is played again, and where its outcome was decided. Nothing is played here: whoever asks
 * for a curve is asked how often the outcome came of replays from an instant, and says so.
 */

/** How often the outcome came of replays from an instant of the run, which is named by its number. */
export interface Point {
  readonly instant: number;
  readonly yes: number;
  readonly of: number;
}

/** Between two instants, one after the other, the outcome became so much likelier (0 to 1). */
export interface Step {
  readonly from: Point;
  readonly to: Point;
  readonly rise: number;
}

export interface CurvePlan {
  /** Where to begin, in any order. */
  readonly first: readonly number[];
  /** The instant at which the outcome was there. */
  readonly end: number;
  /** Replays from each instant. */
  readonly each: number;
  /** Replays altogether. */
  readonly most: number;
}

/** Less than this (0 to 1) between two instants decides nothing: so much may be chance among the replays. */
export const RISE_MIN = 0.2;

const share = ({ yes, of }: Point): number => yes / of;

/**
 * The steepest rise between neighbours; the later of two that are equal, where less else lies between it and the
 * outcome.
 */
export function steepest(points: readonly Point[]): Step | undefined {
  let found: Step | undefined;
  for (const [i, to] of points.entries()) {
    const from = points[i - 1];
    if (from === undefined) continue;
    const rise = share(to) - share(from);
    if (rise > 0 && rise >= (found?.rise ?? 0)) found = { from, to, rise };
  }
  return found;
}

/**
 * Asks for instants, and between the two where the outcome became likelier most for one in the middle, until nothing
 * lies between them.
 */
export function* sampleCurve({
  first,
  end,
  each,
  most,
}: CurvePlan): Generator<number, readonly Point[], number> {
  const known = new Map<number, Point>([[end, { instant: end, yes: each, of: each }]]);
  const sorted = (): readonly Point[] => [...known.values()].sort((a, b) => a.instant - b.instant);
  let left = Math.floor(most / each);
  for (const instant of new Set(first)) {
    if (known.has(instant) || left === 0) continue;
    known.set(instant, { instant, yes: yield instant, of: each });
    left--;
  }
  for (; left > 0; left--) {
    const step = steepest(sorted());
    if (step === undefined || step.rise < RISE_MIN || step.to.instant - step.from.instant < 2)
      break;
    const middle = (step.from.instant + step.to.instant) >> 1;
    known.set(middle, { instant: middle, yes: yield middle, of: each });
  }
  return sorted();
}

/** So many of the numbers from 0 up to `end`, evenly. */
export const evenly = (end: number, count: number): readonly number[] => [
  ...new Set(Array.from({ length: count }, (_, i) => Math.floor((i * end) / count))),
];
