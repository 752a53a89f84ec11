/** Drives a simulator with a synchronous host. */

import type { SimTime } from '#base/brand.ts';
import { performWork, type MemberResult, type SyncNodeHost } from '#sim/state/member-host.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';

/**
 * Called after each step. Observers, such as checkers and conditions, must not modify the
 * simulator.
 */
export type AfterStep = (instant: StepBatch) => void;

/** Runs the next step, if any. */
export function runNextStep(sim: Simulator, host: SyncNodeHost): StepBatch | undefined {
  if (sim.nextStepAt() === undefined) return undefined;
  const instant = sim.collect();
  const results: MemberResult[] = [];
  for (const work of instant.work) results.push(performWork(host, work));
  sim.complete(results);
  return instant;
}

/** Runs all steps up to and including `until`, then advances virtual time to `until`. */
export function advanceTo(
  sim: Simulator,
  host: SyncNodeHost,
  until: SimTime,
  after?: AfterStep,
): void {
  for (let next = sim.nextStepAt(); next !== undefined && next <= until; next = sim.nextStepAt()) {
    const instant = runNextStep(sim, host);
    if (instant !== undefined) after?.(instant);
  }
  sim.advanceTo(until);
}

/**
 * Runs until `holds` returns true or `limit` is reached, checking now and after each step.
 * @returns whether it holds; time stops at the first step where it did, or at `limit`
 */
export function advanceUntil(
  sim: Simulator,
  host: SyncNodeHost,
  holds: () => boolean,
  limit: SimTime,
  after?: AfterStep,
): boolean {
  if (holds()) return true;
  for (let next = sim.nextStepAt(); next !== undefined && next <= limit; next = sim.nextStepAt()) {
    const instant = runNextStep(sim, host);
    if (instant !== undefined) after?.(instant);
    if (holds()) return true;
  }
  sim.advanceTo(limit);
  return false;
}
