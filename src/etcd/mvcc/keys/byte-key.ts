/**
 * Represents keys as strings with one UTF-16 code unit per byte, so that `<` matches etcd's byte
 * order and they work as Map keys. Even with the conversion, a Map lookup is several times faster
 * than one in a B-tree of byte arrays.
 */

import { fromLatin1, type Bytes } from '#base/bytes.ts';

/** Converts a key to its internal form, which must never be displayed or decoded as UTF-8. */
export const bytesToKey = (bytes: Bytes): string => fromLatin1(bytes, 0, bytes.length);

/** The inverse of {@link bytesToKey}. */
export function keyToBytes(key: string): Bytes {
  const bytes = new Uint8Array(key.length);
  for (let i = 0; i < key.length; i++) bytes[i] = key.charCodeAt(i);
  return bytes;
}

/** The key range [start, end). `end` is undefined for a single key, or '' for no upper bound. */
export interface ByteKeyRange {
  readonly start: string;
  readonly end: string | undefined;
}

/**
 * Converts a request's key and range end to a range, as etcd does.
 * @param rangeEnd absent or empty for a single key, one zero byte for all keys from `key` onward,
 * otherwise the exclusive end
 */
export function keyRange(key: Bytes, rangeEnd?: Bytes): ByteKeyRange {
  const start = bytesToKey(key);
  if (rangeEnd === undefined || rangeEnd.length === 0) return { start, end: undefined };
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return { start, end: '' };
  return { start, end: bytesToKey(rangeEnd) };
}

export function isInRange(key: string, range: ByteKeyRange): boolean {
  if (range.end === undefined) return key === range.start;
  return key >= range.start && (range.end === '' || key < range.end);
}
