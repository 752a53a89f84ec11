/**
 * Evaluates range requests with etcd's rules for revision, count, filters, sorting, limit and
 * `more` (apply.go, kvstore_txn.go).
 */

import { compareBytes, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { revision, type Revision } from '#base/brand.ts';
import { keyRange } from '#etcd/mvcc/keys/byte-key.ts';
import { compactedError, futureRevisionError, type MvccError } from '#etcd/mvcc/errors.ts';
import { keyAt, type KeyIndex } from '#etcd/mvcc/keys/key-index.ts';
import type { KeyValue } from '#etcd/mvcc/keys/record.ts';
import type { RevisionLog } from '#etcd/mvcc/keys/revision-log.ts';

export interface RangeRequest {
  readonly key: Bytes;
  /** Absent or empty for a single key, or one zero byte for all keys from `key` onward. */
  readonly rangeEnd?: Bytes;
  /** Zero or less means the latest revision. */
  readonly revision?: number;
  /** Zero or less means no limit. */
  readonly limit?: number;
  /** Whether to stop at the limit instead of counting the rest, which leaves `count` too low. */
  readonly stopsAtLimit?: boolean;
  readonly countOnly?: boolean;
  readonly keysOnly?: boolean;
  /** For an `unknown` order, etcd fetches every key as if to sort, but does not sort. */
  readonly sortOrder?: 'none' | 'ascend' | 'descend' | 'unknown';
  readonly sortTarget?: 'key' | 'version' | 'create' | 'mod' | 'value';
  /** For these four filters, 0 means no bound. */
  readonly minModRevision?: number;
  readonly maxModRevision?: number;
  readonly minCreateRevision?: number;
  readonly maxCreateRevision?: number;
}

export interface RangeResult {
  readonly type: 'range';
  readonly kvs: readonly KeyValue[];
  /** Number of keys in the range at that revision, ignoring the limit and filters. */
  readonly count: number;
  readonly more: boolean;
  /** The store's current revision, not the requested one. */
  readonly revision: Revision;
}

/** The stored changes and their readable revision range. */
export interface RangeSource {
  readonly index: KeyIndex;
  readonly log: RevisionLog;
  readonly currentRevision: number;
  readonly compactRevision: number;
}

/** Evaluates a range request, or returns an error if its revision cannot be read. */
export function evaluateRange(source: RangeSource, request: RangeRequest): RangeResult | MvccError {
  const current = source.currentRevision;
  const asked = request.revision ?? 0;
  if (asked > current) return futureRevisionError(current);
  const at = asked <= 0 ? current : asked;
  if (at < source.compactRevision) return compactedError(source.compactRevision);

  const limit = Math.max(request.limit ?? 0, 0);
  // Fetch one extra key to compute `more`. Filters and sort orders need every key. With a sort
  // target but no order, etcd applies the limit before sorting.
  const fetchMax = needsAll(request) || limit === 0 ? Infinity : limit + 1;
  const bound = source.log.refAfter(at);
  let count = 0;
  let kvs: KeyValue[] = [];
  source.index.visit(keyRange(request.key, request.rangeEnd), (history) => {
    const found = keyAt(history, bound);
    if (found === undefined) return true;
    count++;
    if (request.countOnly !== true && kvs.length < fetchMax)
      kvs.push(source.log.get(found).toKeyValue());
    return request.stopsAtLimit !== true || count < fetchMax;
  });

  if (needsAll(request) || (request.sortTarget ?? 'key') !== 'key')
    kvs = filterAndSort(kvs, request);
  const more = limit > 0 && kvs.length > limit;
  if (more) kvs = kvs.slice(0, limit);
  if (request.keysOnly === true) kvs = kvs.map((kv) => ({ ...kv, value: EMPTY_BYTES }));
  return { type: 'range', kvs, count, more, revision: revision(current) };
}

const needsAll = (r: RangeRequest): boolean =>
  (r.sortOrder ?? 'none') !== 'none' ||
  (r.minModRevision ?? 0) !== 0 ||
  (r.maxModRevision ?? 0) !== 0 ||
  (r.minCreateRevision ?? 0) !== 0 ||
  (r.maxCreateRevision ?? 0) !== 0;

function filterAndSort(all: readonly KeyValue[], r: RangeRequest): KeyValue[] {
  const maxMod = r.maxModRevision ?? 0;
  const minMod = r.minModRevision ?? 0;
  const maxCreate = r.maxCreateRevision ?? 0;
  const minCreate = r.minCreateRevision ?? 0;
  const kvs = all.filter(
    (kv) =>
      (maxMod === 0 || kv.modRevision <= maxMod) &&
      (minMod === 0 || kv.modRevision >= minMod) &&
      (maxCreate === 0 || kv.createRevision <= maxCreate) &&
      (minCreate === 0 || kv.createRevision >= minCreate),
  );
  const target = r.sortTarget ?? 'key';
  // A target without an order sorts ascending. The keys are already in ascending key order.
  const order = r.sortOrder === 'descend' ? -1 : 1;
  if ((target === 'key' && order === 1) || r.sortOrder === 'unknown') return kvs;
  const compare = COMPARE[target];
  return kvs.sort((a, b) => order * compare(a, b));
}

const COMPARE: Readonly<
  Record<'key' | 'version' | 'create' | 'mod' | 'value', (a: KeyValue, b: KeyValue) => number>
> = {
  key: (a, b) => compareBytes(a.key, b.key),
  version: (a, b) => a.version - b.version,
  create: (a, b) => a.createRevision - b.createRevision,
  mod: (a, b) => a.modRevision - b.modRevision,
  value: (a, b) => compareBytes(a.value, b.value),
};
