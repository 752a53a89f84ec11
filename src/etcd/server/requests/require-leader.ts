/**
 * Calls with `hasleader` metadata (clientv3.WithRequireLeader;
 * server/etcdserver/api/v3rpc/interceptor.go). They are rejected while this member has no leader.
 * Open streams end after three consecutive checks find no leader. Checks run once per election
 * timeout, counted from the member's start.
 */

import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { methodByPath, WatchService } from '#etcd/api/rpc.ts';
import { NO_NODE, simTime, type EventId, type SimTime } from '#base/brand.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import { closeWatchStream } from '#etcd/server/watch/streams.ts';

/** Number of consecutive checks without a leader before streams end (maxNoLeaderCnt). */
const MAX_NO_LEADER_CHECKS = 3;

/** Returns an error if the call requires a leader and there is none. */
export const checkRequiredLeader = (
  server: ServerState,
  call: Pick<OpenCall, 'requireLeader'>,
): ApiError | undefined =>
  call.requireLeader === true && coreOf(server).lead === NO_NODE ? ERRORS.NoLeader : undefined;

/**
 * Returns when streams that require a leader will end unless one is elected, or 0 if there is a
 * leader or no such stream.
 */
export function noLeaderAt(server: ServerState): SimTime {
  const { leaderLostAt, knownLead } = server.loop;
  if (knownLead !== NO_NODE || !server.calls.someRequireLeader) return simTime(0);
  const { electionMicros } = server.config;
  const looksBefore = Math.floor((leaderLostAt - server.info.now) / electionMicros);
  return simTime(server.info.now + (looksBefore + MAX_NO_LEADER_CHECKS) * electionMicros);
}

/** Ends the streams that require a leader once the timer expires. */
export function onNoLeaderTimer(server: ServerState, cause: EventId): void {
  const at = noLeaderAt(server);
  if (at === 0 || server.out.now < at) return;
  for (const call of server.calls.requiringLeader()) {
    if (methodByPath(call.method)?.kind === 'unary') continue;
    if (call.method === WatchService.Watch.path) closeWatchStream(server, call.id);
    fail(server, call.id, ERRORS.NoLeader, cause);
  }
}
