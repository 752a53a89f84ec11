/**
 * Requests used by etcd's lock and election recipes (client/v3/concurrency). Each waiter creates
 * the key `name/lease`, and the oldest key holds the lock.
 */

import {
  Compare_CompareResult,
  Compare_CompareTarget,
  RangeRequest,
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
  TxnRequest,
  WatchCreateRequest,
  WatchRequest,
  type PutRequest,
  type RequestOp,
} from '#etcd/api/gen/rpc.ts';
import { concatBytes, EMPTY_BYTES, utf8, type Bytes } from '#base/bytes.ts';

const SLASH = Uint8Array.of(0x2f);
/** The byte after `/`, which ends the range of keys with the prefix `name/`. */
const AFTER_SLASH = Uint8Array.of(0x30);

/** Returns a waiter's key: `name/` followed by the lease ID in hex. */
export const waiterKey = (name: Bytes, lease: bigint): Bytes =>
  concatBytes([name, SLASH, utf8(lease < 0n ? `-${(-lease).toString(16)}` : lease.toString(16))]);

/** Returns the key range of all waiters. */
export const waiterKeyRange = (name: Bytes): { readonly key: Bytes; readonly rangeEnd: Bytes } => ({
  key: concatBytes([name, SLASH]),
  rangeEnd: concatBytes([name, AFTER_SLASH]),
});

/** Builds a request for the oldest key, which is the owner's. */
export const ownerRange = (name: Bytes): RangeRequest =>
  RangeRequest.create({
    ...waiterKeyRange(name),
    limit: 1n,
    sortOrder: RangeRequest_SortOrder.ASCEND,
    sortTarget: RangeRequest_SortTarget.CREATE,
  });

/** Builds a request for the newest key created before `revision`, which is the one to wait for. */
export const predecessorRange = (name: Bytes, revision: bigint): RangeRequest =>
  RangeRequest.create({
    ...waiterKeyRange(name),
    limit: 1n,
    sortOrder: RangeRequest_SortOrder.DESCEND,
    sortTarget: RangeRequest_SortTarget.CREATE,
    maxCreateRevision: revision - 1n,
  });

const rangeOp = (value: RangeRequest): RequestOp => ({ request: { type: 'requestRange', value } });
const putOp = (key: Bytes, value: Bytes, lease: bigint): RequestOp => {
  const put: PutRequest = {
    key,
    value,
    lease,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  };
  return { request: { type: 'requestPut', value: put } };
};

/**
 * Builds a transaction that creates the waiter's key, or reads it if it exists. For a lock, it also
 * reads the owner.
 */
export function enqueueTxn(key: Bytes, value: Bytes, lease: bigint, ownerOf?: Bytes): TxnRequest {
  const owner = ownerOf === undefined ? [] : [rangeOp(ownerRange(ownerOf))];
  return TxnRequest.create({
    compare: [createdAt(key, 0n)],
    success: [putOp(key, value, lease), ...owner],
    failure: [rangeOp(RangeRequest.create({ key })), ...owner],
  });
}

const createdAt = (key: Bytes, revision: bigint): TxnRequest['compare'][number] => ({
  result: Compare_CompareResult.EQUAL,
  target: Compare_CompareTarget.CREATE,
  key,
  targetUnion: { type: 'createRevision', value: revision },
  rangeEnd: EMPTY_BYTES,
});

/** Builds a transaction that updates the key if its create revision is still `revision`. */
export const proclaimTxn = (
  key: Bytes,
  revision: bigint,
  value: Bytes,
  lease: bigint,
): TxnRequest =>
  TxnRequest.create({ compare: [createdAt(key, revision)], success: [putOp(key, value, lease)] });

/** Builds a transaction that deletes the key if its create revision is still `revision`. */
export const resignTxn = (key: Bytes, revision: bigint): TxnRequest =>
  TxnRequest.create({
    compare: [createdAt(key, revision)],
    success: [
      {
        request: {
          type: 'requestDeleteRange',
          value: { key, rangeEnd: EMPTY_BYTES, prevKv: false },
        },
      },
    ],
  });

/** Builds the request for a single watcher on its own stream. */
export const watchFrom = (
  startRevision: bigint,
  key: Bytes,
  rangeEnd: Bytes = EMPTY_BYTES,
): WatchRequest =>
  WatchRequest.create({
    requestUnion: {
      type: 'createRequest',
      value: WatchCreateRequest.create({ key, rangeEnd, startRevision }),
    },
  });
