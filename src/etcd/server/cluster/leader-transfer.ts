/**
 * MoveLeader (etcd's EtcdServer.MoveLeader): the leader asks its core to hand over, and looks once a tick interval
 * whether the chosen member leads. It has no timeout of its own: a transfer that the core has given up is waited for
 * until the client goes.
 *
 * A leader that is asked to end does the same first, for as long as a request may take (TransferLeadership).
 */

import type { LeaderTransfer } from '#etcd/server/state/waits.ts';
import { MoveLeaderRequest } from '#etcd/api/gen/rpc.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { nodeId, simTime, type EventId, type NodeId, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { answerBare, fail } from '#etcd/server/answers/answer.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { coreOf, isLeader, requestTimeoutMicros, type Parts } from '#etcd/server/state/parts.ts';

/** Stands in the place of a call where the process waits to end. */
const ENDING: CallId = { client: 0, call: 0 };

/** Hands the leadership over; answered when the other is seen to lead. */
export function moveLeader(m: Parts, call: OpenCall, body: Bytes): void {
  const target = nodeId(MoveLeaderRequest.decode(body).targetID);
  if (!isLeader(m)) {
    fail(m, call.id, ERRORS.NotLeader, call.event);
    return;
  }
  const member = m.machine.cluster.get(target);
  if (member === undefined || member.isLearner) {
    fail(m, call.id, ERRORS.BadLeaderTransferee, call.event);
    return;
  }
  const event = logStart(m, target, call.event);
  const transfer = { call: call.id, target, startedAt: m.out.now, lookAt: nextLook(m) };
  if (target === m.self) {
    finish(m, transfer, event);
    return;
  }
  m.raft.transferLeader(target);
  m.transfers.push(transfer);
}

const logStart = (m: Parts, target: NodeId, cause: EventId): EventId => {
  const fields = {
    'local-member-id': formatId(m.self),
    'current-leader-member-id': formatId(m.self),
    'transferee-member-id': formatId(target),
  };
  return m.out.log('transfer-starting', fields, cause);
};

/** The process is to end: at once, or when the leadership is handed over. Asked again, it does not wait any longer. */
export function onTerminate(m: Parts): void {
  const isEnding = m.transfers.some(({ call }) => call.client === ENDING.client);
  const others = m.machine.cluster.list().flatMap(({ id, isLearner }) => (isLearner || id === m.self ? [] : [id]));
  const target = isLeader(m) && !isEnding ? m.peers.longestConnected(others, m.out.now) : undefined;
  if (target === undefined) return end(m, m.out.cause);
  logStart(m, target, m.out.cause);
  m.raft.transferLeader(target);
  m.transfers.push({ call: ENDING, target, startedAt: m.out.now, lookAt: nextLook(m) });
}

const end = (m: Parts, event: EventId): void => {
  m.halt = { type: 'terminated', message: 'terminated', event };
};

/** Looks at the transfers whose time has come. */
export function onTransferTimers(m: Parts, cause: EventId): void {
  if (m.transfers.length === 0) return;
  for (const [i, transfer] of [...m.transfers.entries()].toReversed()) {
    const isOver = coreOf(m).lead === transfer.target;
    if (transfer.lookAt > m.out.now) continue;
    if (transfer.call.client === ENDING.client) {
      if (isOver) end(m, logEnd(m, transfer, cause));
      else if (m.out.now >= transfer.startedAt + requestTimeoutMicros(m)) end(m, cause);
      else m.transfers[i] = { ...transfer, lookAt: nextLook(m) };
      continue;
    }
    if (isOver || m.calls.get(transfer.call) === undefined) m.transfers.splice(i, 1);
    else m.transfers[i] = { ...transfer, lookAt: nextLook(m) };
    if (isOver) finish(m, transfer, cause);
  }
}

/** When the first transfer is to be looked at; undefined if there is none. */
export const nextTransferTimer = (m: Parts): SimTime | undefined =>
  m.transfers.length === 0 ? undefined : simTime(Math.min(...m.transfers.map(({ lookAt }) => lookAt)));

const nextLook = (m: Parts): SimTime => simTime(m.out.now + m.config.heartbeatMicros);

function logEnd(m: Parts, { target, startedAt }: LeaderTransfer, cause: EventId): EventId {
  const fields = {
    'local-member-id': formatId(m.self),
    'old-leader-member-id': formatId(m.self),
    'new-leader-member-id': formatId(target),
    took: goDuration(m.out.now - startedAt),
  };
  return m.out.log('transfer-finished', fields, cause);
}

function finish(m: Parts, transfer: LeaderTransfer, cause: EventId): void {
  const { call } = transfer;
  if (m.calls.get(call) === undefined) return;
  answerBare(m, call, MaintenanceService.MoveLeader, { header: undefined }, logEnd(m, transfer, cause));
}

export function writeTransfer(w: Writer, { call, target, startedAt, lookAt }: LeaderTransfer): void {
  w.varint(call.client).varint(call.call).u64(target).varint(startedAt).varint(lookAt);
}

/** @throws DecodeError */
export function readTransfer(r: Reader): LeaderTransfer {
  const call = { client: r.varint(), call: r.varint() };
  return { call, target: nodeId(r.u64()), startedAt: simTime(r.varint()), lookAt: simTime(r.varint()) };
}
