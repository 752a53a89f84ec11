/**
 * The MVCC store with watch support. Committed writes reach synced watchers immediately, but
 * responses stay buffered until drained, so there are no callbacks. The member calls `syncWatchers`
 * every 100 ms while `needsSync` is true, and `serveVictims` 10 ms after `victimsHaveRoom` becomes
 * true.
 */

import { MvccStore, type MvccOptions } from '#etcd/mvcc/store.ts';
import type { StoreState } from '#etcd/mvcc/store-state.ts';
import {
  createWatchState,
  notify,
  addToGroup,
  serveVictims,
  streamOf,
  syncWatchers,
  type WatchState,
} from '#etcd/mvcc/watch/watch-sync.ts';
import { streamHandle, WatchStream } from '#etcd/mvcc/watch/watch-stream.ts';
import type { WriteTxnResult, WriteTxn } from '#etcd/mvcc/write-txn.ts';
import { STREAM_BUFFER_MAX, type StreamState, type Watcher } from '#etcd/mvcc/watch/watcher.ts';

export class WatchableStore extends MvccStore {
  readonly #watches: WatchState;

  /**
   * Creates an empty store, or restores one from a decoded `state` and `watches` (see
   * store-codec.ts and watch-codec.ts).
   */
  constructor(options: MvccOptions, state?: StoreState, watches: WatchState = createWatchState()) {
    super(options, state);
    this.#watches = watches;
  }

  override writeTxn(onEnd?: (committed: WriteTxnResult) => void): WriteTxn {
    return super.writeTxn((committed) => {
      if (committed.changes.length > 0)
        notify(this.#watches, committed.revision, committed.changes);
      onEnd?.(committed);
    });
  }

  /** Opens a watch stream. IDs start at 1. */
  openStream(): WatchStream {
    const stream: StreamState = {
      id: this.#watches.nextStream++,
      watchers: new Map(),
      buffer: [],
      nextWatchId: 0,
    };
    this.#watches.streams.set(stream.id, stream);
    return new WatchStream(this, this.#watches, stream);
  }

  /** Returns a handle to an open stream, for example after a restore. */
  stream(id: number): WatchStream {
    return streamHandle(this, this.#watches, id);
  }

  /** Returns the IDs of streams with buffered responses, oldest stream first. */
  streamsWithResponses(): readonly number[] {
    const ids: number[] = [];
    for (const stream of this.#watches.streams.values())
      if (stream.buffer.length > 0) ids.push(stream.id);
    return ids;
  }

  /** Whether any watcher is still reading history. */
  get needsSync(): boolean {
    return this.#watches.unsynced.size > 0;
  }

  /** Whether any watcher's last batch did not fit in its stream's buffer. */
  get hasVictims(): boolean {
    return this.#watches.victims.size > 0;
  }

  /** Whether any victim's stream now has buffer space. */
  get victimsHaveRoom(): boolean {
    for (const watcher of this.#watches.victims.keys())
      if (streamOf(this.#watches, watcher).buffer.length < STREAM_BUFFER_MAX) return true;
    return false;
  }

  /** Returns the unsynced watchers whose stream buffer is full. */
  unsyncedWithoutRoom(): readonly Watcher[] {
    return [...this.#watches.unsynced].filter(
      (watcher) => streamOf(this.#watches, watcher).buffer.length >= STREAM_BUFFER_MAX,
    );
  }

  get streamCount(): number {
    return this.#watches.streams.size;
  }

  /** Watcher counts by state, for metrics and visualization. */
  get watcherCounts(): {
    readonly synced: number;
    readonly unsynced: number;
    readonly victims: number;
  } {
    return {
      synced: this.#watches.synced.size,
      unsynced: this.#watches.unsynced.size,
      victims: this.#watches.victims.size,
    };
  }

  /**
   * Runs one pass over unsynced watchers. After a snapshot, some may be waiting for future
   * revisions.
   */
  syncWatchers(): void {
    syncWatchers(this.#watches, this);
  }

  /** Retries delivery to the victims. */
  serveVictims(): void {
    serveVictims(this.#watches, this.currentRevision);
  }

  /**
   * Replaces the store's state when a snapshot is installed (etcd's Restore). Synced watchers
   * continue through the new history from their current revision.
   *
   * Deviation: etcd rewinds them to their start, so they receive duplicate events.
   */
  replaceState(state: StoreState): void {
    const next = this.currentRevision + 1;
    this.adoptState(state);
    const synced = [...this.#watches.synced.all()];
    this.#watches.synced.clear();
    for (const watcher of synced) {
      watcher.restored = true;
      watcher.minRevision = Math.max(watcher.minRevision, next);
      addToGroup(this.#watches, watcher, 'unsynced');
    }
  }

  /** Exposes the watch state to watch-codec.ts. */
  watches(): WatchState {
    return this.#watches;
  }
}
