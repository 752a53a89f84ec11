/**
 * v2 watchers and the last 1000 events (v2store/watcher_hub.go, event_history.go). A watcher with a
 * past index immediately gets the first matching event since that index. As in etcd, no further
 * events follow, even with `stream`.
 */

import type { V2Event } from '#etcd/v2store/event.ts';
import { v2Error, V2Code, type V2Error } from '#etcd/v2store/error.ts';
import { cleanKey, joinKey, segmentsOf } from '#etcd/v2store/key-path.ts';

/** Number of events retained for watchers that start in the past. */
export const HISTORY_MAX = 1000;
/** Number of undelivered events after which a watcher is closed (the size of etcd's channel). */
export const QUEUE_MAX = 100;

export interface V2StoreWatcher {
  readonly id: number;
  /** Clean path, including the store prefix. */
  readonly path: string;
  readonly recursive: boolean;
  readonly stream: boolean;
  /** Events before this index are not delivered. */
  readonly sinceIndex: bigint;
  /** The store's index when the watcher was created. */
  readonly startIndex: number;
  /** Events not yet delivered. */
  queue: V2Event[];
  /** Whether it still receives new events. */
  isWaiting: boolean;
  /** Whether it fell behind. No events follow those in the queue. */
  isClosed: boolean;
}

export interface WatchOptions {
  readonly recursive: boolean;
  readonly stream: boolean;
}

export type WatchResult =
  | { readonly ok: true; readonly watcher: V2StoreWatcher }
  | { readonly ok: false; readonly error: V2Error };

/** Reports whether a key has a hidden segment below the watched path. */
function isHiddenBelow(watchPath: string, keyPath: string): boolean {
  // When a directory is deleted, the watched path can be deeper than the event's.
  return (
    watchPath.length <= keyPath.length &&
    cleanKey(`/${keyPath.slice(watchPath.length)}`).includes('/_')
  );
}

/** Mutable and owned by the store. The number of watchers is bounded by the open client calls. */
export class WatcherHub {
  /** Keyed by ID, in creation order. */
  readonly watchers = new Map<number, V2StoreWatcher>();
  readonly #byPath = new Map<string, Set<V2StoreWatcher>>();
  /** Ring buffer indexed by event index modulo its size. Event indexes are contiguous. */
  readonly #history: V2Event[] = [];
  /** Indexes of the oldest and newest event, or 0 if there are none. */
  #firstIndex = 0;
  #lastIndex = 0;
  nextId = 1;

  /** Number of watchers waiting for events. */
  get count(): number {
    let count = 0;
    for (const { isWaiting } of this.watchers.values()) if (isWaiting) count++;
    return count;
  }

  /** Returns the history, oldest first. */
  history(): readonly V2Event[] {
    const events: V2Event[] = [];
    for (let index = this.#firstIndex; index > 0 && index <= this.#lastIndex; index++) {
      const event = this.#history[index % HISTORY_MAX];
      if (event !== undefined) events.push(event);
    }
    return events;
  }

  /**
   * Replaces the history.
   * @param events contiguous events, oldest first
   */
  replaceHistory(events: readonly V2Event[]): void {
    this.#history.length = 0;
    this.#lastIndex = 0;
    for (const event of events) this.remember(event);
  }

  /** Adds an event to the history without notifying watchers. */
  remember(event: V2Event): void {
    const index = event.node.modifiedIndex;
    this.#history[index % HISTORY_MAX] = event;
    this.#firstIndex =
      this.#lastIndex === 0 ? index : Math.max(this.#firstIndex, index - HISTORY_MAX + 1);
    this.#lastIndex = index;
  }

  /** Records an event and notifies the watchers of its path and all parent paths. */
  notify(event: V2Event): void {
    this.remember(event);
    let path = '/';
    this.notifyAt(event, path, false);
    for (const segment of segmentsOf(event.node.key)) {
      path = joinKey(path, segment);
      this.notifyAt(event, path, false);
    }
  }

  /**
   * Notifies the watchers of one path.
   * @param isRemoved whether the path was deleted with a parent directory, which also notifies
   * non-recursive watchers
   */
  notifyAt(event: V2Event, path: string, isRemoved: boolean): void {
    const isWatchedKey = event.node.key === path;
    for (const watcher of this.#byPath.get(path) ?? []) {
      if (!isWatchedKey && isHiddenBelow(path, event.node.key)) continue;
      if (
        (!watcher.recursive && !isWatchedKey && !isRemoved) ||
        event.node.modifiedIndex < watcher.sinceIndex
      )
        continue;
      if (watcher.queue.length < QUEUE_MAX) watcher.queue.push(event);
      else watcher.isClosed = true;
      if (watcher.isClosed || !watcher.stream) this.#stop(watcher);
    }
  }

  /**
   * Creates a watcher.
   * @param since the first index to deliver, which may be in the future
   * @param index the store's current index
   */
  watch(
    path: string,
    { recursive, stream }: WatchOptions,
    since: bigint,
    index: number,
  ): WatchResult {
    if (since < this.#firstIndex) {
      const cause = `the requested history has been cleared [${this.#firstIndex}/${since}]`;
      return { ok: false, error: v2Error(V2Code.EventIndexCleared, cause, index) };
    }
    const known = this.#scan(path, recursive, since);
    const watcher: V2StoreWatcher = {
      id: this.nextId++,
      path,
      recursive,
      stream,
      sinceIndex: since,
      startIndex: index,
      queue: known === undefined ? [] : [known],
      isWaiting: known === undefined,
      isClosed: false,
    };
    this.add(watcher);
    return { ok: true, watcher };
  }

  /** Registers an existing watcher. */
  add(watcher: V2StoreWatcher): void {
    this.watchers.set(watcher.id, watcher);
    if (!watcher.isWaiting) return;
    const there = this.#byPath.get(watcher.path);
    if (there === undefined) this.#byPath.set(watcher.path, new Set([watcher]));
    else there.add(watcher);
  }

  /** Adopts the watchers of the store being replaced. */
  takeWatchers(from: WatcherHub): void {
    this.nextId = from.nextId;
    for (const watcher of from.watchers.values()) this.add(watcher);
  }

  remove(id: number): void {
    const watcher = this.watchers.get(id);
    if (watcher === undefined) return;
    this.#stop(watcher);
    this.watchers.delete(id);
  }

  #stop(watcher: V2StoreWatcher): void {
    watcher.isWaiting = false;
    const there = this.#byPath.get(watcher.path);
    if (there?.delete(watcher) === true && there.size === 0) this.#byPath.delete(watcher.path);
  }

  /** Returns the first event at or after `since` that matches a path. */
  #scan(path: string, recursive: boolean, since: bigint): V2Event | undefined {
    const below = path === '/' ? '/' : `${path}/`;
    if (since > this.#lastIndex) return undefined;
    for (let index = Number(since); index <= this.#lastIndex; index++) {
      const event = this.#history[index % HISTORY_MAX];
      if (event === undefined || event.isRefresh) continue;
      const { action, node, prevNode } = event;
      if (node.key === path || (recursive && node.key.startsWith(below))) return event;
      // Deleting a directory also deletes its children. etcd compares string prefixes, so deleting
      // /foo also matches /foobar.
      if (
        (action === 'delete' || action === 'expire') &&
        prevNode?.dir === true &&
        path.startsWith(prevNode.key)
      )
        return event;
    }
    return undefined;
  }
}
