/**
 * Lease calls that bypass the log: keep-alives and TTL queries, which depend only on the leader's
 * clock. Other members forward them (forwarding.ts).
 */

import { LeaseKeepAliveRequest, LeaseTimeToLiveRequest } from '#etcd/api/gen/rpc.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import type { Bytes } from '#base/bytes.ts';
import { respondUnary, fail } from '#etcd/server/responses/respond.ts';
import { checkLeaseListPermission, checkLeaseRenewPermission } from '#etcd/server/auth/access.ts';
import { checkLeaseKeysPermission } from '#etcd/server/auth/permissions.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { submitLeaseRequest } from '#etcd/server/lease/forwarding.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

/** Opens a keep-alive stream and handles its first request, if any. */
export function openLeaseKeepAlive(server: ServerState, call: OpenCall, body: Bytes): void {
  if (body.length > 0) leaseKeepAlive(server, call, body);
}

export function leaseKeepAlive(server: ServerState, call: OpenCall, body: Bytes): void {
  const { ID: id } = LeaseKeepAliveRequest.decode(body);
  const refusal = checkLeaseRenewPermission(server, call, id);
  if (refusal === undefined) submitLeaseRequest(server, call, { type: 'renew', id });
  else fail(server, call.id, refusal, call.event);
}

export function leaseTimeToLive(server: ServerState, call: OpenCall, body: Bytes): void {
  const request = LeaseTimeToLiveRequest.decode(body);
  const refusal =
    request.keys && versionRules(server.config).guardsKeysOfLeases
      ? checkLeaseKeysPermission(server, call, request.ID)
      : undefined;
  if (refusal !== undefined) return fail(server, call.id, refusal, call.event);
  submitLeaseRequest(server, call, { type: 'remaining', id: request.ID, withKeys: request.keys });
}

export function leaseList(server: ServerState, call: OpenCall): void {
  const refusal = checkLeaseListPermission(server, call);
  if (refusal !== undefined) return fail(server, call.id, refusal, call.event);
  const leases = server.machine.lessor.list().map(({ id }) => ({ ID: BigInt(id) }));
  respondUnary(
    server,
    call.id,
    LeaseService.LeaseLeases,
    { header: undefined, leases },
    call.event,
  );
}
