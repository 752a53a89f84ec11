/**
 * Leadership confirmation for lease decisions. A stalled leader, for example on a slow disk, may
 * have been deposed without knowing it. It could revoke leases that its successor renewed, or renew
 * leases that its successor expires (etcd issue 15247, which affects 3.4.23).
 *
 * Since 3.5.13, the leader first confirms its leadership with ReadIndex. 3.5.16 skips this if the
 * loop ticked recently, because confirming every renewal halved throughput. A leader that is only
 * partitioned therefore keeps deciding until it steps down.
 */

import type { EventId } from '#base/brand.ts';
import { coreOf, isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

/** Number of missed ticks after which the loop counts as stalled (EtcdServer.isActive). */
const ACTIVE_TICKS = 3;

/** Reports whether the leader can skip leadership confirmation. */
export const canSkipLeaderCheck = (server: ServerState): boolean =>
  !versionRules(server.config).confirmsLeadership ||
  server.out.now < server.loop.tickedAt + ACTIVE_TICKS * server.config.heartbeatMicros;

/** Reports whether this member is still the leader. Called once the read index is applied. */
export function isStillLeader(server: ServerState, cause: EventId): boolean {
  if (isLeader(server)) return true;
  server.out.log(
    'not-the-leader',
    { 'local-member-id': server.self, lead: coreOf(server).lead },
    cause,
  );
  return false;
}

/** Logs that leadership could not be confirmed. */
export function logLeadershipUnknown(server: ServerState, error: string, cause: EventId): void {
  server.out.log('leadership-unknown', { error }, cause);
}
