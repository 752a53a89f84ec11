/**
 * Forwarding of lease requests between members. etcd sends these over the peer HTTP port. Here they
 * are separate peer messages, distinguished from Raft messages by their first byte.
 * proposals/forwarded-calls.ts decides where and when a request is sent.
 */

import type { LeaseQueryResult, LeaseQuery, LeaseWait } from '#etcd/server/state/waits.ts';
import { Code, ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { type EventId, leaseId, type LeaseId, type NodeId, nodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import { readList, writeList } from '#etcd/raft/codec/state-codec.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { canSkipLeaderCheck } from '#etcd/server/lease/confirm-leadership.ts';
import type { Waiter } from '#etcd/server/state/proposals.ts';
import {
  serveLeaseRequestNow,
  serveLeaseRequest,
  renewAfterClearing,
  sendLeaseResponse,
} from '#etcd/server/lease/renewal.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import {
  chooseLeader,
  dropForwarded,
  firstForwarded,
  forwardDeadline,
  isSameCall,
  removeForwarded,
  retryLater,
} from '#etcd/server/proposals/forwarded-calls.ts';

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

/** Serves a client's request, locally or through the leader, after its stream's earlier ones. */
export function submitLeaseRequest(
  server: ServerState,
  call: OpenCall,
  question: LeaseQuery,
): void {
  server.forwarded.push({ call: call.id, deadline: forwardDeadline(server), question });
  advanceLeaseRequests(server, call.id, call.event);
}

/** Puts back a request that this member accepted as the leader and can no longer serve. */
function requeue(server: ServerState, call: CallId, question: LeaseQuery): void {
  server.forwarded.unshift({ call, deadline: forwardDeadline(server), question });
}

/** Serves or sends a call's requests, one at a time, until one has to wait. */
export function advanceLeaseRequests(server: ServerState, call: CallId, cause: EventId): void {
  for (;;) {
    const waiting = firstForwarded(server, call);
    if (waiting?.question === undefined) return;
    if (server.calls.get(call) === undefined) return dropForwarded(server, call);
    if (waiting.sentTo !== undefined || waiting.retryAt !== undefined) return;
    if (isHeldHere(server, call)) return;
    const { question } = waiting;
    if (server.loop.backend.type === 'defragmenting') {
      // etcd reads the revision for the response header first, which needs the backend.
      restartDeadlines(server, call);
      return retryLater(server, waiting);
    }
    if (!server.machine.lessor.isPrimary) {
      const leader = chooseLeader(server, waiting);
      const message = { type: 'question', from: server.self, call, question } as const;
      if (leader !== undefined) send(server, leader, 'LeaseQuestion', message, cause);
      return;
    }
    removeForwarded(server, waiting);
    serveLocalLeaseRequest(server, call, question, cause);
  }
}

/** Restarts the timeouts of a stream's queued requests, which etcd has not started to serve. */
function restartDeadlines(server: ServerState, id: CallId): void {
  for (const waiting of server.forwarded)
    if (isSameCall(waiting.call, id)) waiting.deadline = forwardDeadline(server);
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
  if (server.calls.get(call) === undefined) return;
  if (server.machine.lessor.isPrimary) serveAsLeader(server, call, { type: 'renew', id }, cause);
  else requeue(server, call, { type: 'renew', id });
  advanceLeaseRequests(server, call, cause);
}

/**
 * Rejects a renewal when leadership is lost or unconfirmed. The client should try a different
 * member.
 */
export function rejectRenewal(server: ServerState, call: CallId, cause: EventId): void {
  dropForwarded(server, call);
  fail(server, call, NOT_PRIMARY, cause);
}

/** The lessor's error, returned to the client unchanged. */
export const NOT_PRIMARY = { code: Code.Unknown, message: 'not a primary lessor' };

/** Sends a response, and ends a half-closed stream after its last one. */
function respondToClient(
  server: ServerState,
  id: CallId,
  fact: LeaseQueryResult,
  cause: EventId,
): void {
  sendLeaseResponse(server, id, fact, cause);
  restartDeadlines(server, id);
  if (server.calls.get(id)?.halfClosed === true && !hasPendingLeaseRequest(server, id))
    fail(server, id, { code: Code.OK, message: '' }, cause);
}

/**
 * Reports whether a call is waiting for the leader, for committed entries to be applied, or for a
 * checkpoint to be cleared.
 */
export const hasPendingLeaseRequest = (server: ServerState, id: CallId): boolean =>
  firstForwarded(server, id) !== undefined || isHeldHere(server, id);

const isHeldHere = (server: ServerState, id: CallId): boolean =>
  server.leaseWaits.some(({ from, call }) => from === server.self && isSameCall(call, id)) ||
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
  if (fact === 'not-leader') requeue(server, call, question);
  else respondToClient(server, call, fact, cause);
  advanceLeaseRequests(server, call, cause);
}

/**
 * Times out requests waiting for the applied index. A forwarded request returns to its member,
 * whose own timeout is still running.
 */
export function expireLeaseWaits(server: ServerState, cause: EventId): void {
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
  if (fact === undefined) requeue(server, call, { type: 'renew', id: lease });
  else respondToClient(server, call, fact, cause);
  advanceLeaseRequests(server, call, cause);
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
  const waiting = firstForwarded(server, message.call);
  if (waiting?.sentTo !== message.from) return;
  if (message.type === 'not-leader') return retryLater(server, waiting);
  if (message.fact.id !== waiting.question?.id) return; // It answers an abandoned attempt.
  removeForwarded(server, waiting);
  respondToClient(server, message.call, message.fact, cause);
  advanceLeaseRequests(server, message.call, cause);
}
