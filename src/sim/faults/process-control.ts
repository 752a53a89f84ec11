/**
 * Starts, kills, freezes, thaws and wipes member and client processes, and controls election
 * timers. Each function assumes that its command has been validated.
 */

import type { Halt, MemberConfig, RemoteCluster } from '#etcd/server/contract/step.ts';
import type { CrashPoint } from '#etcd/server/contract/crash-points.ts';
import type { EventId } from '#base/brand.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { diskAfterPowerLoss, flushPendingExit } from '#sim/faults/disk-control.ts';
import { releaseClient, releaseMember } from '#sim/clients/delivery.ts';
import {
  databaseIn,
  memberTime,
  HEALTHY_DISK,
  isStartingUp,
  wallOffset,
  type SimMember,
} from '#sim/state/sim-member.ts';
import type { DiskOnExit } from '#sim/state/member-host.ts';
import { peerTlsError } from '#sim/network/peer-tls.ts';
import { breakPeerHttp, loseInbound, reportLoss, sendBreak } from '#sim/network/sending.ts';
import { nowOf, routeTo, type SimState } from '#sim/state/sim-state.ts';
import { closeConnections, updateConnections } from '#sim/network/peer-connections.ts';

/**
 * Starts a member's process on its disk in the current step.
 * @param config configuration for this start only
 */
export function startMember(
  core: SimState,
  slot: SimMember,
  cause: EventId,
  config: MemberConfig = slot.config,
): void {
  flushPendingExit(slot);
  closeConnections(core, slot);
  slot.life = 'up';
  updateConnections(core);
  slot.crash = undefined;
  slot.ended = undefined;
  slot.incarnation++;
  slot.startedAs = ++core.starts;
  core.routes.clear();
  const event = core.events.emit('member-started', nowOf(core), cause, {
    member: slot.actor,
    incarnation: slot.incarnation,
  });
  const { versionAt: _versionAt, ...stored } = databaseIn(slot);
  slot.info = {
    actor: slot.actor,
    nextEvent: slot.nextEvent,
    incarnation: slot.incarnation,
    now: memberTime(slot, core.now),
    ...wallOffset(slot),
    cause: event,
    remote: remoteOf(core, slot, config),
    ...stored,
  };
  slot.ops.push({ type: 'start', config, info: slot.info });
}

/**
 * Returns the cluster information from the first reachable peer. Like etcd, tries peers in URL
 * order.
 */
function remoteOf(
  core: SimState,
  slot: SimMember,
  { initialCluster, name }: MemberConfig,
): RemoteCluster | undefined {
  const urls = initialCluster
    .flatMap((member) => (member.name === name ? [] : member.peerUrls))
    .toSorted();
  let lastKnown: RemoteCluster | undefined;
  for (const url of urls) {
    const peer = core.slots[routeTo(core, url) - 1];
    if (peer === undefined || peer === slot || peer.life !== 'up' || peer.cluster === undefined)
      continue;
    if (
      core.links.isBlocked(core.links.get(slot.actor, peer.actor)) ||
      core.links.isBlocked(core.links.get(peer.actor, slot.actor))
    )
      continue;
    if (peerTlsError(core, slot, peer) !== undefined) continue;
    // A preset cluster lists its members from the start, which does not prove that they have run.
    if (peer.config.presetCluster !== undefined && peer.status?.lastIndex === 0) continue;
    if (peer.cluster.members.length === 0) continue;
    if (!isStartingUp(peer)) return peer.cluster;
    // It may have missed membership changes, so it is the last resort.
    lastKnown ??= peer.cluster;
  }
  return lastKnown;
}

/** Kills a member's process and breaks its connections. */
export function killMember(
  core: SimState,
  slot: SimMember,
  powerLoss: boolean,
  cause: EventId,
): void {
  const disk: DiskOnExit = powerLoss ? diskAfterPowerLoss(slot) : { type: 'keep' };
  const event = core.events.emit('member-killed', nowOf(core), cause, {
    member: slot.actor,
    powerLoss,
  });
  slot.ops.push({ type: 'kill', disk });
  slot.disruption = powerLoss ? 'power-loss' : undefined;
  endMember(core, slot, 'dead', event);
}

/** Sends SIGTERM to a member's process. */
export function terminateMember(slot: SimMember, cause: EventId): void {
  slot.terminatedAs = slot.startedAs;
  slot.inbox.push({ type: 'terminate', cause });
}

/** Arms a crash point, so that the member dies the next time it gets there. */
export function armMember(
  core: SimState,
  slot: SimMember,
  point: CrashPoint,
  powerLoss: boolean,
  cause: EventId,
): void {
  const event = core.events.emit('crash-point-armed', nowOf(core), cause, {
    member: slot.actor,
    point,
    powerLoss,
  });
  slot.armed = { point, powerLoss };
  slot.inbox.push({ type: 'arm', point, cause: event });
}

/** Disarms a member's crash point. */
export function disarmMember(core: SimState, slot: SimMember, cause: EventId): void {
  if (slot.armed === undefined) return;
  const event = core.events.emit('crash-point-armed', nowOf(core), cause, {
    member: slot.actor,
    point: '',
    powerLoss: false,
  });
  slot.armed = undefined;
  slot.inbox.push({ type: 'arm', point: '', cause: event });
}

/** Replaces a member's disk with an empty, healthy one, killing its process first if necessary. */
export function wipeMember(core: SimState, slot: SimMember, cause: EventId): void {
  const event = core.events.emit('member-wiped', nowOf(core), cause, { member: slot.actor });
  slot.ops.push({ type: 'kill', disk: { type: 'wipe' } });
  slot.fate = undefined;
  if (slot.life === 'up' || slot.life === 'frozen') endMember(core, slot, 'dead', event);
  slot.life = 'dead';
  slot.disk = HEALTHY_DISK;
  slot.disruption = 'wiped';
  slot.begun = [];
  slot.databases = {};
  slot.cluster = undefined;
}

/** Handles a member that exited on its own, because of a failure, its removal or a crash point. */
export function haltMember(core: SimState, slot: SimMember, halt: Halt): void {
  const { type, message: reason, event: from } = halt;
  const at = nowOf(core);
  const { armed } = slot;
  if (type === 'terminated') {
    // A graceful shutdown is not a failure, so treat it as a kill.
    slot.disruption = undefined;
    slot.fate = { type: 'keep' };
    endMember(
      core,
      slot,
      'dead',
      core.events.emit('member-killed', at, from, { member: slot.actor, powerLoss: false }),
    );
    return;
  }
  slot.crash = reason;
  slot.ended = type;
  // A process that refuses to start leaves its disk as it was.
  if (type !== 'start')
    slot.disruption = type === 'crash-point' && armed?.powerLoss === true ? 'power-loss' : 'crash';
  slot.fate = { type: 'keep' };
  if (type === 'removed') {
    endMember(
      core,
      slot,
      'dead',
      core.events.emit('member-stopped', at, from, { member: slot.actor, reason }),
    );
  } else if (type === 'crash-point' && armed !== undefined) {
    const event = core.events.emit('crash-point-reached', at, from, {
      member: slot.actor,
      ...armed,
    });
    if (armed.powerLoss) slot.fate = diskAfterPowerLoss(slot);
    endMember(core, slot, 'dead', event);
  } else
    endMember(
      core,
      slot,
      'crashed',
      core.events.emit('member-crashed', at, from, { member: slot.actor, reason }),
    );
}

function endMember(
  core: SimState,
  slot: SimMember,
  life: 'dead' | 'crashed',
  cause: EventId,
): void {
  slot.life = life;
  slot.wakeAt = undefined;
  slot.busy = undefined;
  slot.armed = undefined;
  slot.inbox = [];
  const backlog = slot.backlog;
  slot.backlog = [];
  loseInbound(core, slot.actor);
  breakPeerHttp(core, slot, cause);
  for (const client of core.clients.values()) {
    for (const call of client.calls.values()) {
      if (
        call.member === slot.actor &&
        call.state === 'open' &&
        call.incarnation === slot.incarnation
      )
        sendBreak(core, slot.actor, client.actor, call.call, 'broken', cause);
    }
  }
  for (const item of backlog) {
    if (item.type === 'peer') reportLoss(core, item.flight, 'dead');
    // A call queued in the frozen process's socket was already connected, so it breaks.
    if (item.type === 'call' && (item.item.type === 'call' || item.item.type === 'http'))
      sendBreak(core, slot.actor, item.item.id.client, item.item.id.call, 'broken', cause);
  }
}

/** Suspends a member's process, like SIGSTOP. Its clock keeps running and its input is queued. */
export function freezeMember(core: SimState, slot: SimMember, cause: EventId): void {
  core.events.emit('member-frozen', nowOf(core), cause, { member: slot.actor });
  slot.life = 'frozen';
  updateConnections(core);
}

export function thawMember(core: SimState, slot: SimMember, cause: EventId): void {
  core.events.emit('member-thawed', nowOf(core), cause, { member: slot.actor });
  slot.life = 'up';
  updateConnections(core);
  releaseMember(core, slot);
}

export function freezeClient(core: SimState, client: ClientActor, cause: EventId): void {
  core.events.emit('member-frozen', nowOf(core), cause, { member: client.actor });
  client.frozen = true;
}

export function thawClient(core: SimState, client: ClientActor, cause: EventId): void {
  core.events.emit('member-thawed', nowOf(core), cause, { member: client.actor });
  client.frozen = false;
  releaseClient(core, client);
}

/**
 * Fires a member's election timer in the current step. With `stepDown`, a leader acts as if it had
 * lost contact with its followers.
 */
export function forceTimeout(
  core: SimState,
  slot: SimMember,
  stepDown: boolean,
  cause: EventId,
): void {
  const event = core.events.emit('timeout-forced', nowOf(core), cause, { member: slot.actor });
  slot.inbox.push({ type: 'election-timeout', cause: event, ...(stepDown ? { stepDown } : {}) });
}

/**
 * Resets election timers, either to fire together or to spread across the timeout range in member
 * order.
 */
export function setTimers(
  core: SimState,
  slots: readonly SimMember[],
  mode: 'align' | 'spread',
  cause: EventId,
): void {
  for (const [i, slot] of slots.entries()) {
    const { electionMicros, heartbeatMicros } = slot.config;
    const least = Math.round(electionMicros / heartbeatMicros);
    const ticks =
      mode === 'align' || slots.length < 2
        ? least
        : least + Math.floor((i * (least - 1)) / (slots.length - 1));
    const event = core.events.emit('timer-set', nowOf(core), cause, { member: slot.actor, ticks });
    slot.inbox.push({ type: 'election-timer', ticks, cause: event });
  }
}
