/**
 * Chooses the steps from which to replay a run, and finds where its outcome was decided. This
 * module runs nothing itself: it yields a step, and the caller responds with how many replays from
 * there produced the outcome.
 */

/** How many replays from a given step index produced the outcome. */
export interface CurveSample {
  readonly instant: number;
  readonly yes: number;
  readonly of: number;
}

/** A rise in the outcome's probability (0 to 1) between two adjacent sampled points. */
export interface CurveRise {
  readonly from: CurveSample;
  readonly to: CurveSample;
  readonly rise: number;
}

export interface CurvePlan {
  /** Initial steps to sample, in any order. */
  readonly first: readonly number[];
  /** The step at which the outcome occurred. */
  readonly end: number;
  /** Replays per step. */
  readonly each: number;
  /** Total replay budget. */
  readonly most: number;
}

/** Smaller rises (0 to 1) are not decisive, since they may be sampling noise. */
export const RISE_MIN = 0.2;

const share = ({ yes, of }: CurveSample): number => yes / of;

/**
 * Returns the steepest rise between adjacent points. Ties go to the later one, which is closer to
 * the outcome.
 */
export function steepest(points: readonly CurveSample[]): CurveRise | undefined {
  let found: CurveRise | undefined;
  for (const [i, to] of points.entries()) {
    const from = points[i - 1];
    if (from === undefined) continue;
    const rise = share(to) - share(from);
    if (rise > 0 && rise >= (found?.rise ?? 0)) found = { from, to, rise };
  }
  return found;
}

/** Samples the initial steps, then bisects the steepest rise until its ends are adjacent. */
export function* sampleCurve({
  first,
  end,
  each,
  most,
}: CurvePlan): Generator<number, readonly CurveSample[], number> {
  const known = new Map<number, CurveSample>([[end, { instant: end, yes: each, of: each }]]);
  const sorted = (): readonly CurveSample[] =>
    [...known.values()].sort((a, b) => a.instant - b.instant);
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

/** Returns up to `count` evenly spaced integers from 0 up to, but excluding, `end`. */
export const evenlySpaced = (end: number, count: number): readonly number[] => [
  ...new Set(Array.from({ length: count }, (_, i) => Math.floor((i * end) / count))),
];
