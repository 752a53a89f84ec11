/**
 * Heals the network or all active faults. Does not restart stopped members or repair corrupted
 * data.
 */

import type { EventId } from '#base/brand.ts';
import { healClock } from '#sim/faults/clocks.ts';
import { changeDisk } from '#sim/faults/disks.ts';
import { disarmMember, thawClient, thawMember } from '#sim/faults/processes.ts';
import { sameLatency } from '#sim/state/links.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { settleLinks } from '#sim/network/sending.ts';
import { nowOf, type SimState } from '#sim/state/sim-state.ts';

export function healNetwork(core: SimState, cause: EventId): void {
  core.links.heal();
  core.events.emit('network-healed', nowOf(core), cause, {});
  settleLinks(core);
}

/**
 * Heals the network, disks and clocks, disarms crash points, and thaws frozen members and clients.
 */
export function healAll(core: SimState, cause: EventId): void {
  healNetwork(core, cause);
  for (const slot of core.slots) {
    healDisk(core, slot, cause);
    healClock(core, slot, cause);
    if (slot.life === 'frozen') thawMember(core, slot, cause);
    if (slot.life === 'up') disarmMember(core, slot, cause);
  }
  for (const client of core.clients.values()) {
    healClock(core, client, cause);
    if (client.frozen) thawClient(core, client, cause);
  }
}

function healDisk(core: SimState, slot: SimMember, cause: EventId): void {
  const { full, failFsync, tear } = slot.disk;
  const { walLatency, backendLatency } = core.options;
  const settings = {
    ...(sameLatency(slot.latency.wal, walLatency) ? {} : { walLatency }),
    ...(sameLatency(slot.latency.backend, backendLatency) ? {} : { backendLatency }),
    ...(full ? { full: false } : {}),
    ...(failFsync ? { failFsync: false } : {}),
    ...(tear === undefined ? {} : { tear: false as const }),
  };
  if (Object.keys(settings).length > 0) changeDisk(core, slot, settings, cause);
}
