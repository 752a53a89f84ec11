/**
 * Models members' disks: write latency, faults and the effects of power loss. The files themselves
 * belong to the member (src/etcd/wal).
 */

import type { DiskSettings } from '#terminal/sim-command.ts';
import type { SaveRequest } from '#etcd/server/contract/step.ts';
import type { EventId } from '#base/brand.ts';
import { formatFaultSettings } from '#sim/run/format-settings.ts';
import { sampleLatency } from '#sim/state/links.ts';
import type { DiskOnExit } from '#sim/state/member-host.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { nowOf, type SimState } from '#sim/state/sim-state.ts';
import type { BitFlipLocation } from '#etcd/wal/disk-faults.ts';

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

/** Changes a member's disk faults or corrupts its files. */
export function changeDisk(
  core: SimState,
  slot: SimMember,
  settings: DiskSettings,
  cause: EventId,
): void {
  const {
    walLatency,
    backendLatency,
    full,
    failFsync,
    tear,
    corrupt,
    corruptFile = 'wal',
  } = settings;
  if (walLatency !== undefined) slot.latency.wal = walLatency;
  if (backendLatency !== undefined) slot.latency.backend = backendLatency;
  if (full !== undefined || failFsync !== undefined || corrupt !== undefined)
    flushPendingExit(slot);
  if (full !== undefined || failFsync !== undefined) {
    slot.disk = {
      ...slot.disk,
      full: full ?? slot.disk.full,
      failFsync: failFsync ?? slot.disk.failFsync,
    };
    const faults = { full: slot.disk.full, failFsync: slot.disk.failFsync };
    slot.ops.push({ type: 'disk', damage: { type: 'faults', faults } });
  }
  if (tear !== undefined) slot.disk = { ...slot.disk, tear: tear === false ? undefined : tear };
  if (corrupt !== undefined) {
    const place: BitFlipLocation =
      corrupt === 'random'
        ? { type: 'drawn', draw: slot.random.nextBelow(2 ** 31) }
        : { type: 'offset', offset: corrupt };
    // Only WAL corruption counts as a fault. A snapshot may not exist, and a corrupt one is skipped
    // in favor of an older one or the WAL.
    if (corruptFile.startsWith('wal')) slot.disk = { ...slot.disk, isCorrupt: true };
    slot.ops.push({
      type: 'disk',
      damage: { type: 'flip', folder: slot.config.folder, file: corruptFile, place },
    });
  }
  core.events.emit('disk-changed', nowOf(core), cause, {
    member: slot.actor,
    setting: formatFaultSettings(settings),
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
