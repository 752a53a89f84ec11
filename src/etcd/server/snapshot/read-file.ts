/** Reads snapshot files and copies of a member's database, from the playground or real etcd. */

import { sha256 } from '@noble/hashes/sha2.js';
import { equalBytes, utf8, type Bytes } from '#base/bytes.ts';
import { DecodeError, Reader } from '#base/codec.ts';
import { BoltError, BoltFile } from '#base/files/bolt.ts';
import { finish } from '#base/work.ts';
import { WireError } from '#etcd/api/wire.ts';
import type { BackendBucket } from '#etcd/mvcc/hash.ts';
import { allBuckets } from '#etcd/server/backend/buckets.ts';
import { loadBuckets } from '#etcd/server/snapshot/load-buckets.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { decodeImage } from '#etcd/server/snapshot/image.ts';
import type { StateMachine } from '#etcd/server/state/server-state.ts';

/**
 * Starts the files written up to engine version 15, which hold an image (image.ts) instead of bbolt
 * pages. Stored runs and scenarios contain such files.
 */
const IMAGE_MAGIC = utf8('etcd playground db\n');
/**
 * bolt files are a whole number of sectors, so etcd detects an appended hash by the 32 leftover
 * bytes.
 */
const SECTOR_BYTES = 512;
const HASH_BYTES = 32;

interface Database {
  readonly machine: StateMachine;
  /** Sorted by name. */
  readonly buckets: readonly BackendBucket[];
}

export type ParsedSnapshotFile =
  | (Database & { readonly type: 'snapshot'; readonly databaseBytes: number })
  /** `message` matches etcd's error text. */
  | { readonly type: 'error'; readonly message: string };

/**
 * Reads a snapshot file or a bare database.
 * @param config supplies the profile and timing of the state machine
 * @param skipHashCheck `--skip-hash-check`, which accepts a missing or incorrect hash
 */
export function decodeSnapshotFile(
  file: Bytes,
  config: MemberConfig,
  skipHashCheck = false,
): ParsedSnapshotFile {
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
    return { type: 'snapshot', ...decodeDatabase(database, config), databaseBytes };
  } catch (error) {
    if (error instanceof DecodeError || error instanceof BoltError || error instanceof WireError)
      return { type: 'error', message: 'invalid database' };
    throw error;
  }
}

function decodeDatabase(database: Bytes, config: MemberConfig): Database {
  const r = new Reader(database);
  if (equalBytes(r.raw(IMAGE_MAGIC.length), IMAGE_MAGIC)) {
    const machine = finish(decodeImage(r.bytes(), config));
    const buckets = allBuckets(machine, config);
    return { machine, buckets: buckets.map(({ name, pairs }) => ({ name, pairs: [...pairs] })) };
  }
  const buckets = new BoltFile(database).buckets();
  const machine = loadBuckets(buckets, config);
  machine.kv.size.rebuild(database.length);
  return { machine, buckets };
}

/** Formats a byte slice like Go's %v. */
const goBytes = (bytes: Bytes): string => `[${[...bytes].join(' ')}]`;
