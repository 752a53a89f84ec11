/**
 * Runs a simulator as a generator of driver requests, so the same code produces the same trace with
 * in-process members and with workers.
 */

import { MICROS_PER_SECOND, type SimTime } from '#base/brand.ts';
import type { Serializable } from '#base/serializable.ts';
import type { MemberResult } from '#sim/state/member-host.ts';
import type { Condition } from '#sim/conditions/condition.ts';
import type { ConditionQuery } from '#sim/conditions/evaluate-on-sim.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';

/** An action that the driver must perform. */
export type DriverRequest =
  /** A new cluster is starting. Stop all existing members. */
  | { readonly type: 'reset'; readonly sim: Simulator }
  /**
   * Time is about to advance to `until`. A real-time driver waits and may submit commands
   * meanwhile. If it does, it responds that the time has not been reached, because a step must run
   * first.
   */
  | { readonly type: 'pass'; readonly until: SimTime; readonly sim: Simulator }
  /** Perform a step's work. */
  | { readonly type: 'work'; readonly instant: StepBatch; readonly sim: Simulator }
  /** Query members. */
  | { readonly type: 'ask'; readonly questions: readonly ConditionQuery[] }
  /** A step has completed, and observers can inspect the simulator. */
  | { readonly type: 'played'; readonly instant: StepBatch; readonly sim: Simulator }
  /** A script line is about to be read. `line` is 1-based. */
  | { readonly type: 'line'; readonly line: number; readonly sim: Simulator | undefined };

/**
 * The driver's response. `work` gets the members' results and `ask` one result per query. `reset`
 * and `played` carry no data.
 */
export type DriverResponse =
  | { readonly type: 'reset' }
  | { readonly type: 'played' }
  | { readonly type: 'passed'; readonly come: boolean }
  /** `next` is a line to jump to instead of this one. */
  | { readonly type: 'line'; readonly next?: number }
  | { readonly type: 'results'; readonly results: readonly MemberResult[] }
  | { readonly type: 'answers'; readonly answers: readonly Serializable[] };

export type DriverGenerator<T> = Generator<DriverRequest, T, DriverResponse>;

/** Maximum virtual time for a foreground command. */
export const COMMAND_MICROS_MAX = 3600 * MICROS_PER_SECOND;

/**
 * Lets the driver wait for `until`.
 * @returns whether it was reached; if not, there may be an earlier step to run
 */
function* passed(sim: Simulator, until: SimTime): DriverGenerator<boolean> {
  const supply = yield { type: 'pass', until, sim };
  return supply.type !== 'passed' || supply.come;
}

/**
 * Advances time to `until`. No step may be scheduled before it.
 * @returns false if one was scheduled in the meantime
 */
export function* passTo(sim: Simulator, until: SimTime): DriverGenerator<boolean> {
  if (!(yield* passed(sim, until))) return false;
  sim.advanceTo(until);
  return true;
}

/** Runs the next step, if any. */
export function* playNext(sim: Simulator): DriverGenerator<void> {
  const next = sim.nextStepAt();
  if (next === undefined) return;
  yield* passed(sim, next);
  const instant = sim.collect();
  const supply = yield { type: 'work', instant, sim };
  if (supply.type !== 'results') throw new TypeError(`expected results, got ${supply.type}`);
  sim.complete(supply.results);
  yield { type: 'played', instant, sim };
}

/** Runs all steps before `at`, so that a command submitted then is the first event at that time. */
export function* playBefore(sim: Simulator, at: SimTime): DriverGenerator<void> {
  do {
    for (let next = sim.nextStepAt(); next !== undefined && next < at; next = sim.nextStepAt())
      yield* playNext(sim);
  } while (!(yield* passTo(sim, at)));
}

/** Returns whether a condition holds now. */
export function* holds(sim: Simulator, condition: Condition): DriverGenerator<boolean> {
  condition.played(undefined);
  for (;;) {
    const look = condition.look(sim);
    if (look.type === 'value') return look.holds;
    const supply = yield { type: 'ask', questions: look.questions };
    if (supply.type !== 'answers') throw new TypeError(`expected answers, got ${supply.type}`);
    for (const [i, question] of look.questions.entries())
      condition.answer(question, supply.answers[i]);
  }
}
