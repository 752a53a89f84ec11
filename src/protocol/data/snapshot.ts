/** Types for importing a snapshot file from real etcd. */

/** Size limit for a snapshot file, both before and after decompression. */
export const SNAPSHOT_BYTES_MAX = 512 * 1024 * 1024;

/**
 * Limits on the data copied into a simulated cluster: number of keys and total bytes of keys and
 * values.
 */
export const COPY_KEYS_MAX = 1000;
export const COPY_BYTES_MAX = 1024 * 1024;

export type SnapshotErrorKind =
  | 'no-snapshot'
  | 'cut-off'
  /** The trailing SHA-256 does not match the contents. */
  | 'wrong-hash'
  | 'damaged'
  | 'damaged-gzip'
  | 'too-large'
  | 'unreadable';

export type SnapshotImportResult =
  | {
      readonly type: 'ok';
      readonly revision: number;
      /** Cluster version, such as `3.5`, or empty if unknown. */
      readonly version: string;
      /** Number of keys with the prefix. */
      readonly count: number;
      /** Number of keys copied, starting from the first, within the limits. */
      readonly copied: number;
      /** Scenario that starts a cluster with these keys. */
      readonly text: string;
    }
  | { readonly type: 'error'; readonly problem: SnapshotErrorKind; readonly detail: string };
