/** Plays a world on members that answer at once. */

import type { SimTime } from '#base/brand.ts';
import { performWork, type MemberResult, type SyncNodeHost } from '#sim/state/member-host.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';

/** Called after each instant; whatever looks on (checkers, conditions) may not change the world. */
export type AfterStep = (instant: StepBatch) => void;

/** Plays the next instant, if there is one. */
export function runNextStep(sim: Simulator, host: SyncNodeHost): StepBatch | undefined {
  if (sim.nextStepAt() === undefined) return undefined;
  const instant = sim.collect();
  const results: MemberResult[] = [];
  for (const work of instant.work) results.push(performWork(host, work));
  sim.complete(results);
  return instant;
}

/** Plays all instants up to and with `until`; virtual time is `until` afterwards. */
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
 * Plays until `holds`, looked at now and after each instant, or `limit` passes.
 * @returns whether it holds; time stands where it first did, or at `limit`
 */
export function playWhileNot(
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
