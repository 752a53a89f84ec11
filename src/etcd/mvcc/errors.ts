/**
 * Errors of the key-value store, as values with etcd's messages (server/storage/mvcc). A failed
 * operation has no effect.
 */

export type MvccError =
  /**
   * The requested revision has been compacted. For a compaction, it is not newer than the previous
   * one.
   */
  | { readonly type: 'compacted'; readonly message: string; readonly compactRevision: number }
  /** The requested revision does not exist yet. */
  | { readonly type: 'future-revision'; readonly message: string; readonly currentRevision: number }
  /** `rangeEnd` is not greater than `key`. */
  | { readonly type: 'empty-watcher-range'; readonly message: string }
  /** The client's watch ID is already in use on its stream. */
  | { readonly type: 'duplicate-watch-id'; readonly message: string }
  /** No watcher has this ID. */
  | { readonly type: 'watcher-not-exist'; readonly message: string };

export const compactedError = (compactRevision: number): MvccError => ({
  type: 'compacted',
  message: 'mvcc: required revision has been compacted',
  compactRevision,
});

export const futureRevisionError = (currentRevision: number): MvccError => ({
  type: 'future-revision',
  message: 'mvcc: required revision is a future revision',
  currentRevision,
});

export const EMPTY_WATCHER_RANGE: MvccError = {
  type: 'empty-watcher-range',
  message: 'mvcc: watcher range is empty',
};
export const DUPLICATE_WATCH_ID: MvccError = {
  type: 'duplicate-watch-id',
  message: 'mvcc: duplicate watch ID provided on the WatchStream',
};
export const WATCHER_NOT_EXIST: MvccError = {
  type: 'watcher-not-exist',
  message: 'mvcc: watcher does not exist',
};
