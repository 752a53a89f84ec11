/** A client's watch stream: its watchers and its response buffer (watchStream in watcher.go). */

import { assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { revision as revisionOf, type Revision } from '#base/brand.ts';
import { keyRange } from '#etcd/mvcc/keys/byte-key.ts';
import {
  DUPLICATE_WATCH_ID,
  EMPTY_WATCHER_RANGE,
  WATCHER_NOT_EXIST,
  type MvccError,
} from '#etcd/mvcc/errors.ts';
import type { WatchEvent } from '#etcd/mvcc/keys/record.ts';
import type { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';
import type { MvccStore } from '#etcd/mvcc/store.ts';
import { removeFromGroup, addToGroup, type WatchState } from '#etcd/mvcc/watch/watch-sync.ts';
import {
  STREAM_BUFFER_MAX,
  type StreamState,
  type Watcher,
  type WatchResponse,
} from '#etcd/mvcc/watch/watcher.ts';

export interface WatchRequest {
  readonly key: Bytes;
  /** Absent or empty for a single key, or one zero byte for all keys from `key` onward. */
  readonly rangeEnd?: Bytes;
  /** First revision to watch. 0 watches only future changes. */
  readonly startRevision?: number;
  /** Requested ID. If 0, the stream assigns one, starting at 0. */
  readonly watchId?: number;
  readonly noPut?: boolean;
  readonly noDelete?: boolean;
  /** Whether to include the previous value with each event, if it is still available. */
  readonly prevKv?: boolean;
}

/** The result of creating a watcher. Its responses come from `drain`. */
export interface WatchCreated {
  readonly type: 'created';
  readonly watchId: number;
  /** The store's revision at creation. */
  readonly revision: Revision;
}

/** Watch ID of a progress notification for the whole stream. */
const WHOLE_STREAM = -1;

/**
 * A handle to a stream. The store owns the state, so that a restored store can return the same
 * streams.
 */
export class WatchStream {
  readonly #store: MvccStore;
  readonly #state: WatchState;
  readonly #stream: StreamState;

  /** Use `WatchableStore.openStream` or `.stream`. */
  constructor(store: MvccStore, state: WatchState, stream: StreamState) {
    this.#store = store;
    this.#state = state;
    this.#stream = stream;
  }

  get id(): number {
    return this.#stream.id;
  }

  /**
   * Returns the watchers in creation order, including ended ones. Used for visualization and
   * progress notifications.
   */
  watchers(): readonly Watcher[] {
    return [...this.#stream.watchers.values()];
  }

  /** Responses waiting to be drained, at most STREAM_BUFFER_MAX. */
  get buffered(): number {
    return this.#stream.buffer.length;
  }

  /** Creates a watcher. Rejects an empty range or a duplicate ID. */
  watch(request: WatchRequest): WatchCreated | MvccError {
    const range = keyRange(request.key, request.rangeEnd);
    if (range.end !== undefined && range.end !== '' && range.start >= range.end)
      return EMPTY_WATCHER_RANGE;
    const id = this.#chooseId(request.watchId ?? 0);
    if (id === undefined) return DUPLICATE_WATCH_ID;
    const start = request.startRevision ?? 0;
    const current = this.#store.currentRevision;
    const isSynced = start === 0 || start > current;
    const watcher: Watcher = {
      stream: this.#stream.id,
      id,
      range,
      startRevision: start,
      noPut: request.noPut ?? false,
      noDelete: request.noDelete ?? false,
      prevKv: request.prevKv ?? false,
      minRevision: isSynced ? Math.max(current + 1, start) : start,
      state: 'unsynced',
      restored: false,
    };
    // Responses for a canceled watcher with the same ID must not reach this one.
    if (id !== WHOLE_STREAM)
      this.#stream.buffer = this.#stream.buffer.filter(({ watchId }) => watchId !== id);
    this.#stream.watchers.set(id, watcher);
    addToGroup(this.#state, watcher, isSynced ? 'synced' : 'unsynced');
    return { type: 'created', watchId: id, revision: current };
  }

  /** Cancels a watcher. Its buffered responses are not delivered. */
  cancel(watchId: number): MvccError | undefined {
    const watcher = this.#stream.watchers.get(watchId);
    if (watcher === undefined) return WATCHER_NOT_EXIST;
    removeFromGroup(this.#state, watcher);
    this.#stream.watchers.delete(watchId);
    return undefined;
  }

  /**
   * Sends a synced watcher an empty response with the store's revision. An unsynced one is about to
   * receive events anyway.
   * @param waitsForStart whether a watcher counts as synced only once its start revision is reached
   */
  requestProgress(watchId: number, waitsForStart: boolean): void {
    const watcher = this.#stream.watchers.get(watchId);
    if (watcher !== undefined) this.#progress([watcher], watchId, waitsForStart);
  }

  /**
   * Sends a progress notification for the whole stream if all its watchers are synced (etcd 3.5).
   * Returns whether they were.
   */
  requestProgressAll(waitsForStart: boolean): boolean {
    return this.#progress([...this.#stream.watchers.values()], WHOLE_STREAM, waitsForStart);
  }

  /**
   * Removes and returns buffered responses, oldest first. Victims are retried at the next
   * `serveVictims`.
   * @param max maximum number of responses
   */
  drain(max = STREAM_BUFFER_MAX): readonly WatchResponse[] {
    if (this.#stream.buffer.length === 0) return [];
    const taken = this.#stream.buffer.splice(0, max);
    const responses: WatchResponse[] = [];
    for (const { watchId, changes, revision, compactRevision } of taken) {
      const watcher = this.#stream.watchers.get(watchId);
      if (watcher === undefined && watchId !== WHOLE_STREAM) continue;
      const withPrevious = watcher?.prevKv ?? false;
      responses.push({
        watchId,
        events: changes.map((c) => this.#event(c, withPrevious)),
        revision: revisionOf(revision),
        compactRevision,
      });
    }
    return responses;
  }

  /** Cancels all watchers and closes the stream. */
  close(): void {
    for (const watcher of this.#stream.watchers.values()) removeFromGroup(this.#state, watcher);
    this.#stream.watchers.clear();
    this.#stream.buffer = [];
    this.#state.streams.delete(this.#stream.id);
  }

  #chooseId(wanted: number): number | undefined {
    const { watchers } = this.#stream;
    if (wanted !== 0) return watchers.has(wanted) ? undefined : wanted;
    while (watchers.has(this.#stream.nextWatchId)) this.#stream.nextWatchId++;
    return this.#stream.nextWatchId++;
  }

  #progress(watchers: readonly Watcher[], watchId: number, waitsForStart: boolean): boolean {
    const revision = this.#store.currentRevision;
    for (const watcher of watchers)
      if (watcher.state !== 'synced' || (waitsForStart && revision < watcher.startRevision))
        return false;
    if (watchers.length === 0) return true;
    const { buffer } = this.#stream;
    if (buffer.length < STREAM_BUFFER_MAX)
      buffer.push({ watchId, changes: [], revision, compactRevision: 0 });
    return true;
  }

  #event(change: StoredRevision, withPrevious: boolean): WatchEvent {
    const type = change.tombstone ? 'delete' : 'put';
    const isCreation = !change.tombstone && change.createRevision === change.modRevision;
    const prevKv =
      withPrevious && !isCreation ? this.#store.get(change.key, change.modRevision - 1) : undefined;
    const kv = change.toKeyValue();
    return prevKv === undefined ? { type, kv } : { type, kv, prevKv };
  }
}

/** Returns a handle to an existing stream. */
export const streamHandle = (store: MvccStore, state: WatchState, id: number): WatchStream =>
  new WatchStream(
    store,
    state,
    assertDefined(state.streams.get(id), () => `watch stream ${id}`),
  );
