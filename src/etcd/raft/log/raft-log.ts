/**
 * The replicated log: stable entries from storage followed by unstable ones, plus the commit and
 * apply indexes. Owned by the core.
 *
 * Invariants: `applied <= applying <= committed <= lastIndex`, and committed entries are never
 * replaced (paper §5.4, figure 3).
 */

import { assert } from '#base/assert.ts';
import { logIndex, term as termOf, type LogIndex, type Term } from '#base/brand.ts';
import { entriesSize, limitEntries, type Entry, type EntryId } from '#etcd/raft/log/entry.ts';
import type { EventSink } from '#etcd/raft/event.ts';
import type { Snapshot } from '#etcd/raft/state.ts';
import {
  COMPACTED,
  storageValue,
  UNAVAILABLE,
  type Storage,
  type StorageResult,
} from '#etcd/raft/log/storage.ts';
import { Unstable } from '#etcd/raft/log/unstable.ts';

const NO_INDEX = logIndex(0);
const NO_TERM = termOf(0);
const minIndex = (a: LogIndex, b: LogIndex): LogIndex => (a < b ? a : b);

export class RaftLog {
  readonly storage: Storage;
  readonly unstable: Unstable;
  /**
   * The paper's commitIndex: every future leader has the entries up to here. Never exceeds the last
   * index. Like `applying` and `applied`, it never decreases while the node runs. It need not be
   * synced, because a restarted node learns it again from the leader.
   */
  committed: LogIndex;
  /** Highest index handed to the application. Never exceeds `committed`. */
  applying: LogIndex;
  /** Highest index that the application has reported as applied. Never exceeds `applying`. */
  applied: LogIndex;
  /** Size in bytes of the entries handed to the application but not yet applied. */
  applyingSize = 0;
  /** Whether handing out entries is paused until some are applied. */
  applyingPaused = false;
  readonly #applyingSizeMax: number;
  readonly #emit: EventSink;

  constructor(storage: Storage, emit: EventSink, applyingSizeMax: number) {
    this.storage = storage;
    this.#emit = emit;
    this.#applyingSizeMax = applyingSizeMax;
    this.unstable = new Unstable(logIndex(storage.lastIndex() + 1), emit);
    this.committed = logIndex(storage.firstIndex() - 1);
    this.applying = this.committed;
    this.applied = this.committed;
  }

  firstIndex(): LogIndex {
    return this.unstable.firstIndex() ?? this.storage.firstIndex();
  }

  lastIndex(): LogIndex {
    return this.unstable.lastIndex() ?? this.storage.lastIndex();
  }

  /** Returns the last entry's ID, or (0, 0) for an empty log. */
  lastId(): EntryId {
    const index = this.lastIndex();
    const at = this.term(index);
    assert(at.ok, () => `the last entry ${index} has no term`);
    return { term: at.value, index };
  }

  /** Returns the term at `index`, which is available in [firstIndex-1, lastIndex]. */
  term(index: LogIndex): StorageResult<Term> {
    const unstable = this.unstable.term(index);
    if (unstable !== undefined) return storageValue(unstable);
    if (index + 1 < this.firstIndex()) return COMPACTED;
    if (index > this.lastIndex()) return UNAVAILABLE;
    return this.storage.term(index);
  }

  /** Returns the term at `index`, or 0 if it is unknown. */
  termOrZero(index: LogIndex): Term {
    const at = this.term(index);
    return at.ok ? at.value : NO_TERM;
  }

  /** Returns whether the log has an entry with this index and term. */
  matches(id: EntryId): boolean {
    const at = this.term(id.index);
    return at.ok && at.value === id.term;
  }

  /**
   * Returns whether a log ending in `id` is at least as up to date as this one (paper §5.4.1). The
   * term comes first, because a long log may consist of entries that a deposed leader never
   * committed.
   */
  isUpToDate(id: EntryId): boolean {
    const last = this.lastId();
    return id.term > last.term || (id.term === last.term && id.index >= last.index);
  }

  /**
   * Appends a leader's entries if the log contains `previous` (paper §5.3). A leader creates one
   * entry per index in its term, so by induction this check makes the logs equal up to the last new
   * entry (Log Matching).
   *
   * - The log is truncated only at a real conflict. A late or duplicated append must not remove
   *   entries that this node has acknowledged since.
   * - The commit index stops at the last new entry. Entries after it have not been checked, and may
   *   be left over from another leader.
   * @returns the index of the last new entry, or undefined if `previous` does not match
   */
  maybeAppend(
    previous: EntryId,
    entries: readonly Entry[],
    leaderCommit: LogIndex,
  ): LogIndex | undefined {
    if (!this.matches(previous)) return undefined;
    const last = logIndex(previous.index + entries.length);
    const conflict = this.findConflict(entries);
    if (conflict !== NO_INDEX) {
      assert(
        conflict > this.committed,
        () => `entry ${conflict} conflict with committed entry [committed(${this.committed})]`,
      );
      const news = entries.slice(conflict - previous.index - 1);
      this.append(news);
      this.#emit({
        type: 'entries-appended',
        first: conflict,
        last,
        term: news.at(-1)?.term ?? NO_TERM,
        proposed: false,
      });
    }
    this.commitTo(minIndex(leaderCommit, last), 'told-by-leader');
    return last;
  }

  /**
   * Appends entries, replacing uncommitted ones from the first new index onward. Returns the last
   * index.
   */
  append(entries: readonly Entry[]): LogIndex {
    const first = entries[0];
    if (first === undefined) return this.lastIndex();
    assert(
      first.index > this.committed,
      () => `after(${first.index - 1}) is out of range [committed(${this.committed})]`,
    );
    this.unstable.truncateAndAppend(entries);
    return this.lastIndex();
  }

  /**
   * Returns the index of the first entry that is missing or has a different term, or 0 if all
   * match.
   */
  findConflict(entries: readonly Entry[]): LogIndex {
    for (const entry of entries) {
      if (this.matches(entry)) continue;
      if (entry.index <= this.lastIndex()) {
        this.#emit({
          type: 'conflict-found',
          index: entry.index,
          existingTerm: this.termOrZero(entry.index),
          conflictingTerm: entry.term,
        });
      }
      return entry.index;
    }
    return NO_INDEX;
  }

  /**
   * Returns the largest index up to `index` whose term is at most `term`. This guesses where two
   * logs match, skipping whole terms at once. The returned term is 0 if unknown. An index past the
   * end of the log is returned unchanged.
   */
  findConflictByTerm(index: LogIndex, term: Term): EntryId {
    for (let i = index; i > 0; i = logIndex(i - 1)) {
      const at = this.term(i);
      if (!at.ok) return { index: i, term: NO_TERM };
      if (at.value <= term) return { index: i, term: at.value };
    }
    return { index: NO_INDEX, term: NO_TERM };
  }

  /** Advances the commit index. Lower values are ignored. */
  commitTo(index: LogIndex, reason: 'told-by-leader' | 'snapshot'): void {
    if (index <= this.committed) return;
    const previous = this.committed;
    this.advanceCommit(index);
    this.#emit({ type: 'commit-advanced', previous, index, reason, acks: [] });
  }

  /**
   * Advances the commit index after a leader has counted a quorum. Unlike {@link commitTo}, the
   * caller emits the event.
   */
  advanceCommit(index: LogIndex): void {
    assert(
      index >= this.committed,
      () => `tocommit(${index}) is below committed(${this.committed})`,
    );
    assert(
      index <= this.lastIndex(),
      () =>
        `tocommit(${index}) is out of range [lastIndex(${this.lastIndex()})]. Was the raft log corrupted, truncated, or lost?`,
    );
    this.committed = index;
  }

  /**
   * Returns whether a received snapshot is not yet durable, and so has not reached the state
   * machine.
   */
  hasPendingSnapshot(): boolean {
    return this.unstable.snapshot !== undefined;
  }

  /**
   * Returns the highest index that may be applied. Without `allowUnstable`, it must also be
   * durable.
   */
  #appliableIndex(allowUnstable: boolean): LogIndex {
    return allowUnstable
      ? this.committed
      : minIndex(this.committed, logIndex(this.unstable.offset - 1));
  }

  /** Returns whether {@link nextCommitted} would return any entries. */
  hasNextCommitted(allowUnstable: boolean): boolean {
    if (this.applyingPaused || this.hasPendingSnapshot()) return false;
    return this.applying < this.#appliableIndex(allowUnstable);
  }

  /** Returns the next committed entries to apply, within the size limit but at least one. */
  nextCommitted(allowUnstable: boolean): readonly Entry[] {
    if (!this.hasNextCommitted(allowUnstable)) return [];
    const sizeMax = this.#applyingSizeMax - this.applyingSize;
    assert(
      sizeMax > 0,
      () =>
        `applying ${this.applyingSize} of at most ${this.#applyingSizeMax} bytes without a pause`,
    );
    const entries = this.slice(
      logIndex(this.applying + 1),
      logIndex(this.#appliableIndex(allowUnstable) + 1),
      sizeMax,
    );
    assert(
      entries.ok,
      () => `entries from ${this.applying + 1} on are committed and not applied, but compacted`,
    );
    return entries.value;
  }

  /** Records that entries up to `index`, totaling `size` bytes, were handed to the application. */
  acceptApplying(index: LogIndex, size: number, allowUnstable: boolean): void {
    assert(
      index >= this.applying && index <= this.committed,
      () =>
        `applying(${index}) is out of range [prevApplying(${this.applying}), committed(${this.committed})]`,
    );
    this.applying = index;
    this.applyingSize += size;
    // Also pause if the limit cut this page short. Otherwise, a little free space would produce
    // many tiny pages.
    this.applyingPaused =
      this.applyingSize >= this.#applyingSizeMax || index < this.#appliableIndex(allowUnstable);
  }

  /** Records that the application has applied up to `index`, releasing `size` outstanding bytes. */
  appliedTo(index: LogIndex, size: number): void {
    assert(
      index <= this.committed && index >= this.applied,
      () =>
        `applied(${index}) is out of range [prevApplied(${this.applied}), committed(${this.committed})]`,
    );
    if (index > this.applied) this.#emit({ type: 'applied', index });
    this.applied = index;
    if (this.applying < index) this.applying = index;
    this.applyingSize = Math.max(0, this.applyingSize - size);
    this.applyingPaused = this.applyingSize >= this.#applyingSizeMax;
  }

  /** Replaces the log with a received snapshot, which is committed by definition. */
  restore(snapshot: Snapshot): void {
    const { unstable } = this;
    this.#emit({
      type: 'snapshot-restore-started',
      committed: this.committed,
      applied: this.applied,
      applying: this.applying,
      unstableOffset: unstable.offset,
      unstableOffsetInProgress: unstable.offsetInProgress,
      unstableEntries: unstable.entries.length,
      index: snapshot.index,
      snapshotTerm: snapshot.term,
    });
    const previous = this.committed;
    this.committed = snapshot.index;
    unstable.restore(snapshot);
    this.#emit({
      type: 'commit-advanced',
      previous,
      index: snapshot.index,
      reason: 'snapshot',
      acks: [],
    });
  }

  /**
   * Returns entries from `lo` to the end, within the size limit but at least one. Returns none if
   * `lo` is lastIndex+1.
   */
  entriesFrom(lo: LogIndex, sizeMax: number): StorageResult<readonly Entry[]> {
    return this.slice(lo, logIndex(this.lastIndex() + 1), sizeMax);
  }

  /** Returns entries in [lo, hi), within the size limit but at least one. */
  slice(lo: LogIndex, hi: LogIndex, sizeMax: number): StorageResult<readonly Entry[]> {
    assert(
      lo <= hi && hi <= this.lastIndex() + 1,
      () => `entries [${lo}, ${hi}) out of bound [${this.firstIndex()}, ${this.lastIndex()}]`,
    );
    if (lo < this.firstIndex()) return COMPACTED;
    const { offset } = this.unstable;
    if (lo >= offset) return storageValue(limitEntries(this.unstable.slice(lo, hi), sizeMax));
    const cut = minIndex(hi, offset);
    const stable = this.storage.entries(lo, cut, sizeMax);
    if (!stable.ok) {
      assert(
        stable.error === 'compacted',
        () => `entries [${lo}, ${cut}) are unavailable from the storage`,
      );
      return stable;
    }
    // If the storage returned fewer entries, the size limit has been reached.
    if (hi <= offset || stable.value.length < cut - lo) return stable;
    const room = sizeMax - entriesSize(stable.value);
    const rest = limitEntries(this.unstable.slice(offset, hi), room);
    // The stable part already satisfies the one-entry minimum.
    return entriesSize(rest) > room ? stable : storageValue([...stable.value, ...rest]);
  }

  /**
   * Returns the pending snapshot or else the storage's, or undefined if none is available right
   * now.
   */
  snapshot(): Snapshot | undefined {
    return this.unstable.snapshot ?? this.storage.snapshot();
  }
}
