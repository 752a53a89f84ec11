/**
 * Tracks the connections between members. Real members all stay connected to each other, whoever
 * leads, but simulated followers exchange no messages.
 */

import { nodeId, type EventId } from '#base/brand.ts';
import { isRunning } from '#base/process-status.ts';
import { CONNECTION_SILENCE_MICROS, HEALTH_MICROS } from '#etcd/server/state/peers.ts';
import { peerTlsError } from '#sim/network/peer-tls.ts';
import type { CallItem } from '#sim/state/event-queue.ts';
import type { PeerConnection, SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

const CLOSED: PeerConnection = { type: 'closed' };
/** Assumed for the members of a checkpoint that did not record connections. */
const ALWAYS_OPEN: PeerConnection = { type: 'open', since: 0 };

const isSilent = (core: SimState, from: SimMember, to: SimMember): boolean =>
  from.life === 'frozen' || !core.links.carries(from.actor, to.actor);

/** Returns a connection as of now, provided that every change so far was recorded. */
function connectionOf(core: SimState, a: SimMember, b: SimMember): PeerConnection {
  if (!isRunning(a) || !isRunning(b)) return CLOSED;
  const before = a.connections?.[b.actor] ?? ALWAYS_OPEN;
  const isBroken =
    before.type === 'closed' ||
    (before.type === 'silent' && core.now - before.silentAt > CONNECTION_SILENCE_MICROS);
  if (!isSilent(core, a, b) && !isSilent(core, b, a))
    return { type: 'open', since: isBroken ? core.now : before.since };
  if (isBroken) return CLOSED;
  return before.type === 'open'
    ? { type: 'silent', since: before.since, silentAt: core.now }
    : before;
}

/** Updates all connections. Call after a change to a process or a link. */
export function updateConnections(core: SimState): void {
  for (const slot of core.slots)
    slot.connections = Object.fromEntries(
      core.slots.map((peer) => [peer.actor, connectionOf(core, slot, peer)]),
    );
}

/** Closes the connections of a member that is about to start. */
export function closeConnections(core: SimState, slot: SimMember): void {
  slot.connections = Object.fromEntries(core.slots.map(({ actor }) => [actor, CLOSED]));
  for (const peer of core.slots) peer.connections = { ...peer.connections, [slot.actor]: CLOSED };
}

/**
 * Reports a member's connections to it, just before a request that depends on them (membership
 * changes and metrics).
 */
export function reportConnections(
  core: SimState,
  slot: SimMember,
  item: CallItem,
  cause: EventId,
): void {
  const depends =
    item.type === 'call'
      ? item.method.endsWith('/MemberAdd') || item.method.endsWith('/MemberRemove')
      : item.type === 'http' && /member|metrics/.test(item.target);
  if (!depends) return;
  const sinceById = new Map(
    core.slots.flatMap((peer) => {
      const connection = connectionOf(core, slot, peer);
      if (connection.type === 'closed' || peer.status === undefined) return [];
      const isRefused =
        peerTlsError(core, slot, peer) !== undefined &&
        peerTlsError(core, peer, slot) !== undefined;
      return isRefused ? [] : [[peer.status.id, connection.since] as const];
    }),
  );
  const ids = (slot.cluster?.members ?? []).map(({ id }) => nodeId(BigInt(`0x${id}`)));
  slot.inbox.push({
    type: 'apart',
    peers: ids.filter((id) => !sinceById.has(id)),
    recent: [...sinceById].flatMap(([id, since]) => (core.now - since > HEALTH_MICROS ? [] : [id])),
    cause,
  });
}
