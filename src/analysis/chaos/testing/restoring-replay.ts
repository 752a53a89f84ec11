/** Replays a chaos run, and moves it to a new host in the middle of its members' sliced work. */

import { programsOf, type ChaosPlan, type ChaosResult } from '#analysis/chaos/run.ts';
import type { Busy } from '#etcd/server/contract/step.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { runNextStep } from '#sim/hosts/player.ts';
import {
  decodeCheckpoint,
  encodeCheckpoint,
  restoreCheckpoint,
  takeCheckpoint,
} from '#sim/simulator/checkpoint.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { isBusy } from '#sim/state/sim-member.ts';

export const BUSY_STATES: readonly Busy[] = ['loading', 'replaying', 'working'];

const STEPS_PER_RESTORE = 40;

export interface Replay {
  readonly hash: string;
  /** For each restore, the states of the members that were busy. */
  readonly restores: readonly (readonly Busy[])[];
}

/** Restores a checkpoint when a member's `busy` changes, and periodically while one is busy. */
export function replayWithRestores(plan: ChaosPlan, { spec, endedAt }: ChaosResult): Replay {
  const setup = { spec, programs: programsOf(plan) };
  const restores: (readonly Busy[])[] = [];
  let sim = Simulator.begin(setup);
  let host = createEtcdHost();
  let before: readonly (Busy | undefined)[] = [];
  let steps = 0;
  while ((sim.nextStepAt() ?? Infinity) <= endedAt) {
    runNextStep(sim, host);
    const states = sim.core.slots.map((slot) => (isBusy(slot) ? slot.busy : undefined));
    const busy = states.filter((state) => state !== undefined);
    const hasChanged = states.some((state, i) => state !== before[i]);
    before = states;
    if (!hasChanged && (busy.length === 0 || ++steps < STEPS_PER_RESTORE)) continue;
    steps = 0;
    const bytes = encodeCheckpoint(takeCheckpoint(sim, host));
    host = createEtcdHost();
    sim = restoreCheckpoint(setup, decodeCheckpoint(bytes), host);
    restores.push(busy);
  }
  return { hash: sim.traceHash().hash, restores };
}
