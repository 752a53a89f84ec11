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
import { resolveCaller } from '#etcd/server/proposals/caller-identity.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

type RequiredAccess = 'user' | 'root';

const REQUIRED_ACCESS: ReadonlyMap<string, RequiredAccess> = new Map<string, RequiredAccess>([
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
export function checkMethodAccess(
  server: ServerState,
  call: OpenCall,
  body: Bytes,
): ApiError | undefined {
  if (!server.machine.auth.isEnabled || !versionRules(server.config).guardsMethods)
    return undefined;
  const need = requiredAccessOf(call.method, body);
  if (need === undefined) return undefined;
  const who = resolveCaller(server, call);
  if (!who.ok) return who.error;
  if (who.info.username === '') return ERRORS.UserEmpty;
  return need === 'root' ? server.machine.auth.checkAdmin(who.info) : undefined;
}

function requiredAccessOf(method: string, body: Bytes): RequiredAccess | undefined {
  if (method !== MaintenanceService.Alarm.path) return REQUIRED_ACCESS.get(method);
  return AlarmRequest.decode(body).action === AlarmRequest_AlarmAction.GET ? 'user' : 'root';
}

/**
 * Returns an error unless the caller may renew the lease, which requires write access to all its
 * keys.
 */
export const checkLeaseRenewPermission = (
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
  id: bigint,
): ApiError | undefined => checkLeasesPermission(server, call, [id], 'write');

/** Returns an error unless the caller may list leases. */
export const checkLeaseListPermission = (
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
): ApiError | undefined =>
  checkLeasesPermission(
    server,
    call,
    server.machine.lessor.list().map(({ id }) => BigInt(id)),
    'read',
  );

function checkLeasesPermission(
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
  ids: readonly bigint[],
  what: 'read' | 'write',
): ApiError | undefined {
  if (!server.machine.auth.isEnabled || !versionRules(server.config).guardsLeaseUse)
    return undefined;
  const who = resolveCaller(server, call);
  if (!who.ok) return who.error;
  if (who.info.username === '') return ERRORS.UserEmpty;
  for (const id of ids) {
    const refusal = checkAttachedKeys(server, who.info, id, what);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

function checkAttachedKeys(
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
