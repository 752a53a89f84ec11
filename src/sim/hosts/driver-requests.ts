/**
 * Playing a world as a generator of demands: the same code runs with members in this thread and with members in
 * workers, and both give the same trace.
 */

import type { SimTime } from '#base/brand.ts';
import type { Serializable } from '#base/serializable.ts';
import type { MemberResult } from '#sim/state/member-host.ts';
import type { Condition } from '#sim/conditions/condition.ts';
import type { Question } from '#sim/conditions/answers.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';

/** What the driver has to do. */
export type DriverRequest =
  /** A new cluster begins: end all members that there are. */
  | { readonly type: 'reset'; readonly sim: Simulator }
  /**
   * Time is about to pass up to `until`. Who keeps to a clock waits, and may give the world commands meanwhile; then it
   * says that the time has not come: something is to be played before.
   */
  | { readonly type: 'pass'; readonly until: SimTime; readonly sim: Simulator }
  /** Do the work of an instant. */
  | { readonly type: 'work'; readonly instant: StepBatch; readonly sim: Simulator }
  /** Ask members. */
  | { readonly type: 'ask'; readonly questions: readonly Question[] }
  /** An instant was played: whoever looks on sees the world as it is now. */
  | { readonly type: 'played'; readonly instant: StepBatch; readonly sim: Simulator }
  /** A line of the file is about to be read, counted from 1. */
  | { readonly type: 'line'; readonly line: number; readonly sim: Simulator | undefined };

/**
 * The driver's reply: nothing to a reset and an instant that was played, the members' results to work, one answer for
 * each question.
 */
export type DriverResponse =
  | { readonly type: 'reset' }
  | { readonly type: 'played' }
  | { readonly type: 'passed'; readonly come: boolean }
  /** `next`: the line that is read instead; left out, this one. */
  | { readonly type: 'line'; readonly next?: number }
  | { readonly type: 'results'; readonly results: readonly MemberResult[] }
  | { readonly type: 'answers'; readonly answers: readonly Serializable[] };

export type Steps<T> = Generator<DriverRequest, T, DriverResponse>;

/** Longest virtual time that a command in the foreground may take. */
export const COMMAND_MICROS_MAX = 3600 * 1_000_000;

/** Lets the driver keep time. @returns whether `until` has come; if not, the world may have something to play before */
function* passed(sim: Simulator, until: SimTime): Steps<boolean> {
  const supply = yield { type: 'pass', until, sim };
  return supply.type !== 'passed' || supply.come;
}

/** Lets time pass up to `until`, before which nothing is to be played. @returns false if there is something now */
export function* passTo(sim: Simulator, until: SimTime): Steps<boolean> {
  if (!(yield* passed(sim, until))) return false;
  sim.advanceTo(until);
  return true;
}

/** Plays the next instant, if there is one. */
export function* playNext(sim: Simulator): Steps<void> {
  const next = sim.nextStepAt();
  if (next === undefined) return;
  yield* passed(sim, next);
  const instant = sim.collect();
  const supply = yield { type: 'work', instant, sim };
  if (supply.type !== 'results') throw new TypeError(`results were asked for, not ${supply.type}`);
  sim.complete(supply.results);
  yield { type: 'played', instant, sim };
}

/** Plays what lies before `at`, so that a command given then comes first at that time. */
export function* playBefore(sim: Simulator, at: SimTime): Steps<void> {
  do {
    for (let next = sim.nextStepAt(); next !== undefined && next < at; next = sim.nextStepAt())
      yield* playNext(sim);
  } while (!(yield* passTo(sim, at)));
}

/** Whether a condition holds now. */
export function* holds(sim: Simulator, condition: Condition): Steps<boolean> {
  condition.played(undefined);
  for (;;) {
    const look = condition.look(sim);
    if (look.type === 'value') return look.holds;
    const supply = yield { type: 'ask', questions: look.questions };
    if (supply.type !== 'answers')
      throw new TypeError(`answers were asked for, not ${supply.type}`);
    for (const [i, question] of look.questions.entries())
      condition.answer(question, supply.answers[i]);
  }
}
