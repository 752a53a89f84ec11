/**
 * Serves ranges, read-only transactions and member lists from local state once it is safe to read.
 */

import type { Bytes } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import {
  RangeRequest,
  TxnRequest,
  AuthenticateRequest,
  type Member as MemberMessage,
  type RangeResponse,
} from '#etcd/api/gen/rpc.ts';
import { AuthService, ClusterService, KVService } from '#etcd/api/rpc.ts';
import type { EventId } from '#base/brand.ts';
import { assert } from '#base/assert.ts';
import { proposeCall } from '#etcd/server/proposals/propose.ts';
import { respondUnary, fail, headerWithoutRevision } from '#etcd/server/responses/respond.ts';
import { checkReadPermission } from '#etcd/server/auth/permissions.ts';
import { rangeIn } from '#etcd/server/kv/put-range-delete.ts';
import { startRangeStream } from '#etcd/server/kv/range-stream.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { applyTxn } from '#etcd/server/kv/txn.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ClusterMember } from '#etcd/server/state/membership.ts';
import type { CallRead } from '#etcd/server/state/reads.ts';
import { corruptRangeResponse } from '#etcd/server/kv/injected-bugs.ts';
import { warnOfSlowRead } from '#etcd/server/logging/slow-request.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { observeRequest } from '#etcd/server/metrics/request-times.ts';

const TOKEN_LETTERS = 16;
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/**
 * Checks the password and proposes a token. Runs after a linearizable read, so that the users and
 * auth revision are current. The receiving member checks the password, and the token is replicated
 * through Raft.
 */
function authenticate(server: ServerState, call: OpenCall, body: Bytes, cause: EventId): void {
  const { name, password } = AuthenticateRequest.decode(body);
  const refusal = server.machine.auth.checkPassword(name, password);
  if (refusal !== undefined) {
    fail(server, call.id, refusal, cause);
    return;
  }
  const random = createPrng(
    server.config.seed,
    `token/${server.config.name}/${server.info.incarnation}/${server.machine.appliedIndex}/${call.id.client}/${call.id.call}`,
  );
  const simpleToken = Array.from(
    { length: TOKEN_LETTERS },
    () => LETTERS[random.nextBelow(LETTERS.length)] ?? 'a',
  ).join('');
  proposeCall(server, call.id, { authenticate: { name, password: '', simpleToken } }, cause);
}

/** Executes a pending read and sends the response. */
export function serveRead(server: ServerState, read: CallRead): void {
  const { call: id, body, event: cause } = read;
  const call = server.calls.get(id);
  if (call === undefined) return;
  switch (call.method) {
    case KVService.Range.path: {
      if (deferIfBackendBusy(server, read)) return;
      const request = RangeRequest.decode(body);
      const refusal =
        call.http?.kind === 'health' || call.http?.kind === 'probe'
          ? undefined
          : checkReadPermission(server, call, { range: request });
      if (refusal !== undefined) return fail(server, id, refusal, cause);
      server.metrics.add('ranges');
      const result = rangeIn(server.machine.kv, request, versionRules(server.config));
      server.metrics.worked('Range', result.ok, server.out.now - read.since);
      observeRequest(server, 'Range', result.ok, read.since);
      warnOfSlowRead(server, read.since, { method: call.method, body }, result, cause);
      if (result.ok)
        respondUnary(
          server,
          id,
          KVService.Range,
          corruptIfBroken(server, request, result.response, id),
          cause,
        );
      else fail(server, id, result.error, cause);
      return;
    }
    case KVService.RangeStream.path: {
      if (deferIfBackendBusy(server, read)) return;
      const request = RangeRequest.decode(body);
      const refusal = checkReadPermission(server, call, { range: request });
      if (refusal !== undefined) return fail(server, id, refusal, cause);
      return startRangeStream(server, call, request, cause);
    }
    case KVService.Txn.path: {
      if (deferIfBackendBusy(server, read)) return;
      const { kv, lessor } = server.machine;
      const request = TxnRequest.decode(body);
      const refusal = checkReadPermission(server, call, { txn: request });
      if (refusal !== undefined) return fail(server, id, refusal, cause);
      const result = applyTxn(kv, request, lessor, versionRules(server.config));
      observeRequest(server, 'ReadonlyTxn', result.ok, read.since);
      warnOfSlowRead(server, read.since, { method: call.method, body }, result, cause);
      if (result.ok) respondUnary(server, id, KVService.Txn, result.response, cause);
      else fail(server, id, result.error, cause);
      return;
    }
    case AuthService.Authenticate.path:
      return authenticate(server, call, body, cause);
    case ClusterService.MemberList.path:
      respondWithMembers(server, id, cause);
      return;
    default:
      assert(false, `no read of ${call.method}`);
  }
}

const corruptIfBroken = (
  server: ServerState,
  request: RangeRequest,
  response: RangeResponse,
  id: CallId,
): RangeResponse =>
  server.config.broken.length === 0
    ? response
    : corruptRangeResponse(server, request, response, id.call);

/** Queues the read if the backend is busy (apply/queue.ts). */
function deferIfBackendBusy(server: ServerState, read: CallRead): boolean {
  if (server.loop.backend.type === 'idle') return false;
  server.loop.blockedReads.push(read);
  return true;
}

export const toMemberMessage = (member: ClusterMember): MemberMessage => ({
  ID: member.id,
  name: member.name,
  peerURLs: member.peerUrls,
  clientURLs: member.clientUrls,
  isLearner: member.isLearner,
});

export function respondWithMembers(server: ServerState, id: CallId, cause: EventId): void {
  const members = server.machine.cluster.list().map(toMemberMessage);
  respondUnary(
    server,
    id,
    ClusterService.MemberList,
    { header: headerWithoutRevision(server), members },
    cause,
  );
}
