/**
 * Leadership transfer (etcd's EtcdServer.MoveLeader). The leader starts a transfer in Raft, then
 * checks once per tick whether the transferee has become leader. There is no timeout: if Raft
 * aborts the transfer, the call waits until the client gives up.
 *
 * A leader that is shutting down also transfers leadership first, waiting up to the request timeout
 * (TransferLeadership).
 */

import type { LeaderTransfer } from '#etcd/server/state/waits.ts';
import { MoveLeaderRequest } from '#etcd/api/gen/rpc.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { nodeId, simTime, type EventId, type NodeId, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { respondWithoutHeader, fail } from '#etcd/server/responses/respond.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import {
  coreOf,
  isLeader,
  requestTimeoutMicros,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import { recordBackend } from '#etcd/server/backend/stored.ts';

/** Placeholder call ID for a transfer during shutdown. */
const SHUTDOWN_CALL: CallId = { client: 0, call: 0 };

/** Transfers leadership and responds once the transferee is seen to be leader. */
export function moveLeader(server: ServerState, call: OpenCall, body: Bytes): void {
  const target = nodeId(MoveLeaderRequest.decode(body).targetID);
  if (!isLeader(server)) {
    fail(server, call.id, ERRORS.NotLeader, call.event);
    return;
  }
  const member = server.machine.cluster.get(target);
  if (member === undefined || member.isLearner) {
    fail(server, call.id, ERRORS.BadLeaderTransferee, call.event);
    return;
  }
  const event = logStart(server, target, call.event);
  const transfer = {
    call: call.id,
    target,
    startedAt: server.out.now,
    lookAt: nextPollTime(server),
  };
  if (target === server.self) {
    finish(server, transfer, event);
    return;
  }
  server.raft.transferLeader(target);
  server.transfers.push(transfer);
}

const logStart = (server: ServerState, target: NodeId, cause: EventId): EventId => {
  const fields = {
    'local-member-id': formatId(server.self),
    'current-leader-member-id': formatId(server.self),
    'transferee-member-id': formatId(target),
  };
  return server.out.log('transfer-starting', fields, cause);
};

/**
 * Shuts down, transferring leadership first if this member is the leader. A second request shuts
 * down without waiting.
 */
export function onTerminate(server: ServerState): void {
  const isEnding = server.transfers.some(({ call }) => call.client === SHUTDOWN_CALL.client);
  const others = server.machine.cluster
    .list()
    .flatMap(({ id, isLearner }) => (isLearner || id === server.self ? [] : [id]));
  const target =
    isLeader(server) && !isEnding
      ? server.peers.longestConnected(others, server.out.now)
      : undefined;
  if (target === undefined) return end(server, server.out.cause);
  logStart(server, target, server.out.cause);
  server.raft.transferLeader(target);
  server.transfers.push({
    call: SHUTDOWN_CALL,
    target,
    startedAt: server.out.now,
    lookAt: nextPollTime(server),
  });
}

const end = (server: ServerState, event: EventId): void => {
  server.machine.kv.size.commit();
  recordBackend(server);
  server.halt = { type: 'terminated', message: 'terminated', event };
};

/** Polls the transfers that are due. */
export function onTransferTimers(server: ServerState, cause: EventId): void {
  if (server.transfers.length === 0) return;
  for (const [i, transfer] of [...server.transfers.entries()].toReversed()) {
    const isOver = coreOf(server).lead === transfer.target;
    if (transfer.lookAt > server.out.now) continue;
    if (transfer.call.client === SHUTDOWN_CALL.client) {
      if (isOver) end(server, logEnd(server, transfer, cause));
      else if (server.out.now >= transfer.startedAt + requestTimeoutMicros(server))
        end(server, cause);
      else server.transfers[i] = { ...transfer, lookAt: nextPollTime(server) };
      continue;
    }
    if (isOver || server.calls.get(transfer.call) === undefined) server.transfers.splice(i, 1);
    else server.transfers[i] = { ...transfer, lookAt: nextPollTime(server) };
    if (isOver) finish(server, transfer, cause);
  }
}

/** Returns the time of the next poll, or undefined if no transfer is pending. */
export const nextTransferTimer = (server: ServerState): SimTime | undefined =>
  server.transfers.length === 0
    ? undefined
    : simTime(Math.min(...server.transfers.map(({ lookAt }) => lookAt)));

const nextPollTime = (server: ServerState): SimTime =>
  simTime(server.out.now + server.config.heartbeatMicros);

function logEnd(
  server: ServerState,
  { target, startedAt }: LeaderTransfer,
  cause: EventId,
): EventId {
  const fields = {
    'local-member-id': formatId(server.self),
    'old-leader-member-id': formatId(server.self),
    'new-leader-member-id': formatId(target),
    took: goDuration(server.out.now - startedAt),
  };
  return server.out.log('transfer-finished', fields, cause);
}

function finish(server: ServerState, transfer: LeaderTransfer, cause: EventId): void {
  const { call } = transfer;
  if (server.calls.get(call) === undefined) return;
  respondWithoutHeader(
    server,
    call,
    MaintenanceService.MoveLeader,
    { header: undefined },
    logEnd(server, transfer, cause),
  );
}

export function writeTransfer(
  w: Writer,
  { call, target, startedAt, lookAt }: LeaderTransfer,
): void {
  w.varint(call.client).varint(call.call).u64(target).varint(startedAt).varint(lookAt);
}

/** @throws DecodeError */
export function readTransfer(r: Reader): LeaderTransfer {
  const call = { client: r.varint(), call: r.varint() };
  return {
    call,
    target: nodeId(r.u64()),
    startedAt: simTime(r.varint()),
    lookAt: simTime(r.varint()),
  };
}
