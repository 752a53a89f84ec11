/**
 * When was it decided? A run is played again from many of its instants with other luck, and the outcome is counted:
 * where it becomes likely, it was decided. That is done twice. With all that was done after the instant the curve shows
 * what chance decided; without the faults and the maintenance, what they did.
 */

import {
  evenly,
  RISE_MIN,
  sampleCurve,
  steepest,
  type Point,
} from '#analysis/decision-point/curve.ts';
import { isIntervention } from '#analysis/decision-point/interventions.ts';
import type { TargetOutcome } from '#analysis/decision-point/outcome.ts';
import {
  courseOf,
  replaysFrom,
  type Line,
  type PlayedRun,
} from '#analysis/decision-point/replay.ts';
import { createPrng } from '#base/prng.ts';
import type { TimedCommand } from '#sim/run/spec.ts';

/** Replays of a run, if nothing else is said; and the most that can be asked for. */
export const REPLAYS = 300;
export const REPLAYS_MAX = 10_000;

/**
 * How often the run is played again from one instant, at most: as often as all replays allow. What nobody does decides
 * little by chance, so fewer show it.
 */
const EACH: Readonly<Record<Line, number>> = { recorded: 24, untouched: 8 };
/** Instants from which the recorded line begins, and interventions around which the untouched one does. */
const PLACES = 10;
const INTERVENTIONS = 5;
/** The part of the replays that the untouched line may have. */
const UNTOUCHED_SHARE = 0.35;

/** How likely the outcome was from an instant (virtual µs). */
export interface CurvePoint {
  readonly at: number;
  readonly yes: number;
  readonly of: number;
}

export interface Curve {
  readonly line: Line;
  readonly points: readonly CurvePoint[];
}

/** Where the outcome became likely at once. */
export interface DecisiveStep {
  readonly line: Line;
  /** The last instant before it, and the one that did it, virtual µs. */
  readonly before: number;
  readonly at: number;
  /** How likely it was before and after, 0 to 1. */
  readonly from: number;
  readonly to: number;
  /** What was done to the cluster between the two. */
  readonly interventions: readonly TimedCommand[];
}

export interface DecisionPoint {
  readonly type: 'decided';
  /** When the outcome was there, virtual µs. */
  readonly outcomeAt: number;
  /** `recorded` first; `untouched` only where something was done. */
  readonly curves: readonly Curve[];
  /** The steepest first, one of each line at most. */
  readonly steps: readonly DecisiveStep[];
  readonly replays: number;
}

/** `absent`: played again, the run does not come to that outcome. */
export type Answer = DecisionPoint | { readonly type: 'absent' };

/** Replays done, and how many there will be at most. */
export interface Progress {
  readonly done: number;
  readonly of: number;
}

export interface Question {
  readonly run: PlayedRun;
  readonly outcome: TargetOutcome;
  /** Of the luck that replays have; the same gives the same answer. */
  readonly seed: number;
  /** Replays at most. */
  readonly most: number;
}

type FoundLine = readonly [Line, readonly Point[]];

/** Finds out; gives way after each replay. */
export function* decide({ run, outcome, seed, most }: Question): Generator<Progress, Answer, void> {
  const course = courseOf(run, outcome);
  if (course === undefined) return { type: 'absent' };
  const { instants, outcomeAt, commands } = course;
  const end = instants.length - 1;
  const [begin = Infinity, last = 0] = [instants[0], instants[end]];
  const interventions = commands.filter(
    ({ command, at }) => at > begin && at <= last && isIntervention(command, run.spec.options),
  );
  const draws = createPrng(seed, 'decided');
  const seeds = Array.from({ length: Math.max(...Object.values(EACH)) }, () => draws.nextUint32());
  let done = 0;
  const play = function* (
    line: Line,
    first: readonly number[],
    share: number,
  ): Generator<Progress, readonly Point[], void> {
    // Each step in the search for the steepest place halves a stretch between two of the first instants.
    const places = first.length + Math.ceil(Math.log2((end + 1) / first.length + 1));
    const each = Math.max(1, Math.min(EACH[line], Math.floor(share / places)));
    const asked = sampleCurve({ first, end, each, most: share });
    let next = asked.next();
    while (next.done !== true) {
      let yes = 0;
      const comes = replaysFrom({ run, course, outcome, line }, instants[next.value] ?? 0);
      for (const luck of seeds.slice(0, each)) {
        if (comes(luck)) yes++;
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
  found.unshift(['recorded', yield* play('recorded', evenly(end, PLACES), most - done)]);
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

/** Numbers of the instants just before interventions and with them; of many interventions only some. */
function around(
  interventions: readonly TimedCommand[],
  instants: readonly number[],
): readonly number[] {
  const times = [...new Set(interventions.map(({ at }) => at))];
  const some =
    times.length <= INTERVENTIONS
      ? times
      : evenly(times.length, INTERVENTIONS).map((i) => times[i] ?? 0);
  return some.flatMap((at) => {
    const instant = instants.findIndex((time) => time >= at);
    return [instant, Math.max(0, instant - 1)];
  });
}

/** Where the lines rise at once. Where both do, the steeper one says it. */
function stepsOf(
  found: readonly FoundLine[],
  instants: readonly number[],
  interventions: readonly TimedCommand[],
): readonly DecisiveStep[] {
  const steps = found.flatMap(([line, points]): readonly DecisiveStep[] => {
    const step = steepest(points);
    if (step === undefined || step.rise < RISE_MIN) return [];
    const [before, at] = [instants[step.from.instant] ?? 0, instants[step.to.instant] ?? 0];
    const [from, to] = [step.from, step.to].map(({ yes, of }) => yes / of);
    return [
      {
        line,
        before,
        at,
        from: from ?? 0,
        to: to ?? 0,
        interventions: interventions.filter(
          (intervention) => intervention.at > before && intervention.at <= at,
        ),
      },
    ];
  });
  // Of two that are as steep the one is first that is known more exactly.
  const sorted = steps.toSorted(
    (a, b) => b.to - b.from - (a.to - a.from) || a.at - a.before - (b.at - b.before),
  );
  return sorted.filter(
    (step, i) => !sorted.slice(0, i).some(({ before, at }) => step.at > before && step.before < at),
  );
}

/** Finds out at one go. @param told after each replay */
export function decideAll(question: Question, told?: (progress: Progress) => void): Answer {
  const steps = decide(question);
  for (let next = steps.next(); ; next = steps.next()) {
    if (next.done === true) return next.value;
    told?.(next.value);
  }
}
