/**
 * Who asks, and whether they may: tokens at the member that takes a call, permissions where a request is applied or
 * served.
 */

import { bareAuthError, whoAsks } from '#etcd/server/proposals/who-asks.ts';
import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import type { DeleteRangeRequest, PutRequest, RangeRequest, RequestOp, TxnRequest } from '#etcd/api/gen/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import type { AuthInfo } from '#etcd/auth/auth-store.ts';
import { leaseId } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { Parts } from '#etcd/server/state/parts.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

type Refusal = ApiError | undefined;

const refuseRange = (m: Parts, who: AuthInfo, r: Pick<RangeRequest, 'key' | 'rangeEnd'>): Refusal =>
  m.machine.auth.refuse(who, 'read', r.key, r.rangeEnd);

function refusePut(m: Parts, who: AuthInfo, r: PutRequest): Refusal {
  const { auth } = m.machine;
  return (
    auth.refuse(who, 'write', r.key, EMPTY_BYTES) ??
    refuseLease(m, who, r.lease) ??
    (r.prevKv ? auth.refuse(who, 'read', r.key, EMPTY_BYTES) : undefined)
  );
}

/** Whoever touches a lease must be allowed to write all of its keys. */
function refuseLease(m: Parts, who: AuthInfo, id: bigint): Refusal {
  const lease = id === 0n ? undefined : m.machine.lessor.get(leaseId(id));
  for (const key of lease?.keys ?? []) {
    const refusal = m.machine.auth.refuse(who, 'write', key, EMPTY_BYTES);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

const refuseDelete = (m: Parts, who: AuthInfo, r: DeleteRangeRequest): Refusal =>
  m.machine.auth.refuse(who, 'write', r.key, r.rangeEnd) ?? (r.prevKv ? refuseRange(m, who, r) : undefined);

function refuseOp(m: Parts, who: AuthInfo, { request }: RequestOp): Refusal {
  switch (request?.type) {
    case 'requestRange':
      return refuseRange(m, who, request.value);
    case 'requestPut':
      if (versionRules(m.config).guardsAllCalls) return refusePut(m, who, request.value);
      return m.machine.auth.refuse(who, 'write', request.value.key, EMPTY_BYTES);
    case 'requestDeleteRange':
      return refuseDelete(m, who, request.value);
    case 'requestTxn': // neither 3.4.23 nor 3.5.16 looks into a nested one: what it does is done whoever asks
      return versionRules(m.config).guardsAllCalls ? refuseTxn(m, who, request.value) : undefined;
    case undefined:
      return undefined;
  }
}

function refuseTxn(m: Parts, who: AuthInfo, r: TxnRequest): Refusal {
  for (const compare of r.compare) {
    const refusal = refuseRange(m, who, compare);
    if (refusal !== undefined) return refusal;
  }
  for (const op of [...r.success, ...r.failure]) {
    const refusal = refuseOp(m, who, op);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

/** Why an entry's request is refused where it is applied; the entry says who asked. */
export function refuseEntry(m: Parts, r: InternalRaftRequest): Refusal {
  if (!m.machine.auth.isEnabled || m.machine.alarms.isPastAuth) return undefined;
  const who: AuthInfo = { username: r.header?.username ?? '', revision: Number(r.header?.authRevision ?? 0n) };
  if (r.put !== undefined) return refusePut(m, who, r.put);
  if (r.deleteRange !== undefined) return refuseDelete(m, who, r.deleteRange);
  if (r.txn !== undefined) return refuseTxn(m, who, r.txn);
  if (r.leaseRevoke !== undefined) return refuseLease(m, who, r.leaseRevoke.ID);
  return undefined;
}

/** Why a read is refused where it is served. */
export function refuseRead(
  m: Parts,
  call: Pick<OpenCall, 'token'>,
  request: { readonly range: RangeRequest } | { readonly txn: TxnRequest },
): Refusal {
  const who = whoAsks(m, call);
  if (!who.ok) return who.error;
  if (!m.machine.auth.isEnabled) return undefined;
  return 'range' in request ? refuseRange(m, who.info, request.range) : refuseTxn(m, who.info, request.txn);
}

/** Why someone is not told the keys of a lease: all of them must be his to read. */
export function refuseKeysOfLease(m: Parts, call: Pick<OpenCall, 'token'>, id: bigint): Refusal {
  if (!m.machine.auth.isEnabled) return undefined;
  const who = whoAsks(m, call);
  if (!who.ok) return who.error;
  if (who.info.username === '') return ERRORS.UserEmpty;
  for (const key of m.machine.lessor.get(leaseId(id))?.keys ?? []) {
    const refusal = m.machine.auth.refuse(who.info, 'read', key, EMPTY_BYTES);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

/** Why a watch is refused. */
export function refuseWatch(m: Parts, call: Pick<OpenCall, 'token'>, range: Pick<RangeRequest, 'key' | 'rangeEnd'>): Refusal {
  const who = whoAsks(m, call);
  // Of a watch from a key on, etcd up to 3.5.16 looks at that key alone.
  const isFirstOnly = range.rangeEnd.length === 1 && range.rangeEnd[0] === 0 && !versionRules(m.config).guardsAllCalls;
  return who.ok ? refuseRange(m, who.info, isFirstOnly ? { ...range, rangeEnd: EMPTY_BYTES } : range) : who.error;
}

/** Why someone may not change the membership. */
export function refuseOperator(m: Parts, call: Pick<OpenCall, 'token'>): Refusal {
  const who = whoAsks(m, call);
  return who.ok ? m.machine.auth.refuseAdmin(who.info) : who.error;
}

/** Why someone may not use a maintenance call: 3.4 and 3.5 give these errors without a code. */
export function refuseMaintenance(m: Parts, call: Pick<OpenCall, 'token'>): Refusal {
  const refusal = refuseOperator(m, call);
  return refusal === undefined || versionRules(m.config).guardsAllCalls ? refusal : bareAuthError(refusal);
}
