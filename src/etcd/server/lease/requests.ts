/**
 * Lease calls that do not go through the log: keep-alives and questions for the remaining time, which only the leader's
 * clock decides. Another member passes them on (forwarding.ts).
 */

import type { LeaseQuestion } from '#etcd/server/state/waits.ts';
import { LeaseKeepAliveRequest, LeaseTimeToLiveRequest } from '#etcd/api/gen/rpc.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import type { Bytes } from '#base/bytes.ts';
import { answer, fail } from '#etcd/server/answers/answer.ts';
import { refuseLeaseList, refuseRenewal } from '#etcd/server/auth/access.ts';
import { refuseKeysOfLease } from '#etcd/server/auth/permissions.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { answerOwn, forwardToLeader, isWaiting } from '#etcd/server/lease/forwarding.ts';
import type { Parts } from '#etcd/server/state/parts.ts';

/** Opens the stream, maybe with a first request. */
export function openLeaseKeepAlive(m: Parts, call: OpenCall, body: Bytes): void {
  if (body.length > 0) leaseKeepAlive(m, call, body);
}

export function leaseKeepAlive(m: Parts, call: OpenCall, body: Bytes): void {
  const { ID: id } = LeaseKeepAliveRequest.decode(body);
  const refusal = refuseRenewal(m, call, id);
  if (refusal === undefined) ask(m, call, { type: 'renew', id });
  else fail(m, call.id, refusal, call.event);
}

export function leaseTimeToLive(m: Parts, call: OpenCall, body: Bytes): void {
  const request = LeaseTimeToLiveRequest.decode(body);
  const refusal = request.keys && versionRules(m.config).guardsKeysOfLeases ? refuseKeysOfLease(m, call, request.ID) : undefined;
  if (refusal !== undefined) return fail(m, call.id, refusal, call.event);
  ask(m, call, { type: 'remaining', id: request.ID, withKeys: request.keys });
}

function ask(m: Parts, call: OpenCall, question: LeaseQuestion): void {
  if (!m.machine.lessor.isPrimary || isWaiting(m, call.id)) return forwardToLeader(m, call, question);
  answerOwn(m, call.id, question, call.event);
}

export function leaseList(m: Parts, call: OpenCall): void {
  const refusal = refuseLeaseList(m, call);
  if (refusal !== undefined) return fail(m, call.id, refusal, call.event);
  const leases = m.machine.lessor.list().map(({ id }) => ({ ID: BigInt(id) }));
  answer(m, call.id, LeaseService.LeaseLeases, { header: undefined, leases }, call.event);
}
