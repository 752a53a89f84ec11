/**
 * Decides when to pause a run that keeps growing. A browser closes a tab that runs out of memory
 * without warning, long before the members reach etcd's storage quota.
 */

import { checkpointSize } from '#sim/simulator/checkpoint.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';

const MIB = 1024 * 1024;
/** The tab needs several times this much, and more while it shows the past. */
const STATE_BYTES_MAX = 384 * MIB;
/** How much more the state may grow each time the user resumes. */
const GRACE_BYTES = 64 * MIB;
/** Trace size after which the state may be much larger, since the trace holds every request. */
export const BURST_TRACE_BYTES = 8 * MIB;

const limitAfter = (bytes: number): number =>
  bytes > STATE_BYTES_MAX ? bytes + GRACE_BYTES : STATE_BYTES_MAX;

/** Mutable. One for live playback, and one for each replay into unknown times. */
export class SizeGuard {
  #limit: number;

  /** @param bytes the size that the run already has */
  constructor(bytes = 0) {
    this.#limit = limitAfter(bytes);
  }

  /** @param bytes the size of the checkpoint that was just taken */
  shouldPause(bytes: number): boolean {
    const isOver = bytes > this.#limit;
    const next = limitAfter(bytes);
    this.#limit = isOver ? next : Math.min(this.#limit, next);
    return isOver;
  }
}

/**
 * Returns a check to call between steps while a scenario or lesson file is first simulated. That
 * simulation keeps no history, so its state may be twice as large.
 */
export function createFileSizeCheck(): (sim: Simulator, host: SyncNodeHost) => boolean {
  const guard = new SizeGuard();
  let measuredAt = 0;
  return (sim, host) => {
    // Each cluster in the file has its own trace.
    measuredAt = Math.min(measuredAt, sim.traceBytes);
    if (sim.traceBytes - measuredAt < BURST_TRACE_BYTES) return false;
    measuredAt = sim.traceBytes;
    const members = sim.core.slots.map(({ actor }) => host.checkpoint(actor));
    return guard.shouldPause(checkpointSize({ world: new Uint8Array(), members }) / 2);
  };
}
