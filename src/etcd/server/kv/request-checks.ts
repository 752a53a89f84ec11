/**
 * Request validation that etcd performs before proposing or reading
 * (server/etcdserver/api/v3rpc/key.go).
 */

import { ERRORS, type ApiError, Code } from '#etcd/api/errors.ts';
import type { VersionRules } from '#etcd/api/releases/version-rules.ts';
import { hasOverlappingWrites } from '#etcd/server/kv/txn-intervals.ts';
import {
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
  type DeleteRangeRequest,
  type PutRequest,
  type RangeRequest,
  type RequestOp,
  type TxnRequest,
} from '#etcd/api/gen/rpc.ts';

/** A validation error, or undefined if the request is well-formed. */
export type RequestCheckResult = ApiError | undefined;

const INVALID_SORT: ApiError = {
  code: Code.InvalidArgument,
  message: 'etcdserver: invalid sort option',
  effect: 'definite',
};
const [ORDERS, TARGETS] = [
  Object.values<number>(RangeRequest_SortOrder),
  Object.values<number>(RangeRequest_SortTarget),
];

export function checkRange(r: RangeRequest, rules: VersionRules): RequestCheckResult {
  if (r.key.length === 0) return ERRORS.EmptyKey;
  return rules.refusesUnknownSorts &&
    !(ORDERS.includes(r.sortOrder) && TARGETS.includes(r.sortTarget))
    ? INVALID_SORT
    : undefined;
}

const unsupportedInStream = (feature: string): ApiError => ({
  code: Code.Unimplemented,
  message: `RangeStream does not support ${feature}`,
  effect: 'definite',
});

export function checkRangeStream(r: RangeRequest, rules: VersionRules): RequestCheckResult {
  const refusal = checkRange(r, rules);
  if (refusal !== undefined) return refusal;
  const isAscendingByKey =
    r.sortOrder === RangeRequest_SortOrder.ASCEND && r.sortTarget === RangeRequest_SortTarget.KEY;
  if (r.sortOrder !== RangeRequest_SortOrder.NONE && !isAscendingByKey)
    return unsupportedInStream('custom sort orders');
  const bounds = [r.minModRevision, r.maxModRevision, r.minCreateRevision, r.maxCreateRevision];
  return bounds.some((bound) => bound !== 0n) ? unsupportedInStream('revision filters') : undefined;
}

export function checkPut(r: PutRequest): RequestCheckResult {
  if (r.key.length === 0) return ERRORS.EmptyKey;
  if (r.ignoreValue && r.value.length > 0) return ERRORS.ValueProvided;
  if (r.ignoreLease && r.lease !== 0n) return ERRORS.LeaseProvided;
  return undefined;
}

export const checkDelete = (r: DeleteRangeRequest): RequestCheckResult =>
  r.key.length === 0 ? ERRORS.EmptyKey : undefined;

/** @param maxOps `--max-txn-ops`; nested transactions get the budget left by their parents */
export function checkTxn(r: TxnRequest, maxOps: number, rules: VersionRules): RequestCheckResult {
  const refusal = checkTxnShape(r, maxOps, rules);
  if (refusal !== undefined) return refusal;
  return hasOverlappingWrites(r.success) || hasOverlappingWrites(r.failure)
    ? ERRORS.DuplicateKey
    : undefined;
}

function checkTxnShape(r: TxnRequest, maxOps: number, rules: VersionRules): RequestCheckResult {
  const ops = Math.max(r.compare.length, r.success.length, r.failure.length);
  if (ops > maxOps) return ERRORS.TooManyOps;
  if (r.compare.some((c) => c.key.length === 0)) return ERRORS.EmptyKey;
  for (const op of [...r.success, ...r.failure]) {
    const refusal = checkOp(op, maxOps - ops, rules);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

function checkOp(op: RequestOp, maxOps: number, rules: VersionRules): RequestCheckResult {
  switch (op.request?.type) {
    case 'requestRange':
      return checkRange(op.request.value, rules);
    case 'requestPut':
      return checkPut(op.request.value);
    case 'requestDeleteRange':
      return checkDelete(op.request.value);
    case 'requestTxn':
      return checkTxnShape(op.request.value, maxOps, rules);
    case undefined:
      return ERRORS.KeyNotFound; // etcd's error for an empty operation.
  }
}
