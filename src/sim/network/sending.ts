/**
 * Schedules the arrival or loss of everything that actors send. Raft messages on a cut or lossy
 * link are dropped, as in etcd's peer transport. Client calls, and the calls that members forward
 * over HTTP, are TCP streams: a cut link holds their segments until it heals, and loss delays them.
 */

import { isDown, isRunning } from '#base/process-status.ts';
import type { OutMessage, Reply } from '#etcd/server/contract/step.ts';
import { millis, type EventId, type NodeId } from '#base/brand.ts';
import type { ConnectionFailure } from '#base/tls/handshake.ts';
import { peerTlsWarnings, peerTlsError } from '#sim/network/peer-tls.ts';
import type { SimEvent, CallItem, InFlightMessage, Loss } from '#sim/state/event-queue.ts';
import {
  HELD_SEGMENTS_MAX,
  sampleLatency,
  isClient,
  sendMicros,
  toGrid,
  type Link,
} from '#sim/state/links.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { nowOf, routeTo, simMemberOf, type SimState } from '#sim/state/sim-state.ts';
import { updateConnections } from '#sim/network/peer-connections.ts';

const CUT_AT = 0.5;
/** Retransmission delay for a lost TCP segment (Linux's minimum RTO). */
const RETRANSMIT_MICROS = millis(200);
/** Timeout for a snapshot sent to an unreachable peer. */
const SNAPSHOT_TIMEOUT_MICROS = millis(5000);

/** Samples a link's one-way latency. */
function latencyOf(core: SimState, link: Link): number {
  const range =
    link.latency ??
    (isClient(link.from) || isClient(link.to)
      ? core.options.clientLatency
      : core.options.peerLatency);
  return Math.max(1, sampleLatency(range, link.random));
}

/**
 * Returns the arrival time of something sent now: at least 1 µs later and aligned to the time grid,
 * unless the run has none.
 */
const arrivalAfter = (core: SimState, micros: number): number =>
  core.options.timeGrid === false ? core.now + micros : toGrid(core.now + micros);

/** Reports whether a kind of peer message is a forwarded call or its response. */
export const isPeerHttp = (kind: string): boolean =>
  kind.startsWith('Lease') || kind.startsWith('Promote');

/** Sends a message from a member to a peer. */
export function sendPeerMessage(core: SimState, from: SimMember, out: OutMessage): void {
  const to = core.slotById.get(out.to) ?? listenerFor(core, from, out.to);
  if (to === undefined) {
    core.events.emit('message-lost', nowOf(core), out.event, {
      from: from.actor,
      to: 0,
      sent: out.event,
      reason: 'dead',
    });
    return;
  }
  const link = core.links.get(from.actor, to.actor);
  if (isPeerHttp(out.kind) && peerTlsError(core, from, to) === undefined) {
    const { kind, message, event } = out;
    sendSegment(core, link, kind, message.length, event, (flight) => ({
      type: 'peer',
      flight,
      message,
    }));
    return;
  }
  const first = schedulePeer(core, link, to, out);
  // Raft tolerates duplicates, but etcd relies on its streams for forwarded proposals. A duplicate
  // would be applied twice.
  const mayDouble = link.duplicate > 0 && out.kind !== 'MsgProp';
  if (mayDouble && link.random.nextFloat() < link.duplicate && first === undefined) {
    core.events.emit('message-duplicated', nowOf(core), out.event, {
      from: from.actor,
      to: to.actor,
      sent: out.event,
    });
    schedulePeer(core, link, to, out);
  }
}

/**
 * Returns the member listening at a peer's known address, which may be a different member from
 * another cluster.
 */
function listenerFor(core: SimState, from: SimMember, id: NodeId): SimMember | undefined {
  const hex = id.toString(16);
  const [url] = from.cluster?.members.find((member) => member.id === hex)?.peerUrls ?? [];
  const slot = url === undefined ? undefined : core.slots[routeTo(core, url) - 1];
  return slot !== from && slot !== undefined && isRunning(slot) ? slot : undefined;
}

function schedulePeer(
  core: SimState,
  link: Link,
  to: SimMember,
  out: OutMessage,
): Loss | undefined {
  const snapshot = out.kind === 'MsgSnap';
  let arrivesAt = arrivalAfter(
    core,
    latencyOf(core, link) + sendMicros(link, core.now, out.message.length, snapshot),
  );
  if (link.reorder > 0 && link.random.nextFloat() < link.reorder) {
    // Bypasses the stream's ordering, so later messages can overtake it.
    arrivesAt = toGrid(arrivesAt + 2 * latencyOf(core, link));
  } else if (snapshot) {
    arrivesAt = link.lastSnapshotArrival = Math.max(arrivesAt, link.lastSnapshotArrival);
  } else {
    arrivesAt = link.lastArrival = Math.max(arrivesAt, link.lastArrival);
  }
  const lost = lossOf(core, link, to);
  const flight: InFlightMessage = {
    from: link.from,
    to: link.to,
    kind: out.kind,
    sent: out.event,
    sentAt: core.now,
    arrivesAt,
    lost,
  };
  core.agenda.add(lost === undefined ? arrivesAt : lossTime(flight, lost), {
    type: 'peer',
    flight,
    message: out.message,
  });
  return lost;
}

function lossOf(core: SimState, link: Link, to: SimMember): Loss | undefined {
  if (link.loss > 0 && link.random.nextFloat() < link.loss)
    return { at: 0.3 + 0.4 * link.random.nextFloat(), reason: 'loss' };
  if (core.links.isBlocked(link)) return { at: CUT_AT, reason: 'cut' };
  if (isDown(to)) return { at: 1, reason: 'dead' };
  return peerTlsError(core, simMemberOf(core, link.from), to) === undefined
    ? undefined
    : { at: 1, reason: 'tls' };
}

const lossTime = (flight: InFlightMessage, lost: Loss): number =>
  Math.max(flight.sentAt, Math.round(flight.sentAt + (flight.arrivesAt - flight.sentAt) * lost.at));

/** Traces a lost message and notifies its sender where applicable. */
export function reportLoss(core: SimState, flight: InFlightMessage, reason: Loss['reason']): void {
  const cause = core.events.emit('message-lost', nowOf(core), flight.sent, {
    from: flight.from,
    to: flight.to,
    sent: flight.sent,
    reason,
  });
  if (isClient(flight.from) || isClient(flight.to)) return;
  const peer = simMemberOf(core, flight.to).status?.id;
  if (peer === undefined) return;
  if (reason === 'tls') logTlsMismatch(core, flight, cause);
  const refused = reason === 'dead' || reason === 'dropped' || reason === 'tls';
  const back = arrivalAfter(core, latencyOf(core, core.links.get(flight.to, flight.from)));
  if (flight.kind === 'MsgSnap')
    core.agenda.add(refused ? back : toGrid(core.now + SNAPSHOT_TIMEOUT_MICROS), {
      type: 'snapshot-sent',
      member: flight.from,
      peer,
      ok: false,
      cause,
    });
  else if (refused)
    core.agenda.add(back, { type: 'unreachable', member: flight.from, peer, cause });
}

/** Logs a certificate mismatch on both members. */
function logTlsMismatch(core: SimState, flight: InFlightMessage, cause: EventId): void {
  const { from, to } = peerTlsWarnings(core, flight);
  const [sender, receiver] = [simMemberOf(core, flight.from), simMemberOf(core, flight.to)];
  if (from !== undefined && sender.life === 'up')
    sender.inbox.push({ type: 'complaint', ...from, cause });
  if (to !== undefined && receiver.life === 'up')
    receiver.inbox.push({ type: 'complaint', ...to, cause });
}

/** Notifies a snapshot's sender of its delivery, one latency later. */
export function confirmSnapshot(core: SimState, flight: InFlightMessage, cause: EventId): void {
  const peer = simMemberOf(core, flight.to).status?.id;
  if (peer === undefined) return;
  const back = arrivalAfter(core, latencyOf(core, core.links.get(flight.to, flight.from)));
  core.agenda.add(back, { type: 'snapshot-sent', member: flight.from, peer, ok: true, cause });
}

const KIND_OF_ITEM = {
  call: 'open',
  http: 'open',
  'call-message': 'message',
  'call-read': 'window',
  'call-half-close': 'half-close',
  'call-cancel': 'cancel',
} as const;
const KIND_OF_REPLY = {
  message: 'reply',
  end: 'end',
  'http-head': 'reply',
  'http-body': 'reply',
} as const;

/** Sends a call segment from a client. */
export function sendCallItem(
  core: SimState,
  client: number,
  member: number,
  item: CallItem,
  sent: EventId,
): void {
  sendSegment(
    core,
    core.links.get(client, member),
    KIND_OF_ITEM[item.type],
    bytesOf(item),
    sent,
    (flight) => ({
      type: 'call',
      flight,
      item,
    }),
  );
}

/** Sends a response segment from a member. */
export function sendReply(core: SimState, from: SimMember, reply: Reply): void {
  if (!core.clients.has(reply.id.client)) return;
  sendSegment(
    core,
    core.links.get(from.actor, reply.id.client),
    KIND_OF_REPLY[reply.type],
    bytesOf(reply),
    reply.event,
    (flight) => ({
      type: 'reply',
      flight,
      reply,
    }),
  );
}

/** Returns the payload size of a call or response segment. */
const bytesOf = (item: CallItem | Reply): number => ('body' in item ? item.body.length : 0);

function sendSegment(
  core: SimState,
  link: Link,
  kind: string,
  bytes: number,
  sent: EventId,
  item: (flight: InFlightMessage) => SimEvent,
): void {
  let latency = latencyOf(core, link) + sendMicros(link, core.now, bytes, false);
  if (link.loss > 0 && link.random.nextFloat() < link.loss) latency += RETRANSMIT_MICROS;
  const arrivesAt = Math.max(arrivalAfter(core, latency), link.lastArrival);
  // A forwarded call has its own connection, so it does not hold up Raft's stream.
  if (!isPeerHttp(kind)) link.lastArrival = arrivesAt;
  const flight: InFlightMessage = {
    from: link.from,
    to: link.to,
    kind,
    sent,
    sentAt: core.now,
    arrivesAt,
    lost: undefined,
  };
  if (core.links.isBlocked(link)) hold(core, link, item(flight), flight);
  else core.agenda.add(arrivesAt, item(flight));
}

/**
 * Buffers a segment until its link heals. A full buffer first drops segments of finished calls,
 * then rejects new requests. Responses are always kept, because a gap would corrupt a stream. They
 * are bounded by the open calls and stream windows.
 * @returns whether the segment was kept
 */
function keep(core: SimState, link: Link, item: SimEvent): boolean {
  if (link.held.length >= HELD_SEGMENTS_MAX && link.held.length % HELD_SEGMENTS_MAX === 0)
    link.held = link.held.filter((held) => !isOver(core, held));
  const isRequest =
    item.type === 'call' && item.item.type !== 'call-read' && item.item.type !== 'call-cancel';
  if (isRequest && link.held.length >= HELD_SEGMENTS_MAX) return false;
  link.held.push(item);
  return true;
}

/** Returns whether an event is a response to a call that its client has abandoned. */
const isOver = (core: SimState, item: SimEvent): boolean =>
  item.type === 'reply' &&
  core.clients.get(item.reply.id.client)?.calls.has(item.reply.id.call) !== true;

/** Buffers a segment until the link heals, and shows it as lost in the meantime. */
function hold(core: SimState, link: Link, item: SimEvent, flight: InFlightMessage): void {
  const fits = keep(core, link, item);
  const lost: Loss = { at: CUT_AT, reason: fits ? 'cut' : 'dropped' };
  core.agenda.add(Math.max(core.now, lossTime(flight, lost)), {
    type: 'swallowed',
    flight: { ...flight, lost },
  });
}

/**
 * Notifies a client that a call's connection is gone. The notice arrives one latency later, after
 * segments already in flight.
 */
export function sendBreak(
  core: SimState,
  member: number,
  client: number,
  call: number,
  reason: 'refused' | 'broken',
  cause: EventId,
  why?: ConnectionFailure,
): void {
  const link = core.links.get(member, client);
  const item: SimEvent = {
    type: 'call-failed',
    client,
    call,
    reason,
    cause,
    ...(why === undefined ? {} : { why }),
  };
  if (core.links.isBlocked(link)) {
    keep(core, link, item);
    return;
  }
  link.lastArrival = Math.max(arrivalAfter(core, latencyOf(core, link)), link.lastArrival);
  core.agenda.add(link.lastArrival, item);
}

/** Notifies the members with an HTTP connection to a process that it has exited. */
export function breakPeerHttp(core: SimState, slot: SimMember, cause: EventId): void {
  const peer = slot.status?.id;
  if (peer === undefined) return;
  for (const member of slot.httpPeers ?? []) {
    const link = core.links.get(slot.actor, member);
    const item: SimEvent = { type: 'unreachable', member, peer, cause };
    const arrivesAt = Math.max(arrivalAfter(core, latencyOf(core, link)), link.lastArrival);
    if (core.links.isBlocked(link)) keep(core, link, item);
    else core.agenda.add(arrivesAt, item);
  }
  slot.httpPeers = [];
}

/**
 * Applies link changes. Messages on a blocked link are lost unless they are past the midpoint, and
 * segments buffered on a healed link are resent.
 */
export function settleLinks(core: SimState): void {
  updateConnections(core);
  core.agenda.rewrite((entry) => {
    const { item } = entry;
    if (item.type !== 'peer' && item.type !== 'call' && item.type !== 'reply') return entry;
    const { flight } = item;
    const link = core.links.get(flight.from, flight.to);
    const middle = lossTime(flight, { at: CUT_AT, reason: 'cut' });
    if (flight.lost !== undefined || !core.links.isBlocked(link) || core.now > middle) return entry;
    if (item.type !== 'peer' || isPeerHttp(flight.kind)) {
      keep(core, link, item);
      return {
        at: middle,
        item: { type: 'swallowed', flight: { ...flight, lost: { at: CUT_AT, reason: 'cut' } } },
      };
    }
    return {
      at: middle,
      item: { ...item, flight: { ...flight, lost: { at: CUT_AT, reason: 'cut' } } },
    };
  });
  for (const link of core.links.all()) {
    if (link.held.length === 0 || core.links.isBlocked(link)) continue;
    const held = link.held;
    link.held = [];
    for (const item of held) resume(core, link, item);
  }
}

function resume(core: SimState, link: Link, item: SimEvent): void {
  const arrivesAt = (link.lastArrival = Math.max(
    arrivalAfter(core, latencyOf(core, link)),
    link.lastArrival,
  ));
  if (item.type === 'call' || item.type === 'reply' || item.type === 'peer')
    core.agenda.add(arrivesAt, {
      ...item,
      flight: { ...item.flight, sentAt: core.now, arrivesAt },
    });
  else core.agenda.add(arrivesAt, item);
}

/** Marks peer messages in flight to a stopped member as lost. */
export function loseInbound(core: SimState, member: number): void {
  core.agenda.rewrite((entry) => {
    const { item } = entry;
    if (item.type !== 'peer' || item.flight.to !== member || item.flight.lost !== undefined)
      return entry;
    return {
      at: entry.at,
      item: { ...item, flight: { ...item.flight, lost: { at: 1, reason: 'dead' } } },
    };
  });
}
