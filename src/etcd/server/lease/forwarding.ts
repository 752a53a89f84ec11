/**
 * Forwarding of lease requests between members. etcd sends these over the peer HTTP port. Here they
 * are separate peer messages, distinguished from Raft messages by their first byte. A request that
 * the leader does not respond to times out as in etcd.
 */

import type { LeaseQueryResult, LeaseQuery, LeaseWait } from '#etcd/server/state/waits.ts';
import { Code, ERRORS, type ApiError } from '#etcd/api/errors.ts';
import {
  type EventId,
  leaseId,
  type LeaseId,
  NO_NODE,
  type NodeId,
  nodeId,
  simTime,
} from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import { readList, writeList } from '#etcd/raft/codec/state-codec.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import { callKey, type OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { canSkipLeaderCheck } from '#etcd/server/lease/confirm-leadership.ts';
import type { Waiter } from '#etcd/server/state/proposals.ts';
import {
  serveLeaseRequestNow,
  serveLeaseRequest,
  renewAfterClearing,
  sendLeaseResponse,
} from '#etcd/server/lease/renewal.ts';
import { coreOf, requestTimeoutMicros, type ServerState } from '#etcd/server/state/server-state.ts';

/** Leading byte of lease messages. No Raft message starts with it. */
export const LEASE_MESSAGE = 0xf0;

type LeaseMessage =
  | {
      readonly type: 'question';
      readonly from: NodeId;
      readonly call: CallId;
      readonly question: LeaseQuery;
    }
  | {
      readonly type: 'answer';
      readonly from: NodeId;
      readonly call: CallId;
      readonly fact: LeaseQueryResult;
    }
  /** The recipient is not the leader. */
  | { readonly type: 'not-leader'; readonly from: NodeId; readonly call: CallId };

const TYPES = ['question', 'answer', 'not-leader'] as const;

function encode(message: LeaseMessage): Bytes {
  const w = new Writer(64);
  w.u8(LEASE_MESSAGE)
    .u8(TYPES.indexOf(message.type))
    .u64(message.from)
    .varint(message.call.client)
    .varint(message.call.call);
  if (message.type === 'question') {
    const { question } = message;
    w.bool(question.type === 'renew')
      .u64(BigInt.asUintN(64, question.id))
      .bool(question.type === 'remaining' && question.withKeys);
  } else if (message.type === 'answer') {
    const { fact } = message;
    w.bool(fact.type === 'renewed')
      .u64(BigInt.asUintN(64, fact.id))
      .u64(BigInt.asUintN(64, fact.ttl));
    if (fact.type === 'remaining') {
      w.u64(fact.granted);
      writeList(w, fact.keys, (out, key) => out.bytes(key));
    }
  }
  return w.finish();
}

function decode(bytes: Bytes): LeaseMessage {
  const r = new Reader(bytes);
  r.u8();
  const type = TYPES[r.u8()];
  const from = nodeId(r.u64());
  const call = { client: r.varint(), call: r.varint() };
  switch (type) {
    case 'question': {
      const isRenewal = r.bool();
      const id = BigInt.asIntN(64, r.u64());
      const withKeys = r.bool();
      return {
        type,
        from,
        call,
        question: isRenewal ? { type: 'renew', id } : { type: 'remaining', id, withKeys },
      };
    }
    case 'answer': {
      const isRenewal = r.bool();
      const id = BigInt.asIntN(64, r.u64());
      const ttl = BigInt.asIntN(64, r.u64());
      if (isRenewal) return { type, from, call, fact: { type: 'renewed', id, ttl } };
      const granted = r.u64();
      return {
        type,
        from,
        call,
        fact: { type: 'remaining', id, ttl, granted, keys: readList(r, (inner) => inner.copy()) },
      };
    }
    case 'not-leader':
      return { type, from, call };
    default:
      throw new DecodeError('unknown lease message');
  }
}

function send(
  server: ServerState,
  to: NodeId,
  kind: string,
  message: LeaseMessage,
  cause: EventId,
): void {
  const bytes = encode(message);
  const event = server.out.emit(
    'message-sent',
    {
      to,
      message: kind,
      term: coreOf(server).term,
      logTerm: 0,
      index: 0,
      entries: 0,
      commit: 0,
      reject: message.type === 'not-leader',
      bytes: bytes.length,
    },
    cause,
  );
  server.metrics.sent(to, bytes.length);
  server.out.send(to, kind, bytes, event);
}

/**
 * Forwards a client's request as soon as there is a leader, retrying until the request times out.
 */
export function forwardToLeader(server: ServerState, call: OpenCall, question: LeaseQuery): void {
  server.forwarded.push({
    call: call.id,
    deadline: simTime(server.out.now + requestTimeoutMicros(server)),
    question,
    isSent: false,
  });
  flushLeaseRequests(server, call.event);
}

/**
 * Serves a local client on the leader, confirming leadership before a renewal if necessary
 * (EtcdServer.LeaseRenew).
 */
export function serveLocalLeaseRequest(
  server: ServerState,
  call: CallId,
  question: LeaseQuery,
  cause: EventId,
): void {
  if (question.type === 'renew' && !canSkipLeaderCheck(server))
    server.reads.next.push({
      type: 'renew',
      call,
      lease: leaseId(question.id),
      event: cause,
      since: server.out.now,
    });
  else serveAsLeader(server, call, question, cause);
}

function serveAsLeader(
  server: ServerState,
  call: CallId,
  question: LeaseQuery,
  cause: EventId,
): void {
  const fact = serveLeaseRequest(server, question, { from: server.self, call });
  if (fact !== undefined) respondToClient(server, call, fact, cause);
}

/** Renews a lease after leadership has been confirmed. */
export function renewAsLeader(
  server: ServerState,
  call: CallId,
  id: LeaseId,
  cause: EventId,
): void {
  const open = server.calls.get(call);
  if (open === undefined) return;
  if (server.machine.lessor.isPrimary) serveAsLeader(server, call, { type: 'renew', id }, cause);
  else forwardToLeader(server, open, { type: 'renew', id });
}

/**
 * Rejects a renewal when leadership is lost or unconfirmed. The client should try a different
 * member.
 */
export function rejectRenewal(server: ServerState, call: CallId, cause: EventId): void {
  // Drop the later requests on the same stream.
  for (let at = server.forwarded.length; at-- > 0;) {
    const waiting = server.forwarded[at];
    if (waiting !== undefined && callKey(waiting.call) === callKey(call))
      server.forwarded.splice(at, 1);
  }
  fail(server, call, NOT_PRIMARY, cause);
}

/** The lessor's error, returned to the client unchanged. */
export const NOT_PRIMARY = { code: Code.Unknown, message: 'not a primary lessor' };

/**
 * Sends pending requests to the current leader, or serves them locally if this member has become
 * leader. Called on every tick.
 */
export function flushLeaseRequests(server: ServerState, cause: EventId): void {
  const { lead } = coreOf(server);
  const present = server.forwarded.slice(); // Copy the list, since serving a request removes it.
  for (const waiting of present) {
    const { question, isSent, call } = waiting;
    // Requests on a stream are served one at a time.
    if (question === undefined || isSent === true || isHeldHere(server, call)) continue;
    const at = server.forwarded.indexOf(waiting);
    if (server.machine.lessor.isPrimary) {
      server.forwarded.splice(at, 1);
      serveLocalLeaseRequest(server, call, question, cause);
    } else if (lead !== NO_NODE && lead !== server.self) {
      server.forwarded[at] = { ...waiting, isSent: true };
      send(
        server,
        lead,
        'LeaseQuestion',
        { type: 'question', from: server.self, call, question },
        cause,
      );
    }
  }
}

/** Marks forwarded requests as unsent after a leader change, so that the next tick resends them. */
export function markLeaseRequestsUnsent(server: ServerState): void {
  for (const [i, waiting] of server.forwarded.entries())
    if (waiting.question !== undefined) server.forwarded[i] = { ...waiting, isSent: false };
}

/** Sends a response, and ends a half-closed stream after its last one. */
function respondToClient(
  server: ServerState,
  id: CallId,
  fact: LeaseQueryResult,
  cause: EventId,
): void {
  sendLeaseResponse(server, id, fact, cause);
  if (server.calls.get(id)?.halfClosed === true && !hasPendingLeaseRequest(server, id))
    fail(server, id, { code: Code.OK, message: '' }, cause);
}

/**
 * Reports whether a call is waiting for the leader, for committed entries to be applied, or for a
 * checkpoint to be cleared.
 */
export const hasPendingLeaseRequest = (server: ServerState, id: CallId): boolean =>
  server.forwarded.some(({ call }) => callKey(call) === callKey(id)) || isHeldHere(server, id);

const isHeldHere = (server: ServerState, id: CallId): boolean =>
  server.leaseWaits.some(
    ({ from, call }) => from === server.self && callKey(call) === callKey(id),
  ) ||
  server.proposals.isRenewing(id, server.self) ||
  server.reads.isRenewing(id);

/** Serves the lease requests that were waiting for the applied index to catch up. */
export function onAppliedForLeases(server: ServerState): void {
  while (
    server.leaseWaits[0] !== undefined &&
    server.leaseWaits[0].index <= server.machine.appliedIndex
  ) {
    const waiting = server.leaseWaits.shift();
    if (waiting !== undefined) serveLeaseWait(server, waiting, server.out.cause);
  }
}

function serveLeaseWait(
  server: ServerState,
  { question, from, call }: LeaseWait,
  cause: EventId,
): void {
  const fact = server.machine.lessor.isPrimary
    ? serveLeaseRequestNow(server, question, { from, call })
    : 'not-leader';
  if (fact === undefined) return; // The response is sent later.
  if (from !== server.self) return reply(server, from, call, fact, cause);
  const open = server.calls.get(call);
  if (fact !== 'not-leader') respondToClient(server, call, fact, cause);
  else if (open !== undefined) forwardToLeader(server, open, question);
  flushLeaseRequests(server, cause);
}

/**
 * Times out requests waiting for the applied index. A forwarded request returns to its member,
 * whose own timeout is still running.
 */
function expireLeaseWaits(server: ServerState, cause: EventId): void {
  while (server.leaseWaits[0] !== undefined && server.leaseWaits[0].deadline <= server.out.now) {
    const late = server.leaseWaits.shift();
    if (late === undefined) return;
    if (late.from === server.self) fail(server, late.call, ERRORS.TimeoutWaitAppliedIndex, cause);
    else reply(server, late.from, late.call, 'not-leader', cause);
  }
}

function reply(
  server: ServerState,
  to: NodeId,
  call: CallId,
  fact: LeaseQueryResult | 'not-leader',
  cause: EventId,
): void {
  const message: LeaseMessage =
    fact === 'not-leader'
      ? { type: fact, from: server.self, call }
      : { type: 'answer', from: server.self, call, fact };
  send(server, to, 'LeaseAnswer', message, cause);
}

type Renewal = Extract<Waiter, { readonly type: 'renewal' }>;

/** Completes a renewal once its checkpoint has been cleared. */
export function finishRenewal(
  server: ServerState,
  { from, call, lease }: Renewal,
  cause: EventId,
): void {
  const fact = renewAfterClearing(server, lease);
  if (from !== server.self) return reply(server, from, call, fact ?? 'not-leader', cause);
  const open = server.calls.get(call);
  if (fact !== undefined) respondToClient(server, call, fact, cause);
  else if (open !== undefined) forwardToLeader(server, open, { type: 'renew', id: lease });
  flushLeaseRequests(server, cause);
}

/**
 * Fails a renewal whose checkpoint was not cleared in time. A forwarded renewal times out on its
 * own member.
 */
export function failRenewal(
  server: ServerState,
  { from, call }: Renewal,
  error: Pick<ApiError, 'code' | 'message'>,
  cause: EventId,
): void {
  if (from === server.self) fail(server, call, error, cause);
}

/**
 * Handles a lease message from a peer.
 * @throws DecodeError
 */
export function onLeaseMessage(server: ServerState, bytes: Bytes, cause: EventId): void {
  const message = decode(bytes);
  if (message.type === 'question') {
    const { from, call, question } = message;
    const fact = server.machine.lessor.isPrimary
      ? serveLeaseRequest(server, question, { from, call })
      : 'not-leader';
    // Otherwise the response is sent later.
    if (fact !== undefined) reply(server, from, call, fact, cause);
    return;
  }
  const at = server.forwarded.findIndex(
    ({ call, isSent }) => isSent === true && callKey(call) === callKey(message.call),
  );
  const waiting = server.forwarded[at];
  if (waiting === undefined) return;
  if (message.type === 'not-leader') {
    server.forwarded[at] = { ...waiting, isSent: false }; // Retry on the next tick.
    return;
  }
  server.forwarded.splice(at, 1);
  respondToClient(server, message.call, message.fact, cause);
}

/** Times out requests that the leader has not responded to. */
export function onForwardTimers(server: ServerState, cause: EventId): void {
  expireLeaseWaits(server, cause);
  while (server.forwarded[0] !== undefined && server.forwarded[0].deadline <= server.out.now) {
    const late = server.forwarded.shift();
    if (late === undefined) return;
    const hasNobody = late.question !== undefined && coreOf(server).lead === NO_NODE;
    fail(server, late.call, hasNobody ? ERRORS.NoLeader : ERRORS.Timeout, cause);
  }
}
