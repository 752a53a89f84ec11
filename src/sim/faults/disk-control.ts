/**
 * Models members' disks: write latency and the effects of power loss. The files themselves
 * belong to the member (src/etcd/wal).
 */

import type { SaveRequest } from '#etcd/server/contract/step.ts';
import { sampleLatency } from '#sim/state/links.ts';
import type { DiskOnExit } from '#sim/state/member-host.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Maximum number of unsynced bytes that survive a power loss. */
const TORN_BYTES_MAX = 4096;

/**
 * Schedules a disk operation. It completes after earlier operations on the same target, plus that
 * target's latency.
 */
export function scheduleSave(core: SimState, slot: SimMember, save: SaveRequest): void {
  const latency = sampleLatency(slot.latency[save.target], slot.random);
  const at = (slot.busyUntil[save.target] =
    Math.max(core.now, slot.busyUntil[save.target]) + latency);
  core.agenda.add(at, {
    type: 'saved',
    member: slot.actor,
    incarnation: slot.incarnation,
    op: save.op,
    cause: save.event,
  });
}

/**
 * Notifies the host that a process exited on its own. Must be called before anything else touches
 * its disk.
 */
export function flushPendingExit(slot: SimMember): void {
  if (slot.fate !== undefined) slot.ops.push({ type: 'kill', disk: slot.fate });
  slot.fate = undefined;
}

/**
 * Returns how much unsynced data survives a power loss: the configured tear, or a random amount.
 */
export function diskAfterPowerLoss(slot: SimMember): DiskOnExit {
  const { tear } = slot.disk;
  if (tear === undefined)
    return {
      type: 'power-loss',
      keepBytes: slot.random.nextBelow(2) === 0 ? 0 : slot.random.nextBelow(TORN_BYTES_MAX),
    };
  slot.disk = { ...slot.disk, tear: undefined };
  return { type: 'power-loss', keepBytes: tear };
}
