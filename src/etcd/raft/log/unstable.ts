/**
 * The part of the log that is not yet known to be durable: an optional snapshot, and entries from
 * `offset` onward. Data handed out for writing is "in progress" until it is reported stable. With
 * asynchronous storage, several writes may be in progress at once. Owned by the log.
 *
 * Invariant: `offset <= offsetInProgress <= offset + entries.length`.
 */

import { assert } from '#base/assert.ts';
import { logIndex, type LogIndex, type Term } from '#base/brand.ts';
import type { Entry, EntryId } from '#etcd/raft/log/entry.ts';
import type { EventSink } from '#etcd/raft/event.ts';
import type { Snapshot } from '#etcd/raft/state.ts';

export interface UnstableState {
  readonly snapshot: Snapshot | undefined;
  readonly snapshotInProgress: boolean;
  readonly entries: readonly Entry[];
  readonly offset: LogIndex;
  readonly offsetInProgress: LogIndex;
}

export class Unstable {
  snapshot: Snapshot | undefined = undefined;
  snapshotInProgress = false;
  entries: Entry[] = [];
  offset: LogIndex;
  /** Entries below this index have been handed out for writing. */
  offsetInProgress: LogIndex;
  readonly #emit: EventSink;

  constructor(offset: LogIndex, emit: EventSink) {
    this.offset = offset;
    this.offsetInProgress = offset;
    this.#emit = emit;
  }

  /** Restores the state from a checkpoint. */
  restoreState(state: UnstableState): void {
    this.snapshot = state.snapshot;
    this.snapshotInProgress = state.snapshotInProgress;
    this.entries = [...state.entries];
    this.offset = state.offset;
    this.offsetInProgress = state.offsetInProgress;
  }

  /** Returns the log's first index if there is an unstable snapshot. */
  firstIndex(): LogIndex | undefined {
    return this.snapshot === undefined ? undefined : logIndex(this.snapshot.index + 1);
  }

  /** Returns the log's last index if there are unstable entries or a snapshot. */
  lastIndex(): LogIndex | undefined {
    if (this.entries.length > 0) return logIndex(this.offset + this.entries.length - 1);
    return this.snapshot?.index;
  }

  /** Returns the term at `index` if that entry is unstable. */
  term(index: LogIndex): Term | undefined {
    if (index < this.offset) return this.snapshot?.index === index ? this.snapshot.term : undefined;
    return this.entries[index - this.offset]?.term;
  }

  /** Returns the entries that are not being written yet. */
  nextEntries(): readonly Entry[] {
    return this.entries.slice(this.offsetInProgress - this.offset);
  }

  /** Returns whether {@link nextEntries} would return any entries. */
  hasNextEntries(): boolean {
    return this.entries.length > this.offsetInProgress - this.offset;
  }

  /** Returns the snapshot unless it is already being written. */
  nextSnapshot(): Snapshot | undefined {
    return this.snapshotInProgress ? undefined : this.snapshot;
  }

  /** Marks all entries and the snapshot as being written. */
  acceptInProgress(): void {
    this.offsetInProgress = logIndex(this.offset + this.entries.length);
    if (this.snapshot !== undefined) this.snapshotInProgress = true;
  }

  /**
   * Marks entries up to `id` as durable. No write in progress may replace them. Ignored if the
   * entry has since been replaced, because its replacement is still being written and the storage
   * would return the old one.
   */
  stableTo(id: EntryId): void {
    const term = this.term(id.index);
    if (term === undefined) {
      this.#emit({ type: 'stable-entry-missing', index: id.index });
    } else if (id.index < this.offset) {
      this.#emit({ type: 'stable-entry-in-snapshot', index: id.index });
    } else if (term !== id.term) {
      this.#emit({
        type: 'stable-entry-mismatched',
        index: id.index,
        term: id.term,
        unstableTerm: term,
      });
    } else {
      this.entries = this.entries.slice(id.index + 1 - this.offset);
      this.offset = logIndex(id.index + 1);
      if (this.offsetInProgress < this.offset) this.offsetInProgress = this.offset;
      this.#emit({ type: 'entries-durable', index: id.index, term });
    }
  }

  /** Marks the snapshot at `index` as durable. */
  stableSnapshotTo(index: LogIndex): void {
    if (this.snapshot?.index !== index) return;
    this.snapshot = undefined;
    this.snapshotInProgress = false;
  }

  /** Replaces the contents with a received snapshot. */
  restore(snapshot: Snapshot): void {
    this.offset = logIndex(snapshot.index + 1);
    this.offsetInProgress = this.offset;
    this.entries = [];
    this.snapshot = snapshot;
    this.snapshotInProgress = false;
  }

  /** Appends entries, replacing existing ones from the first new index onward. */
  truncateAndAppend(entries: readonly Entry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    const from = first.index;
    if (from === this.offset + this.entries.length) {
      for (const entry of entries) this.entries.push(entry);
    } else if (from <= this.offset) {
      this.#emit({ type: 'unstable-replaced', index: from });
      this.entries = [...entries];
      this.offset = from;
      this.offsetInProgress = from;
    } else {
      this.#emit({ type: 'unstable-truncated', index: from });
      assert(
        from < this.offset + this.entries.length,
        () =>
          `gap in the log: it ends at ${this.offset + this.entries.length - 1}, appended from ${from}`,
      );
      this.entries = [...this.entries.slice(0, from - this.offset), ...entries];
      // Writes in progress from this index are obsolete, so the entries must be handed out again.
      if (from < this.offsetInProgress) this.offsetInProgress = from;
    }
  }

  /** Unstable entries in [lo, hi), which must be within the unstable part. */
  slice(lo: LogIndex, hi: LogIndex): readonly Entry[] {
    const end = this.offset + this.entries.length;
    assert(
      lo <= hi && lo >= this.offset && hi <= end,
      () => `unstable entries [${lo}, ${hi}) requested, available: [${this.offset}, ${end})`,
    );
    return this.entries.slice(lo - this.offset, hi - this.offset);
  }
}
