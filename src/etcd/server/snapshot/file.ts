/**
 * Backend snapshot files, as streamed by Maintenance.Snapshot, written by `etcdctl snapshot save`
 * and read by a restore. As in etcd, a file is the database (a whole number of pages) followed by
 * its SHA-256. A plain copy of the database has no hash. The pages hold the state machine image
 * (image.ts) instead of a bolt tree, zero-padded to the size that bolt's file would have.
 */

import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, equalBytes, utf8, type Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';

const MAGIC = utf8('etcd playground db\n');
const PAGE_BYTES = 4096;
/**
 * bolt files are a whole number of sectors, so etcd detects an appended hash by the 32 leftover
 * bytes.
 */
const SECTOR_BYTES = 512;
const HASH_BYTES = 32;

/**
 * Encodes an image as a database file.
 * @param bytes the minimum size, which is the size that bolt's file would have
 */
export function encodeDatabase(image: Bytes, bytes: number): Bytes {
  const head = new Writer(image.length + 64).raw(MAGIC).bytes(image).finish();
  const size = Math.ceil(Math.max(head.length, bytes) / PAGE_BYTES) * PAGE_BYTES;
  const database = new Uint8Array(size);
  database.set(head);
  return database;
}

/** Appends the hash to a database to form a snapshot file. */
export const encodeSnapshotFile = (database: Bytes): Bytes =>
  concatBytes([database, sha256(database)]);

export type ParsedSnapshotFile =
  | {
      readonly type: 'snapshot';
      readonly image: Bytes;
      readonly databaseBytes: number;
      readonly hasHash: boolean;
    }
  /** `message` matches etcd's error text. */
  | { readonly type: 'error'; readonly message: string };

/**
 * Reads a snapshot file or a bare database.
 * @param skipHashCheck `--skip-hash-check`, which accepts a missing or incorrect hash
 */
export function decodeSnapshotFile(file: Bytes, skipHashCheck = false): ParsedSnapshotFile {
  const hasHash = file.length % SECTOR_BYTES === HASH_BYTES;
  const databaseBytes = hasHash ? file.length - HASH_BYTES : file.length;
  const database = file.subarray(0, databaseBytes);
  if (!skipHashCheck) {
    if (!hasHash)
      return { type: 'error', message: 'snapshot missing hash but --skip-hash-check=false' };
    const stored = file.subarray(databaseBytes);
    const actual = sha256(database);
    if (!equalBytes(stored, actual))
      return {
        type: 'error',
        message: `expected sha256 ${goBytes(stored)}, got ${goBytes(actual)}`,
      };
  }
  try {
    const r = new Reader(database);
    if (!equalBytes(r.raw(MAGIC.length), MAGIC))
      return { type: 'error', message: 'invalid database' };
    return { type: 'snapshot', image: r.bytes(), databaseBytes, hasHash };
  } catch (error) {
    if (error instanceof DecodeError) return { type: 'error', message: 'invalid database' };
    throw error;
  }
}

/** Formats a byte slice like Go's %v. */
const goBytes = (bytes: Bytes): string => `[${[...bytes].join(' ')}]`;
