/** Persistent disk faults and one-time corruption of disk contents, as plain data. */

export interface DiskFaults {
  /** Writes fail with ENOSPC. Deleting and truncating files still works. */
  readonly full: boolean;
  /** Flushing pending data fails with EIO. */
  readonly failFsync: boolean;
}

export const NO_DISK_FAULTS: DiskFaults = { full: false, failFsync: false };

/**
 * Where to flip a bit: at a byte offset (clamped to the last byte), or at a position derived from a
 * random number.
 */
export type BitFlipLocation =
  | { readonly type: 'offset'; readonly offset: number }
  | { readonly type: 'drawn'; readonly draw: number };

/**
 * A fault to apply to a disk. `folder` is the data directory, as in the member's configuration.
 * `file` is a file in it, or `wal` or `snap` for the newest segment or snapshot. A missing file is
 * ignored.
 */
export type DiskDamage =
  | { readonly type: 'faults'; readonly faults: DiskFaults }
  | {
      readonly type: 'flip';
      readonly folder: string;
      readonly file: string;
      readonly place: BitFlipLocation;
    };
