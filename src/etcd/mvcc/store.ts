/**
 * etcd's multiversion key-value store. Each change is kept under its revision until compaction, and
 * an ordered index maps keys to their changes. Any revision from the compact revision onward can be
 * read. Watchers are in watchable-store.ts.
 */

import { revision, type LeaseId, type Revision } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { finish, type Work } from '#base/work.ts';
import { bytesToKey } from '#etcd/mvcc/keys/byte-key.ts';
import { compact, compactStep, type ScheduledCompaction } from '#etcd/mvcc/compaction.ts';
import type { DbSize } from '#etcd/mvcc/db-size.ts';
import type { MvccError } from '#etcd/mvcc/errors.ts';
import {
  backendBuckets,
  hashBuckets,
  hashKv,
  type BackendBucket,
  type HashKvResult,
} from '#etcd/mvcc/hash.ts';
import { keyAt, newestBelow } from '#etcd/mvcc/keys/key-index.ts';
import { evaluateRange, type RangeRequest, type RangeResult } from '#etcd/mvcc/range.ts';
import type { KeyValue, LeaseLinks } from '#etcd/mvcc/keys/record.ts';
import type { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';
import {
  INITIAL_COMPACTION_HASH,
  createStoreState,
  NO_LEASES,
  type MvccProfile,
  type StoreState,
} from '#etcd/mvcc/store-state.ts';
import { WriteTxn, type WriteTxnResult } from '#etcd/mvcc/write-txn.ts';

export interface MvccOptions {
  readonly profile: MvccProfile;
  /** Notified when keys are attached to or detached from leases. */
  readonly leases?: LeaseLinks;
}

export class MvccStore {
  #state: StoreState;

  /**
   * Creates an empty store at revision 1.
   * @param state decoded state to use instead, with its own profile and lease links
   */
  constructor(options: MvccOptions, state?: StoreState) {
    this.#state = state ?? createStoreState(options.profile, options.leases ?? NO_LEASES);
  }

  get profile(): MvccProfile {
    return this.#state.profile;
  }

  get currentRevision(): Revision {
    return revision(this.#state.currentRevision);
  }

  /** Revision of the last scheduled compaction, or -1. */
  get compactRevision(): number {
    return this.#state.compactRevision;
  }

  /** Whether a physical pass is pending. If so, call {@link compactStep}. */
  get isCompacting(): boolean {
    return this.#state.pendingCompactions.length > 0;
  }

  /** Revision of the last finished compaction, or -1. */
  get finishedCompactRevision(): number {
    return this.#state.finishedCompactRevision;
  }

  /** Number of stored changes, including those awaiting compaction. */
  get storedRevisions(): number {
    return this.#state.log.length;
  }

  /** Number of keys that exist or still have a history. */
  get indexedKeys(): number {
    return this.#state.index.size;
  }

  /** Modeled size of the database file. */
  get size(): DbSize {
    return this.#state.size;
  }

  range(request: RangeRequest): RangeResult | MvccError {
    return evaluateRange(this.#state, request);
  }

  /**
   * Returns a key at a revision (the latest by default), or undefined if it does not exist or the
   * revision cannot be read.
   */
  get(key: Bytes, at = 0): KeyValue | undefined {
    const result = evaluateRange(this.#state, { key, revision: at });
    return result.type === 'range' ? result.kvs[0] : undefined;
  }

  /**
   * Opens a write transaction. Only one may be open at a time.
   * @param onEnd called when it ends, after the revision has advanced
   */
  writeTxn(onEnd?: (committed: WriteTxnResult) => void): WriteTxn {
    return new WriteTxn(this.#state, onEnd);
  }

  /** Runs a put in its own transaction. */
  put(key: Bytes, value: Bytes, lease?: LeaseId): WriteTxnResult {
    const txn = this.writeTxn();
    txn.put(key, value, lease);
    return txn.end();
  }

  /** Runs a delete in its own transaction. */
  deleteRange(key: Bytes, rangeEnd?: Bytes): WriteTxnResult {
    const txn = this.writeTxn();
    txn.deleteRange(key, rangeEnd);
    return txn.end();
  }

  /** Schedules a compaction. Reads below `at` fail from now on. */
  compact(at: number): ScheduledCompaction | MvccError {
    return compact(this.#state, at);
  }

  /**
   * Runs one batch of the physical pass. Returns whether to call again after a pause, and any
   * compaction that finished.
   * @param batch number of stored changes to examine
   */
  compactStep(batch?: number): ReturnType<typeof compactStep> {
    return compactStep(this.#state, batch);
  }

  /** Restarts pending compactions after the process exits, and marks their hashes as unusable. */
  interruptCompactions(): void {
    const state = this.#state;
    state.pendingCompactions = state.pendingCompactions.map(({ revision: at }) => ({
      revision: at,
      follows: false,
    }));
    state.compactionCursor = 0;
    state.compactionHash = INITIAL_COMPACTION_HASH;
  }

  /** Runs the physical pass to completion. */
  finishCompaction(): void {
    while (compactStep(this.#state).hasMore);
  }

  /**
   * Computes etcd's HashKV at once.
   * @param at 0 for the latest revision
   */
  hashKv(at: number): HashKvResult | MvccError {
    return finish(hashKv(this.#state, at));
  }

  /**
   * Computes etcd's Hash of the whole backend.
   * @param others all buckets except `key` and `meta`
   */
  hashBackend(others: readonly BackendBucket[], meta?: BackendBucket['pairs']): Work<number> {
    return hashBuckets(backendBuckets(this.#state, others, meta));
  }

  /** Returns the stored changes with main revisions in [from, to], in order. */
  changesBetween(from: number, to: number): readonly StoredRevision[] {
    return this.#state.log.between(from, to);
  }

  /** Returns the first keys that have a history, in the form of byte-key.ts. */
  firstKeys(limit: number): readonly string[] {
    const keys: string[] = [];
    this.#state.index.visit({ start: '', end: '' }, ({ key }) => keys.push(key) < limit);
    return keys.slice(0, limit);
  }

  /** Yields a key's retained changes up to a main revision, newest first. */
  *history(key: Bytes, upTo = Infinity): Generator<StoredRevision> {
    const { index, log } = this.#state;
    const history = index.history(bytesToKey(key));
    if (history === undefined) return;
    let ref = newestBelow(history, log.refAfter(upTo));
    for (; ref !== undefined; ref = newestBelow(history, ref)) yield log.get(ref);
  }

  /**
   * Returns the keys attached to leases, in key order, so that the lessor can reattach them after a
   * restart.
   */
  leasedKeys(): readonly { readonly key: Bytes; readonly lease: LeaseId }[] {
    const found: { readonly key: Bytes; readonly lease: LeaseId }[] = [];
    this.#state.index.visit({ start: '', end: '' }, (history) => {
      const ref = keyAt(history);
      const kv = ref === undefined ? undefined : this.#state.log.get(ref);
      if (kv !== undefined && kv.lease !== 0n) found.push({ key: kv.key, lease: kv.lease });
    });
    return found;
  }

  /** Replaces the value of a stored put. Only an injected fault does this. */
  corrupt(change: StoredRevision, value: Bytes): void {
    const { log, size } = this.#state;
    const corrupted = log.copy({
      ...change.toKeyValue(),
      value,
      sub: change.sub,
      tombstone: false,
    });
    size.replaced(log.replace(corrupted), corrupted);
  }

  protected adoptState(state: StoreState): void {
    this.#state = state;
  }

  /** Exposes the internal state to store-codec.ts. */
  state(): StoreState {
    return this.#state;
  }
}
