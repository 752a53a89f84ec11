/**
 * A member's synchronous disk interface, with a flat file namespace. A write reaches the operating
 * system when the call returns, so it survives a process crash. It survives power loss only after
 * `flush`. Implemented by `MemoryDisk`.
 */

import type { Bytes } from '#base/bytes.ts';
import type { DeferredBytes } from '#base/deferred-bytes.ts';

/**
 * Kind of disk failure. `full` is ENOSPC. `fsync` is a failed flush, after which nothing can be
 * assumed durable. `io` is anything else.
 */
export type DiskFault = 'full' | 'fsync' | 'io';

/** A failed disk operation. Like etcd, a member halts when it encounters one. */
export class DiskError extends Error {
  override readonly name = 'DiskError';
  readonly fault: DiskFault;
  /**
   * The file that could not be written, or `''` for the backend file, of which only the timing is
   * modeled.
   */
  readonly file: string;

  constructor(fault: DiskFault, message: string, file: string) {
    super(message);
    this.fault = fault;
    this.file = file;
  }
}

/**
 * Names are relative paths such as `wal/0000000000000000-0000000000000000.wal`. All methods throw
 * {@link DiskError} on failure.
 */
export interface Disk {
  /**
   * Number of times existing content has changed. While it stays constant, files have only grown.
   * It starts over when the disk is restored from a checkpoint.
   */
  readonly rewrites: number;
  /** Returns all file names in byte order. */
  list(): readonly string[];
  /** Returns a file's size, or undefined if it does not exist. */
  size(name: string): number | undefined;
  /**
   * Reads up to `length` bytes at offset `from`, or the whole file by default. Returns undefined if
   * the file does not exist.
   */
  read(name: string, from?: number, length?: number): Bytes | undefined;
  /** Returns a file's current content without copying it. The file must exist. */
  capture(name: string): DeferredBytes;
  /** Appends to a file, creating it if needed. */
  append(name: string, bytes: Bytes): void;
  /** Replaces a file atomically. After a crash it has either the old or the new content. */
  replace(name: string, bytes: Bytes | DeferredBytes): void;
  /** Truncates a file to `size` bytes. Does nothing if it is shorter or missing. */
  truncate(name: string, size: number): void;
  /** Deletes a file if it exists. */
  remove(name: string): void;
  /** Makes everything written so far durable. */
  flush(): void;
  /**
   * Fails as a write would, without writing anything. Used for the backend file, of which only the
   * timing is modeled.
   */
  reserve(): void;
}
