/**
 * Delivers due events. Each becomes a member's inbox item, a client program's event or a lost
 * message.
 */

import { CERTIFICATE_MARK, certificateToken, type InboxItem } from '#etcd/server/contract/step.ts';
import type { CallEvent } from '#terminal/program.ts';
import { methodByPath } from '#etcd/api/rpc.ts';
import { unreachable } from '#base/assert.ts';
import type { EventId } from '#base/brand.ts';
import { extended } from '#base/serializable.ts';
import type { Reply } from '#etcd/server/contract/step.ts';
import type { SimEvent, CallItem, InFlightMessage } from '#sim/state/event-queue.ts';
import { WINDOW_UPDATE_BYTES, type ClientCall, type ClientActor } from '#sim/state/client.ts';
import { startChild } from '#sim/clients/child-process.ts';
import { hasPingFailed } from '#sim/clients/connections.ts';
import { releaseHeldProcesses, stepProcess } from '#sim/clients/process.ts';
import { retryCall, scheduleCallRetry } from '#sim/network/retry-policy.ts';
import { FROZEN_INBOX_MAX, type SimMember } from '#sim/state/sim-member.ts';
import { urlAt } from '#sim/state/endpoint.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { handshakeWithClient } from '#sim/network/secure.ts';
import { probePeers } from '#sim/network/probes.ts';
import {
  confirmSnapshot,
  isPeerHttp,
  reportLoss,
  sendBreak,
  sendCallItem,
} from '#sim/network/sending.ts';
import { clientOf, nowOf, simMemberOf, type SimState } from '#sim/state/sim-state.ts';
import { reportConnections } from '#sim/network/peer-connections.ts';

/** gRPC codes that leave it unknown whether the request took effect. */
const DEADLINE_EXCEEDED = 4;
const UNAVAILABLE = 14;

/** Returns an event's target member, or 0 if it is for a client. */
function memberOf(item: SimEvent): number {
  switch (item.type) {
    case 'peer':
    case 'call':
      return item.flight.to;
    case 'saved':
    case 'unreachable':
    case 'snapshot-sent':
      return item.member;
    default:
      return 0;
  }
}

/** Delivers an event at the current time. */
export function deliver(core: SimState, item: SimEvent): void {
  releaseHeldProcesses(core);
  if (item.type === 'swallowed') {
    reportLoss(core, item.flight, item.flight.lost?.reason ?? 'cut');
    return;
  }
  if (item.type === 'peer' && item.flight.lost !== undefined) {
    reportLoss(core, item.flight, item.flight.lost.reason);
    return;
  }
  const member = memberOf(item);
  if (member !== 0) deliverToMember(core, simMemberOf(core, member), item);
  else deliverToClient(core, item);
}

/**
 * Returns whether an event is kept even when the backlog is full. These events are few, and losing
 * one would be permanent.
 */
const isNeverDropped = (item: SimEvent): boolean =>
  item.type === 'saved' ||
  (item.type === 'call' && (item.item.type === 'call-read' || item.item.type === 'call-cancel'));

function deliverToMember(core: SimState, slot: SimMember, item: SimEvent): void {
  switch (slot.life) {
    case 'up':
      accept(core, slot, item);
      return;
    case 'frozen':
      if (slot.backlog.length < FROZEN_INBOX_MAX || isNeverDropped(item)) slot.backlog.push(item);
      else if (item.type === 'peer' || item.type === 'call')
        reportLoss(core, item.flight, 'dropped');
      return;
    case 'dead':
    case 'crashed':
      if (item.type === 'peer') reportLoss(core, item.flight, 'dead');
      else if (item.type === 'call') refuse(core, item.item, item.flight);
  }
}

/**
 * Refuses a new call to a stopped member. Later segments are ignored, because their call is already
 * broken.
 */
function refuse(core: SimState, item: CallItem, flight: InFlightMessage): void {
  if (item.type !== 'call' && item.type !== 'http') return;
  const cause = core.events.emit('message-lost', nowOf(core), flight.sent, {
    from: flight.from,
    to: flight.to,
    sent: flight.sent,
    reason: 'dead',
  });
  sendBreak(core, flight.to, item.id.client, item.id.call, 'refused', cause);
}

function accept(core: SimState, slot: SimMember, item: SimEvent): void {
  switch (item.type) {
    case 'peer': {
      const { flight, message, decision } = item;
      const cause = core.events.emit('message-delivered', nowOf(core), flight.sent, {
        from: flight.from,
        to: flight.to,
        sent: flight.sent,
      });
      slot.inbox.push(
        decision === undefined
          ? { type: 'peer', message, cause }
          : { type: 'peer', message, cause, decision },
      );
      if (isPeerHttp(flight.kind) && slot.httpPeers?.includes(flight.from) !== true)
        slot.httpPeers = [...(slot.httpPeers ?? []), flight.from];
      if (flight.kind === 'MsgSnap') confirmSnapshot(core, flight, cause);
      probePeers(core, slot, cause);
      return;
    }
    case 'call':
      reportConnections(core, slot, item.item, item.flight.sent);
      acceptCall(core, slot, item.item, item.flight);
      return;
    case 'unreachable':
      slot.inbox.push({ type: 'unreachable', peer: item.peer, cause: item.cause });
      return;
    case 'snapshot-sent':
      slot.inbox.push({ type: 'snapshot-sent', peer: item.peer, ok: item.ok, cause: item.cause });
      return;
    case 'saved': {
      // The process that was waiting for this write has exited.
      if (item.incarnation !== slot.incarnation) return;
      const cause = core.events.emit('disk-completed', nowOf(core), item.cause, {
        member: slot.actor,
        op: item.op,
      });
      slot.inbox.push({ type: 'saved', op: item.op, cause });
      return;
    }
    case 'reply':
    case 'swallowed':
    case 'call-failed':
    case 'call-ping':
    case 'call-retry':
    case 'timer':
    case 'spawn':
      throw new TypeError(`a member gets no ${item.type}`);
    default:
      unreachable(item, 'agenda item');
  }
}

/** The error that a gRPC client reports for a port that responds with HTTP/1. */
const NO_GRPC = { message: 'error reading server preface: http2: frame too large', code: 1 };

function speaksGrpc({ config }: SimMember, endpoint: string): boolean {
  const { peerPortHasGrpc } = versionRules(config);
  if (peerPortHasGrpc && config.settings?.metricsUrls === undefined) return true;
  const kind = urlAt(config, endpoint)?.kind;
  return kind === 'peer' ? peerPortHasGrpc : kind !== 'metrics';
}

function acceptCall(
  core: SimState,
  slot: SimMember,
  item: CallItem,
  flight: InFlightMessage,
): void {
  const { client, call: number } = item.id;
  const call = core.clients.get(client)?.calls.get(number);
  if (item.type === 'call' || item.type === 'http') {
    if (call === undefined) return; // Canceled before it arrived.
    if (item.type === 'call' && !speaksGrpc(slot, call.endpoint)) {
      const { from, to, sent } = flight;
      const lost = core.events.emit('message-lost', nowOf(core), sent, {
        from,
        to,
        sent,
        reason: 'dropped',
      });
      sendBreak(core, to, client, number, 'refused', lost, NO_GRPC);
      return;
    }
    if (call.connection !== undefined) {
      acceptAfterHandshake(core, slot, { item, flight, call });
      return;
    }
    call.state = 'open';
    call.incarnation = slot.incarnation;
  } else if (item.type !== 'call-cancel' && call?.incarnation !== slot.incarnation) return;
  const cause = core.events.emit('call-delivered', nowOf(core), flight.sent, {
    client,
    member: slot.actor,
    call: number,
    what: flight.kind,
  });
  slot.inbox.push(withCause(item, cause));
}

/**
 * Handles the first segment of a program's call. The handshake must succeed before the member sees
 * the request.
 */
function acceptAfterHandshake(
  core: SimState,
  slot: SimMember,
  {
    item,
    flight,
    call,
  }: { readonly item: CallItem; readonly flight: InFlightMessage; readonly call: ClientCall },
): void {
  const { client } = item.id;
  const { endpoint, connection } = call;
  const greeting = handshakeWithClient(core, slot, {
    clock: clientOf(core, client).clock,
    endpoint,
    connection,
    call: call.call,
  });
  const ends = { from: flight.from, to: flight.to, sent: flight.sent };
  if (greeting.type === 'refused') {
    const cause = core.events.emit('message-lost', nowOf(core), flight.sent, {
      ...ends,
      reason: 'tls',
    });
    if (greeting.complaint !== undefined)
      slot.inbox.push({ type: 'complaint', ...greeting.complaint, cause });
    sendBreak(core, flight.to, client, call.call, 'refused', cause, greeting.why);
    return;
  }
  call.state = 'open';
  call.incarnation = slot.incarnation;
  const fields = { client, member: slot.actor, call: call.call, what: flight.kind };
  const cause = core.events.emit('call-delivered', nowOf(core), flight.sent, fields);
  slot.inbox.push(withCause(withClientIdentity(item, greeting.client), cause));
}

/** Attaches the client certificate's identity to a request, unless it has a token. */
function withClientIdentity(item: CallItem, client: string): CallItem {
  if (client === '') return item;
  if (item.type === 'http')
    return { ...item, headers: [...item.headers, [CERTIFICATE_MARK, client]] };
  return item.type === 'call' && item.token === ''
    ? { ...item, token: certificateToken(client) }
    : item;
}

function withCause(item: CallItem, cause: EventId): InboxItem {
  if (item.type !== 'call' || item.requireLeader !== undefined) return extended(item, { cause });
  // The most frequent item is spelled out, which is several times faster than a generic copy.
  const { type, id, method, body, token, apiVersion } = item;
  return apiVersion === undefined
    ? { type, id, method, body, token, cause }
    : { type, id, method, body, token, apiVersion, cause };
}

function deliverToClient(core: SimState, item: SimEvent): void {
  const client = clientFor(core, item);
  if (client === undefined) return;
  if (client.frozen) {
    client.backlog.push(item);
    return;
  }
  if (item.type === 'timer') {
    const process = client.processes.get(item.process);
    if (process?.timers.get(item.timer) !== item.generation) return; // Canceled or replaced.
    process.timers.delete(item.timer);
    core.listener.woken?.(process.name);
    stepProcess(core, client, process.name, { type: 'timer', timer: item.timer }, item.cause);
  } else if (item.type === 'spawn') startChild(core, client, item);
  else if (item.type === 'call-failed') failCall(core, client, item);
  else if (item.type === 'call-ping') pingCall(core, client, item);
  else if (item.type === 'call-retry') retryCall(core, client, item);
  else if (item.type === 'reply') acceptReply(core, client, item.reply, item.flight);
}

function clientFor(core: SimState, item: SimEvent): ClientActor | undefined {
  if (
    item.type === 'timer' ||
    item.type === 'spawn' ||
    item.type === 'call-failed' ||
    item.type === 'call-ping' ||
    item.type === 'call-retry'
  )
    return clientOf(core, item.client);
  return item.type === 'reply' ? core.clients.get(item.flight.to) : undefined;
}

function pingCall(
  core: SimState,
  client: ClientActor,
  item: Extract<SimEvent, { readonly type: 'call-ping' }>,
): void {
  const call = client.calls.get(item.call);
  if (call === undefined || !hasPingFailed(core, client, call, item)) return;
  const id = { client: client.actor, call: call.call };
  // The member finds the connection closed once it responds again.
  sendCallItem(core, client.actor, call.member, { type: 'call-cancel', id }, item.cause);
  failCall(core, client, { type: 'call-failed', ...id, reason: 'broken', cause: item.cause });
}

function failCall(
  core: SimState,
  client: ClientActor,
  item: Extract<SimEvent, { readonly type: 'call-failed' }>,
): void {
  const call = client.calls.get(item.call);
  if (call === undefined) return;
  const cause = core.events.emit('call-failed', nowOf(core), item.cause, {
    client: client.actor,
    endpoint: call.endpoint,
    call: call.call,
    reason: item.reason,
  });
  if (
    (item.reason === 'broken' || call.repeats > 0) &&
    scheduleCallRetry(core, client, call, cause)
  )
    return;
  closeCall(client, call);
  core.listener.call?.(client, call.call, { type: item.reason }, nowOf(core));
  if (item.reason === 'broken') markOutcomeUnknown(client, call);
  stepProcess(
    core,
    client,
    call.process,
    { type: 'call', call: call.programCall, event: failureOf(item) },
    cause,
  );
}

const failureOf = ({
  reason,
  why,
}: Extract<SimEvent, { readonly type: 'call-failed' }>): CallEvent =>
  reason === 'refused' && why !== undefined ? { type: reason, why } : { type: reason };

function acceptReply(
  core: SimState,
  client: ClientActor,
  reply: Reply,
  flight: InFlightMessage,
): void {
  const call = client.calls.get(reply.id.call);
  if (call === undefined) return; // The client abandoned the call.
  if (call.keepalive !== undefined) call.keepalive.heardAt = core.now;
  const cause = core.events.emit('call-delivered', nowOf(core), flight.sent, {
    client: client.actor,
    member: flight.from,
    call: call.call,
    what: flight.kind,
  });
  const last = reply.type === 'end' || (reply.type === 'http-body' && reply.last);
  if (last) {
    const end = reply.type === 'end' ? reply : { code: 0, message: '' };
    const isUnknown = end.code === DEADLINE_EXCEEDED || end.code === UNAVAILABLE;
    if (isUnknown && scheduleCallRetry(core, client, call, cause)) return;
    closeCall(client, call);
    if (isUnknown) markOutcomeUnknown(client, call);
    client.events.emit('call-ended', nowOf(core), cause, {
      process: call.process,
      call: call.call,
      code: end.code,
      message: end.message,
    });
  }
  const event = callEventOf(reply);
  if (!last) takeBytes(core, client, call, reply, cause);
  core.listener.call?.(client, call.call, event, nowOf(core));
  stepProcess(core, client, call.process, { type: 'call', call: call.programCall, event }, cause);
}

/**
 * Flow control: reports to the member how much of a stream the client has read, so that it can send
 * more.
 */
function takeBytes(
  core: SimState,
  client: ClientActor,
  call: ClientCall,
  reply: Reply,
  cause: EventId,
): void {
  if (call.paced === true) return;
  if (reply.type !== 'http-body' && (reply.type !== 'message' || !isStream(call))) return;
  call.taken += reply.body.length;
  if (call.taken < WINDOW_UPDATE_BYTES) return;
  const bytes = call.taken;
  call.taken = 0;
  sendCallItem(
    core,
    client.actor,
    call.member,
    { type: 'call-read', id: { client: client.actor, call: call.call }, bytes },
    cause,
  );
}

const isStream = (call: ClientCall): boolean =>
  (methodByPath(call.method)?.kind ?? 'unary') !== 'unary';

function markOutcomeUnknown(client: ClientActor, call: ClientCall): void {
  const process = client.processes.get(call.process);
  if (process !== undefined) process.doubt = true;
}

function closeCall(client: ClientActor, call: ClientCall): void {
  client.calls.delete(call.call);
  client.processes.get(call.process)?.calls.delete(call.programCall);
}

function callEventOf(reply: Reply): CallEvent {
  switch (reply.type) {
    case 'message':
      return { type: 'message', body: reply.body };
    case 'end':
      return { type: 'end', code: reply.code, message: reply.message };
    case 'http-head': {
      const { type, status, reason, headers } = reply;
      return { type, status, headers, ...(reason !== undefined && { reason }) };
    }
    case 'http-body':
      return { type: 'http-body', body: reply.body, last: reply.last };
    default:
      return unreachable(reply, 'reply');
  }
}

const isProposal = (item: SimEvent): boolean =>
  item.type === 'peer' && item.flight.kind === 'MsgProp';

/**
 * Delivers a thawed member's backlog in order, but forwarded proposals last. etcd queues them
 * separately, so a deposed leader usually learns of its successor first and passes them on.
 */
export function releaseMember(core: SimState, slot: SimMember): void {
  const backlog = slot.backlog.toSorted((a, b) => Number(isProposal(a)) - Number(isProposal(b)));
  slot.backlog = [];
  for (const item of backlog) deliverToMember(core, slot, item);
}

/** Delivers a thawed client's backlog in order. */
export function releaseClient(core: SimState, client: ClientActor): void {
  const backlog = client.backlog;
  client.backlog = [];
  for (const item of backlog) deliver(core, item);
}
