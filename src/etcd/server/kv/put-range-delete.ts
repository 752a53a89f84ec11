/**
 * Applies puts, deletes and ranges to the state machine, with etcd's responses
 * (server/etcdserver/apply.go). Errors here occur after the entry is committed, so every member
 * rejects the request the same way.
 */

import { applied, type Applied, applyFailure } from '#etcd/server/responses/applied.ts';
import type {
  DeleteRangeRequest,
  DeleteRangeResponse,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
} from '#etcd/api/gen/rpc.ts';
import type { VersionRules } from '#etcd/api/releases/version-rules.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { leaseId, type LeaseId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { MvccError } from '#etcd/mvcc/errors.ts';
import type { RangeRequest as EngineRange, RangeResult } from '#etcd/mvcc/range.ts';
import type { KeyValue } from '#etcd/mvcc/keys/record.ts';
import type { WriteTxn } from '#etcd/mvcc/write-txn.ts';
import {
  revisionHeader,
  toApiError,
  toEngineRange,
  toKeyValueMessage,
  toRangeResponse,
} from '#etcd/server/responses/kv-messages.ts';

/** The part of the lessor that writes need. */
export interface LeaseLookup {
  has(id: LeaseId): boolean;
}

/** Source for a range read: the store or an open transaction. */
export interface ReadView {
  range(request: EngineRange): RangeResult | MvccError;
}

const current = (view: ReadView, key: Bytes): KeyValue | undefined => {
  const result = view.range({ key });
  return result.type === 'range' ? result.kvs[0] : undefined;
};

const refuseMissingKey = (view: ReadView, r: PutRequest): ApiError | undefined =>
  (r.ignoreValue || r.ignoreLease) && current(view, r.key) === undefined
    ? ERRORS.KeyNotFound
    : undefined;

const refuseMissingLease = (r: PutRequest, leases: LeaseLookup): ApiError | undefined =>
  r.lease !== 0n && !leases.has(leaseId(r.lease)) ? ERRORS.LeaseNotFound : undefined;

/**
 * Returns the error for a put that cannot be applied. As in etcd, a missing lease takes precedence
 * over a missing key.
 */
export const validatePut = (
  view: ReadView,
  r: PutRequest,
  leases: LeaseLookup,
): ApiError | undefined => refuseMissingLease(r, leases) ?? refuseMissingKey(view, r);

/** Validates a put in a transaction, where a missing key takes precedence. */
export const validatePutInTxn = (
  view: ReadView,
  r: PutRequest,
  leases: LeaseLookup,
): ApiError | undefined => refuseMissingKey(view, r) ?? refuseMissingLease(r, leases);

/** Applies a put in an open transaction. The request must have passed {@link validatePut}. */
export function putIn(txn: WriteTxn, r: PutRequest): PutResponse {
  const before = r.ignoreValue || r.ignoreLease ? current(txn, r.key) : undefined;
  const value = r.ignoreValue && before !== undefined ? before.value : r.value;
  const lease = r.ignoreLease && before !== undefined ? before.lease : leaseId(r.lease);
  const old = txn.put(r.key, value, lease);
  return {
    header: revisionHeader(txn.revision),
    prevKv: r.prevKv && old !== undefined ? toKeyValueMessage(old) : undefined,
  };
}

/** Deletes a key range in an open transaction. */
export function deleteIn(txn: WriteTxn, r: DeleteRangeRequest): DeleteRangeResponse {
  const old = txn.deleteRange(r.key, r.rangeEnd);
  return {
    header: revisionHeader(txn.revision),
    deleted: BigInt(old.length),
    prevKvs: r.prevKv ? old.map(toKeyValueMessage) : [],
  };
}

export function rangeIn(
  view: ReadView,
  r: RangeRequest,
  { keysOnlyOmitsLeases }: VersionRules,
): Applied<RangeResponse> {
  const request = toEngineRange(r);
  const result = view.range(request);
  if (result.type !== 'range') return applyFailure(toApiError(result));
  const response = toRangeResponse(result);
  // etcd serves such a read from its in-memory index, which has neither values nor leases.
  const isFromIndex = keysOnlyOmitsLeases && r.keysOnly && request.sortTarget !== 'value';
  return applied(
    isFromIndex ? { ...response, kvs: response.kvs.map((kv) => ({ ...kv, lease: 0n })) } : response,
  );
}
