/**
 * Layout of bbolt databases, etcd's backend file format. Two meta pages point to the root, and the
 * newest valid one wins. The other pages are branches and leaves, with one tree per bucket.
 * Integers are little-endian.
 */

import type { Bytes } from '#base/bytes.ts';

export const MAGIC = 0xed0cdaed;
export const VERSION = 2;
export const PAGE_HEAD = 16;
/** Size of the meta fields between the page header and the checksum. */
export const META_BYTES = 56;
export const ELEMENT_BYTES = 16;
export const BUCKET_HEAD = 16;
export const BRANCH = 1;
export const LEAF = 2;
export const IS_BUCKET = 1;

export interface BoltPair {
  readonly key: Bytes;
  readonly value: Bytes;
}

/** A top-level bucket, with its pairs sorted by key. */
export interface BoltBucket {
  readonly name: string;
  readonly pairs: readonly BoltPair[];
}

/** A bucket whose pairs may be produced on demand. They can be iterated more than once. */
export interface BucketSource {
  readonly name: string;
  readonly pairs: Iterable<BoltPair>;
}

/** Computes the 64-bit FNV-1a hash that protects a meta page. */
export function checksum(bytes: Bytes): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash;
}
