/** Revocation of expired leases by the leader. */

import type { EventId, LeaseId } from '#base/brand.ts';
import { canSkipLeaderCheck } from '#etcd/server/lease/confirm-leadership.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { proposeInternal } from '#etcd/server/proposals/propose.ts';

/** Revokes expired leases, confirming leadership first if necessary. */
export function revokeExpired(
  server: ServerState,
  leases: readonly LeaseId[],
  cause: EventId,
): void {
  if (leases.length === 0) return;
  if (canSkipLeaderCheck(server)) revoke(server, leases, cause);
  else server.reads.next.push({ type: 'revoke', leases, event: cause, since: server.out.now });
}

/** Proposes revoking the leases. This member must be the leader. */
export function revoke(server: ServerState, leases: readonly LeaseId[], cause: EventId): void {
  for (const id of leases) {
    server.metrics.add('leasesExpired');
    proposeInternal(server, { leaseRevoke: { ID: id } }, cause);
  }
}

/** Skips revocation when leadership is lost or unconfirmed. The lessor retries the leases later. */
export function ignoreRevoke(server: ServerState, cause: EventId): void {
  server.out.log('revoke-ignored', { 'local-member-id': server.self }, cause);
}
