/**
 * An atomic write to the store (kvstore_txn.go). All its puts and deletes share one main revision
 * and have sub revisions starting at 0. A transaction without changes does not consume a revision.
 * Reads see the transaction's own writes.
 */

import { appended } from '#base/appended.ts';
import { assert } from '#base/assert.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { leaseId, revision, type LeaseId, type Revision } from '#base/brand.ts';
import { bytesToKey, keyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type { MvccError } from '#etcd/mvcc/errors.ts';
import { keyAt, type KeyHistory } from '#etcd/mvcc/keys/key-index.ts';
import { evaluateRange, type RangeRequest, type RangeResult } from '#etcd/mvcc/range.ts';
import type { Change } from '#etcd/mvcc/keys/record.ts';
import type { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';
import { storeChange, type StoreState } from '#etcd/mvcc/store-state.ts';

/** The result of a write transaction. */
export interface WriteTxnResult {
  /** The store's revision after the transaction. */
  readonly revision: Revision;
  readonly changes: readonly StoredRevision[];
}

const NO_LEASE = leaseId(0n);
const ZERO_REVISION = revision(0);

/** An open write transaction. Call `end` before starting another. */
export class WriteTxn {
  readonly #state: StoreState;
  readonly #main: Revision;
  readonly #onEnd: ((committed: WriteTxnResult) => void) | undefined;
  #changes: StoredRevision[] = [];
  #ended = false;

  /**
   * Use `MvccStore.writeTxn`.
   * @param onEnd called once at the end, after the store's revision has advanced
   */
  constructor(state: StoreState, onEnd?: (committed: WriteTxnResult) => void) {
    assert(!state.writing, 'write transaction: one is already open');
    state.writing = true;
    this.#state = state;
    this.#main = revision(state.currentRevision + 1);
    this.#onEnd = onEnd;
  }

  /** The revision that reads see. Advances with the first change. */
  get revision(): Revision {
    return this.#changes.length > 0 ? this.#main : revision(this.#state.currentRevision);
  }

  get changes(): readonly StoredRevision[] {
    return this.#changes;
  }

  /** Reads a range, including this transaction's changes. */
  range(request: RangeRequest): RangeResult | MvccError {
    const { index, log, compactRevision } = this.#state;
    return evaluateRange({ index, log, currentRevision: this.revision, compactRevision }, request);
  }

  /**
   * Puts a key. The store copies the key and value.
   * @param lease an existing lease, or 0n for none; the key is detached from its previous lease
   * @returns the previous value, or undefined if the key is new
   */
  put(key: Bytes, value: Bytes, lease: LeaseId = NO_LEASE): StoredRevision | undefined {
    assert(!this.#ended, 'write transaction: put after its end');
    const { index, leases } = this.#state;
    const engineKey = bytesToKey(key);
    const history = index.history(engineKey);
    const old = history === undefined ? undefined : this.#current(history);
    const change: Change = {
      key,
      value,
      createRevision: old === undefined ? this.#main : old.createRevision,
      modRevision: this.#main,
      version: old === undefined ? 1 : old.version + 1,
      lease,
      sub: this.#changes.length,
      tombstone: false,
    };
    this.#add(engineKey, change, history);
    if (old !== undefined && old.lease !== NO_LEASE) leases.detach(old.lease, key);
    if (lease !== NO_LEASE) leases.attach(lease, key);
    return old;
  }

  /**
   * Deletes the keys in a range, in key order.
   * @param rangeEnd absent or empty for a single key, or one zero byte for all keys from `key`
   * onward
   * @returns the deleted key-value pairs
   */
  deleteRange(key: Bytes, rangeEnd?: Bytes): readonly StoredRevision[] {
    assert(!this.#ended, 'write transaction: delete after its end');
    const found: { readonly history: KeyHistory; readonly old: StoredRevision }[] = [];
    this.#state.index.visit(keyRange(key, rangeEnd), (history) => {
      const old = this.#current(history);
      if (old !== undefined) found.push({ history, old });
    });
    for (const { history, old } of found) {
      this.#add(history.key, this.#tombstone(old.key), history);
      if (old.lease !== NO_LEASE) this.#state.leases.detach(old.lease, old.key);
    }
    return found.map((f) => f.old);
  }

  /** Commits the changes as the store's latest revision. */
  end(): WriteTxnResult {
    assert(!this.#ended, 'write transaction: ended twice');
    this.#ended = true;
    const state = this.#state;
    state.writing = false;
    if (this.#changes.length > 0) state.currentRevision = this.#main;
    const committed = { revision: revision(state.currentRevision), changes: this.#changes };
    this.#onEnd?.(committed);
    return committed;
  }

  #current(history: KeyHistory): StoredRevision | undefined {
    const ref = keyAt(history);
    return ref === undefined ? undefined : this.#state.log.get(ref);
  }

  #add(engineKey: string, change: Change, history: KeyHistory | undefined): void {
    this.#changes = appended(this.#changes, storeChange(this.#state, change, engineKey, history));
  }

  #tombstone(key: Bytes): Change {
    return {
      key,
      value: EMPTY_BYTES,
      createRevision: ZERO_REVISION,
      modRevision: this.#main,
      version: 0,
      lease: NO_LEASE,
      sub: this.#changes.length,
      tombstone: true,
    };
  }
}
