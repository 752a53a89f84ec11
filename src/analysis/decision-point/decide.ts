/**
 * Finds a run's decision points. The run is replayed from many steps with different seeds, and
 * the outcome was decided where its probability jumps.
 *
 * This is done twice. Replaying all later commands shows what randomness decided. Omitting later
 * faults and maintenance shows what they decided.
 */

import { elementAt } from '#base/assert.ts';
import {
  evenlySpaced,
  RISE_MIN,
  sampleCurve,
  steepest,
  type CurveSample,
} from '#analysis/decision-point/curve.ts';
import { isIntervention } from '#analysis/decision-point/interventions.ts';
import type { TargetOutcome } from '#analysis/decision-point/outcome.ts';
import {
  runBaseline,
  replaysFrom,
  type ReplayMode,
  type ReplayableRun,
} from '#analysis/decision-point/replay.ts';
import { createPrng } from '#base/prng.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';

/** Default and maximum number of replays. */
export const REPLAYS = 300;
export const REPLAYS_MAX = 10_000;

/**
 * Maximum replays per step, budget permitting. Without interventions randomness matters less, so
 * fewer are enough.
 */
const REPLAYS_PER_STEP: Readonly<Record<ReplayMode, number>> = { recorded: 24, untouched: 8 };
/**
 * Number of initial steps sampled for the recorded curve, and of interventions sampled for the
 * untouched one.
 */
const INITIAL_SAMPLES = 10;
const INTERVENTIONS = 5;
/** Fraction of the replay budget for the untouched curve. */
const UNTOUCHED_SHARE = 0.35;

/** The outcome's frequency in replays from a given time (virtual µs). */
export interface CurvePoint {
  readonly at: number;
  readonly yes: number;
  readonly of: number;
}

export interface Curve {
  readonly line: ReplayMode;
  readonly points: readonly CurvePoint[];
}

/** A jump in the outcome's probability. */
export interface DecisiveStep {
  readonly line: ReplayMode;
  /** Times of the last step before the jump and of the step that caused it, in virtual µs. */
  readonly before: number;
  readonly at: number;
  /** Probability before and after, from 0 to 1. */
  readonly from: number;
  readonly to: number;
  /** Interventions between the two times. */
  readonly interventions: readonly TimedCommand[];
}

export interface DecisionPoint {
  readonly type: 'decided';
  /** When the outcome occurred, in virtual µs. */
  readonly outcomeAt: number;
  /** `recorded` comes first. `untouched` is present only if there were interventions. */
  readonly curves: readonly Curve[];
  /** Steepest first, with at most one per curve. */
  readonly steps: readonly DecisiveStep[];
  readonly replays: number;
}

/** The analysis result. `absent` means that replaying the run does not produce the outcome. */
export type DecisionAnalysisResult = DecisionPoint | { readonly type: 'absent' };

/** Replays completed, out of the maximum. */
export interface ReplayProgress {
  readonly done: number;
  readonly of: number;
}

export interface DecisionPointQuery {
  readonly run: ReplayableRun;
  readonly outcome: TargetOutcome;
  /** Seeds the replays. The same seed gives the same result. */
  readonly seed: number;
  /** Maximum number of replays. */
  readonly most: number;
}

type FoundLine = readonly [ReplayMode, readonly CurveSample[]];

/** Runs the analysis, yielding progress after each replay. */
export function* findDecisionPoint({
  run,
  outcome,
  seed,
  most,
}: DecisionPointQuery): Generator<ReplayProgress, DecisionAnalysisResult, void> {
  const course = runBaseline(run, outcome);
  if (course === undefined) return { type: 'absent' };
  const { instants, outcomeAt, commands } = course;
  const end = instants.length - 1;
  const [begin = Infinity, last = 0] = [instants[0], instants[end]];
  const interventions = commands.filter(
    ({ command, at }) => at > begin && at <= last && isIntervention(command, run.spec.options),
  );
  const draws = createPrng(seed, 'decided');
  const seeds = Array.from({ length: Math.max(...Object.values(REPLAYS_PER_STEP)) }, () =>
    draws.nextUint32(),
  );
  let done = 0;
  const play = function* (
    line: ReplayMode,
    first: readonly number[],
    share: number,
  ): Generator<ReplayProgress, readonly CurveSample[], void> {
    // Each bisection halves an interval between two of the initial steps.
    const places = first.length + Math.ceil(Math.log2((end + 1) / first.length + 1));
    const each = Math.max(1, Math.min(REPLAYS_PER_STEP[line], Math.floor(share / places)));
    const asked = sampleCurve({ first, end, each, most: share });
    let next = asked.next();
    while (next.done !== true) {
      let yes = 0;
      const comes = replaysFrom({ run, course, outcome, line }, instants[next.value] ?? 0);
      for (const replaySeed of seeds.slice(0, each)) {
        if (comes(replaySeed)) yes++;
        done++;
        yield { done, of: most };
      }
      next = asked.next(yes);
    }
    return next.value;
  };
  const found: FoundLine[] = [];
  if (interventions.length > 0)
    found.push([
      'untouched',
      yield* play('untouched', around(interventions, instants), Math.floor(most * UNTOUCHED_SHARE)),
    ]);
  found.unshift([
    'recorded',
    yield* play('recorded', evenlySpaced(end, INITIAL_SAMPLES), most - done),
  ]);
  return {
    type: 'decided',
    outcomeAt,
    curves: found.map(([line, points]) => ({
      line,
      points: points.map(({ instant, yes, of }) => ({ at: instants[instant] ?? 0, yes, of })),
    })),
    steps: stepsOf(found, instants, interventions),
    replays: done,
  };
}

/**
 * Returns the indexes of the steps at and just before each intervention, sampling if there are
 * many.
 */
function around(
  interventions: readonly TimedCommand[],
  instants: readonly number[],
): readonly number[] {
  const times = [...new Set(interventions.map(({ at }) => at))];
  const some =
    times.length <= INTERVENTIONS
      ? times
      : evenlySpaced(times.length, INTERVENTIONS).map((i) => elementAt(times, i));
  return some.flatMap((at) => {
    const instant = instants.findIndex((time) => time >= at);
    return [instant, Math.max(0, instant - 1)];
  });
}

/** Returns the sharp rises of the curves. Where they overlap, only the steeper one is kept. */
function stepsOf(
  found: readonly FoundLine[],
  instants: readonly number[],
  interventions: readonly TimedCommand[],
): readonly DecisiveStep[] {
  const steps = found.flatMap(([line, points]): readonly DecisiveStep[] => {
    const step = steepest(points);
    if (step === undefined || step.rise < RISE_MIN) return [];
    const [before, at] = [instants[step.from.instant] ?? 0, instants[step.to.instant] ?? 0];
    return [
      {
        line,
        before,
        at,
        from: step.from.yes / step.from.of,
        to: step.to.yes / step.to.of,
        interventions: interventions.filter(
          (intervention) => intervention.at > before && intervention.at <= at,
        ),
      },
    ];
  });
  // Break ties in favor of the narrower interval.
  const sorted = steps.toSorted(
    (a, b) => b.to - b.from - (a.to - a.from) || a.at - a.before - (b.at - b.before),
  );
  return sorted.filter(
    (step, i) => !sorted.slice(0, i).some(({ before, at }) => step.at > before && step.before < at),
  );
}

/**
 * Runs the analysis to completion.
 * @param onProgress called after each replay
 */
export function findDecisionPointSync(
  question: DecisionPointQuery,
  onProgress?: (progress: ReplayProgress) => void,
): DecisionAnalysisResult {
  const steps = findDecisionPoint(question);
  for (let next = steps.next(); ; next = steps.next()) {
    if (next.done === true) return next.value;
    onProgress?.(next.value);
  }
}
