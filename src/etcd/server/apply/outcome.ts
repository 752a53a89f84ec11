/** Completes calls whose requests went through Raft, with a response or an error. */

import type { RequestResponse } from '#etcd/server/responses/applied.ts';
import { failRenewal } from '#etcd/server/lease/forwarding.ts';
import { KVService, LeaseService, MaintenanceService } from '#etcd/api/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import type { EventId } from '#base/brand.ts';
import { respondUnary, respondWithoutHeader, fail } from '#etcd/server/responses/respond.ts';
import { sendHealth } from '#etcd/server/responses/gateway.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { sendKeyResult } from '#etcd/server/responses/v2.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import type { PendingProposal } from '#etcd/server/state/proposals.ts';
import { respondToDowngrade } from '#etcd/server/cluster/downgrade.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { dropForwarded } from '#etcd/server/proposals/forwarded-calls.ts';
import { continueAuth } from '#etcd/server/v2/auth.ts';
import type { V2Result } from '#etcd/v2store/store.ts';

/** Completes or continues a v2 call after its request is applied. */
function completeV2Call(
  server: ServerState,
  open: OpenCall,
  result: V2Result,
  cause: EventId,
): void {
  const state = server.v2.get(open.id);
  if (state?.type === 'auth') {
    continueAuth(server, open, { ...state, results: [...state.results, result] }, cause);
    return;
  }
  server.v2.take(open.id);
  server.calls.close(open.id);
  if (state?.type === 'keys')
    sendKeyResult(server, open.id, result, { isHead: false, noValue: state.noValue }, cause);
}

/** Responds to a call with the state machine's result. */
export function respondToProposal(
  server: ServerState,
  call: CallId,
  response: RequestResponse,
  cause: EventId,
): void {
  switch (response.type) {
    case 'put':
      return respondUnary(server, call, KVService.Put, response.value, cause);
    case 'delete':
      return respondUnary(server, call, KVService.DeleteRange, response.value, cause);
    case 'txn':
      return respondUnary(server, call, KVService.Txn, response.value, cause);
    case 'compact':
      if (response.waitsFor > Math.max(0, server.machine.kv.finishedCompactRevision))
        server.loop.compactWaits.push({ call, revision: response.waitsFor });
      else respondUnary(server, call, KVService.Compact, response.value, cause);
      return;
    case 'lease-grant':
      return respondUnary(server, call, LeaseService.LeaseGrant, response.value, cause);
    case 'lease-revoke':
      return respondUnary(server, call, LeaseService.LeaseRevoke, response.value, cause);
    case 'alarm':
      // The alarm was raised on behalf of a different request that ran out of space.
      if (server.calls.get(call)?.method !== MaintenanceService.Alarm.path)
        return fail(server, call, ERRORS.NoSpace, cause);
      if (!versionRules(server.config).alarmHasHeader)
        respondWithoutHeader(server, call, MaintenanceService.Alarm, response.value, cause);
      else respondUnary(server, call, MaintenanceService.Alarm, response.value, cause);
      return;
    case 'auth':
      return response.send(server, call, cause);
    case 'downgrade':
      return respondToDowngrade(server, call, cause);
    case 'v2':
    case 'nothing': {
      // A 3.4 health check succeeds once its proposal has been applied.
      const open = server.calls.get(call);
      if (open?.http?.kind === 'v2' && response.type === 'v2')
        completeV2Call(server, open, response.result, cause);
      if (open?.http?.kind !== 'health') return;
      dropForwarded(server, call);
      sendHealth(server, open, undefined, cause);
      server.calls.close(call);
    }
  }
}

export function failProposal(
  server: ServerState,
  proposal: PendingProposal,
  error: Pick<ApiError, 'code' | 'message'>,
  cause: EventId,
): void {
  if (proposal.waiter.type === 'call') fail(server, proposal.waiter.call, error, cause);
  if (proposal.waiter.type === 'renewal') failRenewal(server, proposal.waiter, error, cause);
}

/**
 * Returns etcd's error for a timed-out proposal. As in etcd, one that never reached Raft because
 * there was no leader fails with the bare context error.
 */
export function proposalTimeoutError(
  server: ServerState,
  proposal: PendingProposal,
  isQueued: boolean,
): Pick<ApiError, 'code' | 'message'> {
  // The v2 API uses its own timeout rather than the proposal's.
  const isV2 =
    proposal.waiter.type === 'call' && server.calls.get(proposal.waiter.call)?.http?.kind === 'v2';
  if (isQueued && !isV2) {
    return {
      code: versionRules(server.config).noLeaderWriteCode,
      message: ERRORS.DeadlineExceeded.message,
    };
  }
  const { now } = server.out;
  const { electedAt } = server.loop;
  const lostAt = electedAt - 2 * server.config.electionMicros;
  if (electedAt > 0 && proposal.startedAt > lostAt && proposal.startedAt < electedAt)
    return ERRORS.TimeoutDueToLeaderFail;
  const { lead, config } = coreOf(server);
  if (lead === server.self) {
    const connected = config.voters.filter(
      (id) => id === server.self || server.peers.isConnectedSince(id, proposal.startedAt, now),
    ).length;
    return connected > config.voters.length / 2
      ? ERRORS.Timeout
      : ERRORS.TimeoutDueToConnectionLost;
  }
  if (lead !== 0n && !server.peers.isConnectedSince(lead, proposal.startedAt, now))
    return ERRORS.TimeoutDueToConnectionLost;
  return ERRORS.Timeout;
}
