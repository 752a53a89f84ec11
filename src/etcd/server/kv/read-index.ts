/**
 * Linearizable reads using ReadIndex (linearizableReadLoop in server/etcdserver/v3_server.go). The
 * member requests a read index from the leader, waits until it has applied that index, then reads.
 * The request is retried every 500 ms and fails on timeout or when the leader changes.
 */

import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { simTime, type EventId, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import type { ReadState } from '#etcd/raft/state.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { logLeadershipUnknown, isStillLeader } from '#etcd/server/lease/confirm-leadership.ts';
import { ignoreRevoke, revoke } from '#etcd/server/lease/expiry.ts';
import { rejectRenewal, renewAsLeader } from '#etcd/server/lease/forwarding.ts';
import { serveRead } from '#etcd/server/kv/local-reads.ts';
import { coreOf, requestTimeoutMicros, type ServerState } from '#etcd/server/state/server-state.ts';
import { warnOfSlowRead } from '#etcd/server/logging/slow-request.ts';
import type { PendingRead } from '#etcd/server/state/reads.ts';
import { observeRequest } from '#etcd/server/metrics/request-times.ts';
import { KVService } from '#etcd/api/rpc.ts';

/** ReadIndex retry interval, in µs. */
export const READ_INDEX_RETRY_MICROS = 500_000;

/** The context is big-endian, but the codec is little-endian. */
const contextOf = (requestId: bigint): Bytes => new Writer(8).u64(requestId).finish().toReversed();

const requestOf = (context: Bytes): bigint =>
  context.length === 8 ? new Reader(context.toReversed()).u64() : 0n;

/** Queues a call for the next ReadIndex round. */
export function requestRead(server: ServerState, call: CallId, body: Bytes, cause: EventId): void {
  const { reads } = server;
  const request = reads.nextRequestId;
  const event = server.out.emit(
    'read-waiting',
    { client: call.client, call: call.call, request },
    cause,
  );
  reads.next.push({ type: 'call', call, body: body.slice(), event, since: server.out.now });
}

/**
 * Starts a round if reads are waiting and none is in flight. Called once per step, so that reads
 * from the same step share a round.
 */
export function startReadRound(server: ServerState): void {
  const { reads } = server;
  if (reads.phase.type !== 'idle' || reads.next.length === 0) return;
  const batch = reads.next;
  reads.next = [];
  const { now } = server.out;
  const requestId = reads.nextRequestId;
  reads.phase = {
    type: 'asking',
    requestId,
    batch,
    retryAt: simTime(now + READ_INDEX_RETRY_MICROS),
    deadline: simTime(now + requestTimeoutMicros(server)),
  };
  server.raft.readIndex(contextOf(requestId));
  // The core emits no event when it forwards the request to the leader, so use the newest read in
  // the round as the cause.
  if (coreOf(server).lead !== server.self) server.out.lastRaft = batch.at(-1)?.event;
}

/** Handles a read index confirmed by the core. */
export function onReadState(server: ServerState, state: ReadState, cause: EventId): void {
  const { reads } = server;
  const { phase } = reads;
  const requestId = requestOf(state.context);
  const event = server.out.emit(
    'read-confirmed',
    { request: requestId, index: state.index },
    cause,
  );
  if (phase.type !== 'asking') return;
  if (phase.requestId !== requestId) {
    server.metrics.add('slowReadIndexes');
    server.out.log(
      'read-index-stale',
      { 'sent-request-id': formatId(phase.requestId), 'received-request-id': formatId(requestId) },
      event,
    );
    return;
  }
  reads.phase = { type: 'applying', requestId, index: state.index, event, batch: phase.batch };
  onAppliedForReads(server);
}

/** Serves the current round once its read index is applied. */
export function onAppliedForReads(server: ServerState): void {
  const { phase } = server.reads;
  if (phase.type !== 'applying' || server.machine.appliedIndex < phase.index) return;
  endRound(server);
  for (const read of phase.batch) onConfirmed(server, read, phase.event);
}

function onConfirmed(server: ServerState, read: PendingRead, event: EventId): void {
  switch (read.type) {
    case 'call':
      return serveRead(server, { ...read, event });
    case 'revoke':
      return isStillLeader(server, event)
        ? revoke(server, read.leases, event)
        : ignoreRevoke(server, event);
    case 'renew':
      return isStillLeader(server, event)
        ? renewAsLeader(server, read.call, read.lease, event)
        : rejectRenewal(server, read.call, event);
  }
}

/**
 * Fails the pending round on a leader change, since its read index may never arrive (etcd's
 * ErrLeaderChanged).
 */
export function onLeaderChangedForReads(server: ServerState, cause: EventId): void {
  const { phase } = server.reads;
  if (phase.type === 'asking') failRound(server, phase.batch, ERRORS.LeaderChanged, cause);
  else if (phase.type === 'idle') server.reads.nextRequestId = server.ids.next();
}

/**
 * Retries ReadIndex after the first commit of a leader's term, when the leader becomes able to
 * respond (etcd 3.5).
 */
export function retryReadIndex(server: ServerState): void {
  const { phase } = server.reads;
  if (phase.type === 'asking') server.raft.readIndex(contextOf(phase.requestId));
}

/** Retries or times out the pending round. */
export function onReadTimers(server: ServerState, cause: EventId): void {
  const { phase } = server.reads;
  if (phase.type !== 'asking') return;
  const { now } = server.out;
  if (now >= phase.deadline) {
    server.metrics.add('slowReadIndexes');
    server.metrics.add('readIndexesFailed');
    server.out.log('read-index-timeout', { timeout: '7s' }, cause);
    failRound(server, phase.batch, ERRORS.Timeout, cause);
  } else if (now >= phase.retryAt) {
    server.out.log(
      'read-index-retry',
      { 'sent-request-id': formatId(phase.requestId), 'retry-timeout': '500ms' },
      cause,
    );
    server.raft.readIndex(contextOf(phase.requestId));
    server.reads.phase = { ...phase, retryAt: simTime(now + READ_INDEX_RETRY_MICROS) };
  }
}

/** Returns the next time that {@link onReadTimers} needs to run. */
export function nextReadTimer(server: ServerState): SimTime | undefined {
  const { phase } = server.reads;
  return phase.type === 'asking' ? simTime(Math.min(phase.retryAt, phase.deadline)) : undefined;
}

function endRound(server: ServerState): void {
  server.reads.phase = { type: 'idle' };
  server.reads.nextRequestId = server.ids.next();
}

function failRound(
  server: ServerState,
  batch: readonly PendingRead[],
  error: ApiError,
  cause: EventId,
): void {
  endRound(server);
  for (const read of batch) onUnconfirmed(server, read, error, cause);
}

function onUnconfirmed(
  server: ServerState,
  read: PendingRead,
  error: ApiError,
  cause: EventId,
): void {
  if (read.type !== 'call') logLeadershipUnknown(server, error.message, cause);
  switch (read.type) {
    case 'call': {
      const method = server.calls.get(read.call)?.method;
      if (method === KVService.Range.path) observeRequest(server, 'Range', false, read.since);
      if (method !== undefined)
        warnOfSlowRead(server, read.since, { method, body: read.body }, { error }, cause);
      return fail(server, read.call, error, cause);
    }
    case 'revoke':
      return ignoreRevoke(server, cause);
    case 'renew':
      return rejectRenewal(server, read.call, cause);
  }
}
