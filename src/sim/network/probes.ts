/**
 * Models etcd's periodic peer round-trip probes without sending messages. A member is given the
 * smoothed round-trip time when it receives a peer message anyway.
 */

import type { EventId } from '#base/brand.ts';
import { isRunning } from '#base/process-status.ts';
import type { Link } from '#sim/state/links.ts';
import { memberTimeToSimTime, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** rafthttp's probe interval, in µs. */
const PAUSE_MICROS = 30_000_000;
/** Time from a member's start to its first probe, in µs. */
const FIRST_PAUSE_MICROS = 4_000_000;
/** One for the message stream and one for snapshots. */
const PROBERS = 2;

/** Returns a link's mean one-way latency. */
function meanOf(core: SimState, from: number, to: number): number {
  const link: Readonly<Link> | undefined = core.links.find(from, to);
  const { minMicros, maxMicros } = link?.latency ?? core.options.peerLatency;
  return (minMicros + maxMicros) / 2;
}

export const roundTripMicros = (core: SimState, a: number, b: number): number =>
  Math.round(meanOf(core, a, b) + meanOf(core, b, a));

/** Reports peer round-trip times to a member if a probe is due. */
export function probePeers(core: SimState, slot: SimMember, cause: EventId): void {
  if (slot.probedAt !== undefined && core.now - slot.probedAt < PAUSE_MICROS) return;
  if (slot.info === undefined) return;
  if (core.now - memberTimeToSimTime(slot, slot.info.now) < FIRST_PAUSE_MICROS) return;
  slot.probedAt = core.now;
  const known = new Set(slot.cluster?.members.map(({ id }) => id));
  for (const peer of core.slots) {
    const id = peer.status?.id;
    if (peer === slot || id === undefined || !isRunning(peer) || !known.has(id.toString(16)))
      continue;
    if (core.links.isCut(slot.actor, peer.actor) || core.links.isCut(peer.actor, slot.actor))
      continue;
    const micros = roundTripMicros(core, slot.actor, peer.actor);
    for (let i = 0; i < PROBERS; i++) slot.inbox.push({ type: 'probed', peer: id, micros, cause });
  }
}
