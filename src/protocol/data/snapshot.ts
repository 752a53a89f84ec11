/** What the page knows of a snapshot file of a real etcd that somebody brought. */

/** Bytes of a file that is read, and of what a compressed one holds. */
export const SNAPSHOT_BYTES_MAX = 512 * 1024 * 1024;

/** What a cluster in the tab begins with at most: keys, and bytes of keys and values. */
export const COPY_KEYS_MAX = 1000;
export const COPY_BYTES_MAX = 1024 * 1024;

export type SnapshotProblem =
  | 'no-snapshot'
  | 'cut-off'
  /** The SHA-256 at its end is that of other bytes. */
  | 'wrong-hash'
  | 'damaged'
  | 'damaged-gzip'
  | 'too-large'
  | 'unreadable';

export type SnapshotAnswer =
  | {
      readonly type: 'ok';
      readonly revision: number;
      /** Of the cluster, such as `3.5`; empty if it does not tell. */
      readonly version: string;
      /** Keys with the prefix. */
      readonly count: number;
      /** The first of them, as many as fit. */
      readonly copied: number;
      /** A scenario that begins a cluster with these. */
      readonly text: string;
    }
  | { readonly type: 'error'; readonly problem: SnapshotProblem; readonly detail: string };
