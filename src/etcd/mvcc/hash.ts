/**
 * etcd's two CRC-32C hashes (hash.go, kvstore.go, backend.go). HashKV covers the stored changes up
 * to a revision and is equal on healthy members. Hash covers every bucket of the backend.
 */

import { compareBytes, utf8, type Bytes } from '#base/bytes.ts';
import { revision, type Revision } from '#base/brand.ts';
import { Writer } from '#base/codec.ts';
import { crc32c } from '#base/crc32c.ts';
import { COST, workThrough, type Work } from '#base/work.ts';
import { compactedError, futureRevisionError, type MvccError } from '#etcd/mvcc/errors.ts';
import {
  encodeBackendKey,
  encodeKeyValue,
  encodeRevision,
  writeHashInput,
} from '#etcd/mvcc/keys/key-value-codec.ts';
import { MVCC_RULES, type StoreState } from '#etcd/mvcc/store-state.ts';
import { ShardedMap } from '#etcd/mvcc/keys/sharded-map.ts';
import type { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';

export interface HashKvResult {
  readonly type: 'hash';
  /** Unsigned 32-bit. */
  readonly hash: number;
  /** -1 before the first compaction. */
  readonly compactRevision: number;
  readonly currentRevision: Revision;
  /** The revision that was hashed. */
  readonly hashRevision: Revision;
}

interface Pair {
  readonly key: Bytes;
  readonly value: Bytes;
}

/** A backend bucket, with its pairs sorted by key. */
export interface BackendBucket<Pairs extends Iterable<Pair> = readonly Pair[]> {
  readonly name: string;
  readonly pairs: Pairs;
}

/** A bucket whose pairs may be encoded on demand. */
export type BucketView = BackendBucket<Iterable<Pair>>;

const KEY_BUCKET = 'key';
const META_BUCKET = 'meta';

/**
 * Hashes all changes up to `at`. Changes at or below the compact revision count only if a
 * compaction at `at` would keep them, unless it would keep nothing. Observed on 3.4.23: after
 * compaction, older versions of a key are excluded even if they are still stored.
 * @param at 0 for the latest revision. 3.4.23 rejects the compact revision itself, while 3.5
 * rejects only lower ones.
 */
export function* hashKv(state: StoreState, at: number): Work<HashKvResult | MvccError> {
  const { compactRevision, currentRevision } = state;
  const refused = MVCC_RULES[state.profile].hashesCompactRevision
    ? at < compactRevision
    : at <= compactRevision;
  if (at > 0 && refused) return compactedError(compactRevision);
  if (at > currentRevision) return futureRevisionError(currentRevision);
  const upTo = at === 0 ? currentRevision : Math.max(at, 0); // a negative revision covers nothing
  const changes = state.log.view(0, upTo);
  const live = yield* livePositions(compactRevision > 0 ? changes : []);
  let hash = crc32c(utf8(KEY_BUCKET));
  let position = -1;
  const pair = new Writer();
  yield* workThrough(changes, (c) => {
    position++;
    if (live.size > 0 && c.modRevision <= compactRevision && live.get(c.indexKey) !== position)
      return COST.record;
    writeHashInput(pair, c);
    hash = pair.crc(hash);
    return COST.record + pair.length * COST.checksumByte;
  });
  return {
    type: 'hash',
    hash,
    compactRevision,
    currentRevision: revision(currentRevision),
    hashRevision: revision(upTo),
  };
}

/**
 * Maps each key that exists after the changes to the position of its last one. The store's index
 * knows this too, but it changes while the hash is computed.
 */
function* livePositions(changes: Iterable<StoredRevision>): Work<ShardedMap<number>> {
  const live = new ShardedMap<number>();
  let position = 0;
  yield* workThrough(changes, ({ indexKey, tombstone }) => {
    if (tombstone) live.delete(indexKey);
    else live.set(indexKey, position);
    position++;
    return COST.record;
  });
  return live;
}

/**
 * Returns all buckets as they are now, sorted by name.
 * @param others buckets outside the store, in any order, including empty ones
 * @param meta additional pairs for the `meta` bucket
 */
export function backendBuckets(
  state: StoreState,
  others: readonly BackendBucket[],
  meta: BackendBucket['pairs'] = [],
): readonly BucketView[] {
  const changes = state.log.view(0, Infinity);
  const own: BucketView[] = [
    {
      name: KEY_BUCKET,
      pairs: {
        *[Symbol.iterator]() {
          for (const c of changes) yield { key: encodeBackendKey(c), value: encodeKeyValue(c) };
        },
      },
    },
    {
      name: META_BUCKET,
      pairs: [...metaPairs(state), ...meta].sort((a, b) => compareBytes(a.key, b.key)),
    },
  ];
  return [...own, ...others].sort((a, b) => compareBytes(utf8(a.name), utf8(b.name)));
}

/** Hashes the names, keys and values of buckets, in the given order. */
export function* hashBuckets(buckets: readonly BucketView[]): Work<number> {
  let hash = 0;
  const add = ({ key, value }: Pair): number => {
    hash = crc32c(value, crc32c(key, hash));
    return COST.copyRecord + value.length * COST.checksumByte;
  };
  for (const { name, pairs } of buckets) {
    hash = crc32c(utf8(name), hash);
    yield* workThrough(pairs, add);
  }
  return hash;
}

/** Returns the compaction markers. etcd excludes the consistent index from the hash. */
function metaPairs(state: StoreState): Pair[] {
  const pairs: Pair[] = [];
  if (state.finishedCompactRevision >= 0)
    pairs.push({
      key: utf8('finishedCompactRev'),
      value: encodeRevision(state.finishedCompactRevision, 0),
    });
  if (state.compactRevision >= 0)
    pairs.push({
      key: utf8('scheduledCompactRev'),
      value: encodeRevision(state.compactRevision, 0),
    });
  return pairs;
}
