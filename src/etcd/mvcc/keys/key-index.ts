/**
 * Maps keys to their revisions, like etcd's treeIndex and keyIndex. A key's history is an ordered
 * list of changes. A tombstone ends a generation and the next put starts one, so generations need
 * no separate structure.
 *
 * Invariants: histories are nonempty and strictly increasing by (main, sub). The map holds the
 * tree's histories plus those awaiting insertion.
 */

import { assertDefined, elementAt } from '#base/assert.ts';
import { THRESHOLDS } from '#base/thresholds.ts';
import type { ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import { countWhile } from '#etcd/mvcc/keys/count-while.ts';
import { isTombstone, type ChangeRef } from '#etcd/mvcc/keys/record.ts';
import { ShardedMap } from '#etcd/mvcc/keys/sharded-map.ts';
import type { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';
import BTreeModule from 'sorted-btree';

/** All retained changes of one key. Mutable; owned by the index. */
export interface KeyHistory {
  readonly key: string;
  latest: ChangeRef;
  /** Oldest first. Many keys are written once, and need no array. */
  older: ChangeRef[] | undefined;
  /**
   * The number of older changes that are compacted. Dropping them in every batch would copy a
   * long history again and again.
   */
  compacted: number;
}

/** A history drops its compacted changes once they reach this share. */
const COMPACTED_SHARE_MAX = 1 / 2;

/** Ordered by `<` on strings. */
interface OrderedMap<V> {
  readonly size: number;
  set(key: string, value: V): boolean;
  delete(key: string): boolean;
  /**
   * Visits keys in [low, high), or [low, high] with `includeHigh`. Stops when `visit` returns `{
   * break }`. The map must not change during iteration.
   */
  forRange(
    low: string,
    high: string,
    includeHigh: boolean,
    visit: (key: string, value: V) => { readonly break: number } | undefined,
  ): number;
  maxKey(): string | undefined;
}

type Constructor = new <V>(
  entries: undefined,
  compare: (a: string, b: string) => number,
) => OrderedMap<V>;

/**
 * Resolves the class from the CommonJS library. The default import is the module object in Node and
 * some bundlers, and the class in others.
 */
function resolveConstructor(): Constructor {
  const found: unknown = BTreeModule;
  if (typeof found === 'object' && found !== null && 'default' in found)
    return found.default as Constructor; // the module's default export is the class
  return found as Constructor; // the import is the class itself
}

const Tree = resolveConstructor();
const compareKeys = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** An ordered map with string keys. This is the only module that imports the B-tree library. */
const createOrderedMap = <V>(): OrderedMap<V> => new Tree<V>(undefined, compareKeys);

export class KeyIndex {
  readonly #byKey = new ShardedMap<KeyHistory>();
  readonly #ordered: OrderedMap<KeyHistory> = createOrderedMap();
  /**
   * Histories that are not in the tree yet. Inserting a sorted batch costs half as much, because
   * neighbors share a path. Operations that need key order flush the buffer first.
   */
  #fresh: KeyHistory[] = [];

  /** Number of keys with a history, including deleted keys. */
  get size(): number {
    return this.#byKey.size;
  }

  history(key: string): KeyHistory | undefined {
    return this.#byKey.get(key);
  }

  /**
   * Appends a change to a key's history.
   * @param history the key's history, or undefined if it has none
   */
  append(key: string, ref: ChangeRef, history: KeyHistory | undefined): void {
    if (history === undefined) {
      const fresh = { key, latest: ref, older: undefined, compacted: 0 };
      this.#byKey.set(key, fresh);
      if (this.#fresh.push(fresh) >= THRESHOLDS.pendingKeysMax) this.#flushPending();
      return;
    }
    (history.older ??= []).push(history.latest);
    history.latest = ref;
  }

  /** Inserts the buffered histories into the tree. */
  #flushPending(): void {
    if (this.#fresh.length === 0) return;
    this.#fresh.sort((a, b) => (a.key < b.key ? -1 : 1));
    for (const history of this.#fresh) this.#ordered.set(history.key, history);
    this.#fresh = [];
  }

  /**
   * Visits the histories in a range in key order. The index must not change during iteration.
   * @param visit returns false to stop
   */
  visit(range: ByteKeyRange, visit: (history: KeyHistory) => boolean | void): void {
    if (range.end === undefined) {
      const one = this.#byKey.get(range.start);
      if (one !== undefined) visit(one);
      return;
    }
    this.#flushPending();
    const high = range.end === '' ? this.#ordered.maxKey() : range.end;
    if (high === undefined || high < range.start) return;
    this.#ordered.forRange(range.start, high, range.end === '', (_, history) =>
      visit(history) === false ? { break: 0 } : undefined,
    );
  }

  /**
   * Removes and returns the changes in a batch that a compaction at `revision` discards. Each key
   * keeps its changes after `revision`, plus the latest one at or below it unless that is a
   * tombstone. The caller passes batches in order, so unreadable changes remain in the index until
   * their batch is processed.
   * @param changes in order, at or below `revision`
   * @param bound the log's `refAfter(revision)`
   * @param keepTombstoneAtRevision etcd 3.5.16 keeps a tombstone at exactly the compact revision;
   * 3.4.23 does not
   */
  compact(
    changes: ReadonlyMap<ChangeRef, StoredRevision>,
    revision: number,
    bound: ChangeRef,
    keepTombstoneAtRevision: boolean,
  ): ReadonlySet<ChangeRef> {
    const gone = new Set<ChangeRef>();
    this.#flushPending();
    for (const [ref, change] of changes) {
      const history = assertDefined(this.#byKey.get(change.indexKey), 'history of a change');
      if (
        newestBelow(history, bound) === ref &&
        (!change.tombstone || (keepTombstoneAtRevision && change.modRevision === revision))
      )
        continue;
      gone.add(ref);
      this.#dropOldest(history);
    }
    return gone;
  }

  #dropOldest(history: KeyHistory): void {
    const { key, older } = history;
    if (older === undefined) {
      this.#byKey.delete(key);
      this.#ordered.delete(key);
    } else if (++history.compacted >= older.length * COMPACTED_SHARE_MAX) {
      history.older = history.compacted < older.length ? older.slice(history.compacted) : undefined;
      history.compacted = 0;
    }
  }
}

/** Returns a key's newest change whose reference is below `bound`. */
export function newestBelow(history: KeyHistory, bound: ChangeRef): ChangeRef | undefined {
  const { latest, older, compacted } = history;
  if (latest < bound) return latest;
  if (older === undefined) return undefined;
  const count = countWhile(older.length, (i) => elementAt(older, i) < bound);
  return count > compacted ? older[count - 1] : undefined;
}

/**
 * Returns the put that gave a key its value at a revision, or undefined if it did not exist then.
 * @param bound the log's `refAfter` that revision; by default, the latest revision
 */
export function keyAt(history: KeyHistory, bound = Infinity): ChangeRef | undefined {
  const ref = newestBelow(history, bound);
  return ref === undefined || isTombstone(ref) ? undefined : ref;
}
