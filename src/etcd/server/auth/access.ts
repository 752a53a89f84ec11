/**
 * Per-method authorization, enforced from 3.6 when auth is enabled. Earlier releases allow several
 * of these calls without a user. Key permissions are checked at apply or read time
 * (permissions.ts).
 */

import { AlarmRequest, AlarmRequest_AlarmAction } from '#etcd/api/gen/rpc.ts';
import { ClusterService, KVService, LeaseService, MaintenanceService } from '#etcd/api/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import type { AuthInfo } from '#etcd/auth/auth-store.ts';
import { leaseId } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { whoAsks } from '#etcd/server/proposals/caller-identity.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

type Need = 'user' | 'root';

const NEEDS: ReadonlyMap<string, Need> = new Map<string, Need>([
  [KVService.Compact.path, 'root'],
  [MaintenanceService.MoveLeader.path, 'root'],
  [MaintenanceService.Downgrade.path, 'root'],
  [MaintenanceService.Status.path, 'user'],
  [ClusterService.MemberList.path, 'user'],
  [LeaseService.LeaseGrant.path, 'user'],
  [LeaseService.LeaseRevoke.path, 'user'],
  [LeaseService.LeaseTimeToLive.path, 'user'],
]);

/** Returns an error if the caller may not use this method. */
export function refuseCaller(
  server: ServerState,
  call: OpenCall,
  body: Bytes,
): ApiError | undefined {
  if (!server.machine.auth.isEnabled || !versionRules(server.config).guardsAllCalls)
    return undefined;
  const need = needOf(call.method, body);
  if (need === undefined) return undefined;
  const who = whoAsks(server, call);
  if (!who.ok) return who.error;
  if (who.info.username === '') return ERRORS.UserEmpty;
  return need === 'root' ? server.machine.auth.refuseAdmin(who.info) : undefined;
}

function needOf(method: string, body: Bytes): Need | undefined {
  if (method !== MaintenanceService.Alarm.path) return NEEDS.get(method);
  return AlarmRequest.decode(body).action === AlarmRequest_AlarmAction.GET ? 'user' : 'root';
}

/**
 * Returns an error unless the caller may renew the lease, which requires write access to all its
 * keys.
 */
export const refuseRenewal = (
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
  id: bigint,
): ApiError | undefined => refuseLeases(server, call, [id], 'write');

/** Returns an error unless the caller may list leases. */
export const refuseLeaseList = (
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
): ApiError | undefined =>
  refuseLeases(
    server,
    call,
    server.machine.lessor.list().map(({ id }) => BigInt(id)),
    'read',
  );

function refuseLeases(
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
  ids: readonly bigint[],
  what: 'read' | 'write',
): ApiError | undefined {
  if (!server.machine.auth.isEnabled || !versionRules(server.config).guardsAllCalls)
    return undefined;
  const who = whoAsks(server, call);
  if (!who.ok) return who.error;
  if (who.info.username === '') return ERRORS.UserEmpty;
  for (const id of ids) {
    const refusal = refuseKeys(server, who.info, id, what);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

function refuseKeys(
  server: ServerState,
  who: AuthInfo,
  id: bigint,
  what: 'read' | 'write',
): ApiError | undefined {
  for (const key of server.machine.lessor.get(leaseId(id))?.keys ?? []) {
    const refusal = server.machine.auth.refuse(who, what, key, EMPTY_BYTES);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}
