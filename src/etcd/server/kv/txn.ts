/**
 * Applies transactions to the state machine (server/etcdserver/apply.go). The comparisons select a
 * path through all nested transactions before anything is written. The operations on that path then
 * run in order, at a single revision. If any is invalid, the whole transaction is rejected.
 */

import { applied, type Applied, applyFailure } from '#etcd/server/responses/applied.ts';
import {
  Compare_CompareResult,
  Compare_CompareTarget,
  type Compare,
  type RangeRequest,
  type RequestOp,
  type ResponseOp,
  type TxnRequest,
  type TxnResponse,
} from '#etcd/api/gen/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { compareBytes, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { assert } from '#base/assert.ts';
import { extended } from '#base/serializable.ts';
import type { KeyValue } from '#etcd/mvcc/keys/record.ts';
import type { MvccStore } from '#etcd/mvcc/store.ts';
import type { WriteTxn } from '#etcd/mvcc/write-txn.ts';
import type { VersionRules } from '#etcd/api/releases/version-rules.ts';
import {
  deleteIn,
  type LeaseLookup,
  putIn,
  rangeIn,
  type ReadView,
  validatePutInTxn,
} from '#etcd/server/kv/put-range-delete.ts';
import { revisionHeader } from '#etcd/server/responses/kv-messages.ts';

/** The branch that a transaction takes, and the paths of its nested transactions in order. */
interface TxnPath {
  readonly succeeded: boolean;
  readonly nested: readonly TxnPath[];
}

/**
 * Reports whether a transaction only reads and so needs no log entry. As in etcd, a nested
 * transaction always counts as a write.
 */
export const isReadOnlyTxn = (r: TxnRequest): boolean =>
  [...r.success, ...r.failure].every(({ request }) => request?.type === 'requestRange');

/** Reports whether every operation is a serializable (local, possibly stale) read. */
export const isSerializableTxn = (r: TxnRequest): boolean =>
  [...r.success, ...r.failure].every(
    ({ request }) => request?.type === 'requestRange' && request.value.serializable,
  );

/** Applies a transaction. */
export function applyTxn(
  store: MvccStore,
  r: TxnRequest,
  leases: LeaseLookup,
  rules: VersionRules,
): Applied<TxnResponse> {
  const path = pathOf(store, r);
  const refusal = validateOps(store, r, path, leases, rules);
  if (refusal !== undefined) return applyFailure(refusal);
  if (isReadOnlyTxn(r))
    return applied({
      ...executeReads(store, r, path, rules),
      header: revisionHeader(store.currentRevision),
    });
  const txn = store.writeTxn();
  const response = execute(txn, r, path, rules);
  const { revision } = txn.end();
  return applied(extended(response, { header: revisionHeader(revision) }));
}

function pathOf(view: ReadView, r: TxnRequest): TxnPath {
  const succeeded = r.compare.every((c) => holds(view, c));
  const nested = branchOf(r, succeeded).flatMap(({ request }) =>
    request?.type === 'requestTxn' ? [pathOf(view, request.value)] : [],
  );
  return { succeeded, nested };
}

const branchOf = (r: TxnRequest, succeeded: boolean): readonly RequestOp[] =>
  succeeded ? r.success : r.failure;

function holds(view: ReadView, c: Compare): boolean {
  const result = view.range({ key: c.key, rangeEnd: c.rangeEnd });
  if (result.type !== 'range') return false;
  if (result.kvs.length === 0)
    return c.target !== Compare_CompareTarget.VALUE && holdsFor(c, undefined);
  return result.kvs.every((kv) => holdsFor(c, kv));
}

function holdsFor(c: Compare, kv: KeyValue | undefined): boolean {
  const order = orderOf(c, kv);
  switch (c.result) {
    case Compare_CompareResult.EQUAL:
      return order === 0;
    case Compare_CompareResult.NOT_EQUAL:
      return order !== 0;
    case Compare_CompareResult.GREATER:
      return order > 0;
    case Compare_CompareResult.LESS:
      return order < 0;
    default:
      return true; // etcd only fails comparisons whose operator it recognizes.
  }
}

/**
 * Compares the key's target field with the expected value. An expected value of the wrong kind is
 * treated as unset.
 */
function orderOf(c: Compare, kv: KeyValue | undefined): number {
  const want = c.targetUnion;
  const number = (
    type: 'version' | 'createRevision' | 'modRevision' | 'lease',
    have: bigint,
  ): number => {
    const wanted = want?.type === type ? want.value : 0n;
    return have < wanted ? -1 : have > wanted ? 1 : 0;
  };
  switch (c.target) {
    case Compare_CompareTarget.VALUE: {
      const wanted: Bytes = want?.type === 'value' ? want.value : EMPTY_BYTES;
      return compareBytes(kv?.value ?? EMPTY_BYTES, wanted);
    }
    case Compare_CompareTarget.VERSION:
      return number('version', BigInt(kv?.version ?? 0));
    case Compare_CompareTarget.CREATE:
      return number('createRevision', BigInt(kv?.createRevision ?? 0));
    case Compare_CompareTarget.MOD:
      return number('modRevision', BigInt(kv?.modRevision ?? 0));
    case Compare_CompareTarget.LEASE:
      return number('lease', kv?.lease ?? 0n);
    default:
      return 0; // An unknown target compares as equal.
  }
}

/**
 * Returns the first error among the operations on the path. Before 3.6, etcd checks all puts before
 * any range.
 */
function validateOps(
  store: MvccStore,
  r: TxnRequest,
  path: TxnPath,
  leases: LeaseLookup,
  { validatesTxnInOrder }: VersionRules,
): ApiError | undefined {
  const putError = ({ request }: RequestOp): ApiError | undefined =>
    request?.type === 'requestPut' ? validatePutInTxn(store, request.value, leases) : undefined;
  const rangeError = ({ request }: RequestOp): ApiError | undefined =>
    request?.type === 'requestRange' ? validateRangeRevision(store, request.value) : undefined;
  return validatesTxnInOrder
    ? firstError(r, path, (op) => putError(op) ?? rangeError(op))
    : (firstError(r, path, putError) ?? firstError(r, path, rangeError));
}

function validateRangeRevision(store: MvccStore, r: RangeRequest): ApiError | undefined {
  if (r.revision === 0n) return undefined;
  if (r.revision > BigInt(store.currentRevision)) return ERRORS.FutureRev;
  return r.revision < BigInt(store.compactRevision) ? ERRORS.Compacted : undefined;
}

function firstError(
  r: TxnRequest,
  path: TxnPath,
  refuse: (op: RequestOp) => ApiError | undefined,
): ApiError | undefined {
  let nested = 0;
  for (const op of branchOf(r, path.succeeded)) {
    const inner = op.request?.type === 'requestTxn' ? path.nested[nested++] : undefined;
    const refusal =
      op.request?.type === 'requestTxn' && inner !== undefined
        ? firstError(op.request.value, inner, refuse)
        : refuse(op);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

type Run = (op: RequestOp) => ResponseOp;

function walk(r: TxnRequest, path: TxnPath, run: Run): TxnResponse {
  let nested = 0;
  const responses = branchOf(r, path.succeeded).map((op): ResponseOp => {
    if (op.request?.type !== 'requestTxn') return run(op);
    const inner = path.nested[nested++];
    assert(inner !== undefined, 'a nested transaction without a path');
    return { response: { type: 'responseTxn', value: walk(op.request.value, inner, run) } };
  });
  return { header: revisionHeader(0), succeeded: path.succeeded, responses };
}

function readOp(view: ReadView, request: RangeRequest, rules: VersionRules): ResponseOp {
  const result = rangeIn(view, request, rules);
  assert(result.ok, () => `a checked range is refused: ${result.ok ? '' : result.error.message}`);
  return { response: { type: 'responseRange', value: result.response } };
}

const executeReads = (
  store: MvccStore,
  r: TxnRequest,
  path: TxnPath,
  rules: VersionRules,
): TxnResponse =>
  walk(r, path, ({ request }) => {
    assert(request?.type === 'requestRange', 'a write in a read-only transaction');
    return readOp(store, request.value, rules);
  });

const execute = (txn: WriteTxn, r: TxnRequest, path: TxnPath, rules: VersionRules): TxnResponse =>
  walk(r, path, ({ request }) => {
    switch (request?.type) {
      case 'requestRange':
        return readOp(txn, request.value, rules);
      case 'requestPut':
        return { response: { type: 'responsePut', value: putIn(txn, request.value) } };
      case 'requestDeleteRange':
        return { response: { type: 'responseDeleteRange', value: deleteIn(txn, request.value) } };
      default:
        return { response: undefined };
    }
  });
