/** The leader's revoking of leases whose time is over. */

import type { EventId, LeaseId } from '#base/brand.ts';
import { isSureToLead } from '#etcd/server/lease/confirm-leadership.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { proposeOwn } from '#etcd/server/proposals/propose.ts';

/** Ends leases whose time is over, at once or when the leadership is confirmed. */
export function revokeExpired(
  server: ServerState,
  leases: readonly LeaseId[],
  cause: EventId,
): void {
  if (leases.length === 0) return;
  if (isSureToLead(server)) revoke(server, leases, cause);
  else server.reads.next.push({ type: 'revoke', leases, event: cause, since: server.out.now });
}

/** This member leads. */
export function revoke(server: ServerState, leases: readonly LeaseId[], cause: EventId): void {
  for (const id of leases) {
    server.metrics.add('leasesExpired');
    proposeOwn(server, { leaseRevoke: { ID: id } }, cause);
  }
}

/** It does not lead, or does not know. The leases are looked at again (Lessor's retry). */
export function ignoreRevoke(server: ServerState, cause: EventId): void {
  server.out.log('revoke-ignored', { 'local-member-id': server.self }, cause);
}
