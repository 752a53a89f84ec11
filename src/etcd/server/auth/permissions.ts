/**
 * Authorization checks. Tokens are validated by the member that receives a call, and permissions
 * are checked when a request is applied or served.
 */

import { rawAuthError, resolveCaller } from '#etcd/server/proposals/caller-identity.ts';
import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import type {
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from '#etcd/api/gen/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import type { AuthInfo } from '#etcd/auth/auth-store.ts';
import { leaseId } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

type PermissionResult = ApiError | undefined;

const checkRangePermission = (
  server: ServerState,
  who: AuthInfo,
  r: Pick<RangeRequest, 'key' | 'rangeEnd'>,
): PermissionResult => server.machine.auth.refuse(who, 'read', r.key, r.rangeEnd);

function checkPutPermission(server: ServerState, who: AuthInfo, r: PutRequest): PermissionResult {
  const { auth } = server.machine;
  return (
    auth.refuse(who, 'write', r.key, EMPTY_BYTES) ??
    checkLeasePermission(server, who, r.lease) ??
    (r.prevKv ? auth.refuse(who, 'read', r.key, EMPTY_BYTES) : undefined)
  );
}

/** Using a lease requires write access to all its keys. */
function checkLeasePermission(server: ServerState, who: AuthInfo, id: bigint): PermissionResult {
  const lease = id === 0n ? undefined : server.machine.lessor.get(leaseId(id));
  for (const key of lease?.keys ?? []) {
    const refusal = server.machine.auth.refuse(who, 'write', key, EMPTY_BYTES);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

const checkDeletePermission = (
  server: ServerState,
  who: AuthInfo,
  r: DeleteRangeRequest,
): PermissionResult =>
  server.machine.auth.refuse(who, 'write', r.key, r.rangeEnd) ??
  (r.prevKv ? checkRangePermission(server, who, r) : undefined);

function checkOpPermission(
  server: ServerState,
  who: AuthInfo,
  { request }: RequestOp,
): PermissionResult {
  switch (request?.type) {
    case 'requestRange':
      return checkRangePermission(server, who, request.value);
    case 'requestPut':
      if (versionRules(server.config).guardsPutOptionsInTxn)
        return checkPutPermission(server, who, request.value);
      return server.machine.auth.refuse(who, 'write', request.value.key, EMPTY_BYTES);
    case 'requestDeleteRange':
      return checkDeletePermission(server, who, request.value);
    // 3.4.23 and 3.5.16 do not check nested transactions, so any user's are applied.
    case 'requestTxn':
      return versionRules(server.config).guardsNestedTxns
        ? checkTxnPermission(server, who, request.value)
        : undefined;
    case undefined:
      return undefined;
  }
}

function checkTxnPermission(server: ServerState, who: AuthInfo, r: TxnRequest): PermissionResult {
  for (const compare of r.compare) {
    const refusal = checkRangePermission(server, who, compare);
    if (refusal !== undefined) return refusal;
  }
  for (const op of [...r.success, ...r.failure]) {
    const refusal = checkOpPermission(server, who, op);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

/** Checks permissions at apply time for the user recorded in the entry. */
export function checkEntryPermission(
  server: ServerState,
  r: InternalRaftRequest,
): PermissionResult {
  if (!server.machine.auth.isEnabled || server.machine.alarms.isPastAuth) return undefined;
  const who: AuthInfo = {
    username: r.header?.username ?? '',
    revision: Number(r.header?.authRevision ?? 0n),
  };
  if (r.put !== undefined) return checkPutPermission(server, who, r.put);
  if (r.deleteRange !== undefined) return checkDeletePermission(server, who, r.deleteRange);
  if (r.txn !== undefined) return checkTxnPermission(server, who, r.txn);
  if (r.leaseRevoke !== undefined) return checkLeasePermission(server, who, r.leaseRevoke.ID);
  return undefined;
}

/** Checks permissions when a read is served. */
export function checkReadPermission(
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
  request: { readonly range: RangeRequest } | { readonly txn: TxnRequest },
): PermissionResult {
  const who = resolveCaller(server, call);
  if (!who.ok) return who.error;
  if (!server.machine.auth.isEnabled) return undefined;
  return 'range' in request
    ? checkRangePermission(server, who.info, request.range)
    : checkTxnPermission(server, who.info, request.txn);
}

/** Returns an error unless the caller may read all of a lease's keys. */
export function checkLeaseKeysPermission(
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
  id: bigint,
): PermissionResult {
  if (!server.machine.auth.isEnabled) return undefined;
  const who = resolveCaller(server, call);
  if (!who.ok) return who.error;
  if (who.info.username === '') return ERRORS.UserEmpty;
  for (const key of server.machine.lessor.get(leaseId(id))?.keys ?? []) {
    const refusal = server.machine.auth.refuse(who.info, 'read', key, EMPTY_BYTES);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

/** Returns an error unless the caller may watch the range. */
export function checkWatchPermission(
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
  range: Pick<RangeRequest, 'key' | 'rangeEnd'>,
): PermissionResult {
  const who = resolveCaller(server, call);
  // For an open-ended range, etcd up to 3.5.16 checks only the start key.
  const isFirstOnly =
    range.rangeEnd.length === 1 &&
    range.rangeEnd[0] === 0 &&
    !versionRules(server.config).guardsOpenEndedWatches;
  return who.ok
    ? checkRangePermission(
        server,
        who.info,
        isFirstOnly ? { ...range, rangeEnd: EMPTY_BYTES } : range,
      )
    : who.error;
}

/** Returns an error unless the caller may change the membership. */
export function checkMembershipPermission(
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
): PermissionResult {
  const who = resolveCaller(server, call);
  return who.ok ? server.machine.auth.checkAdmin(who.info) : who.error;
}

/**
 * Returns an error unless the caller may use maintenance RPCs. 3.4 and 3.5 send these errors
 * without a code.
 */
export function checkMaintenancePermission(
  server: ServerState,
  call: Pick<OpenCall, 'token'>,
): PermissionResult {
  const refusal = checkMembershipPermission(server, call);
  return refusal === undefined || versionRules(server.config).maintenanceErrorsHaveCodes
    ? refusal
    : rawAuthError(refusal);
}
