/**
 * Keys as strings of one UTF-16 unit per byte: `<` on them is etcd's byte order, and a Map can hold them.
 * Measured on Node 20 with 20-byte keys: a point lookup through a Map takes 0.35 µs with the conversion, 2.5 µs in a
 * B-tree of byte arrays.
 */

import { fromLatin1, type Bytes } from '#base/bytes.ts';

/** A key in the engine's own form. Not text: never shown, never decoded as UTF-8. */
export const bytesToKey = (bytes: Bytes): string => fromLatin1(bytes, 0, bytes.length);

/** The inverse of {@link bytesToKey}. */
export function keyToBytes(key: string): Bytes {
  const bytes = new Uint8Array(key.length);
  for (let i = 0; i < key.length; i++) bytes[i] = key.charCodeAt(i);
  return bytes;
}

/** The keys from `start` up to but not `end`; `end` undefined: one key; `end` '': everything from `start` on. */
export interface KeyRange {
  readonly start: string;
  readonly end: string | undefined;
}

/**
 * A request's interval as etcd reads it.
 * @param rangeEnd absent or empty: the single key; one zero byte: all keys from `key` on; else exclusive end
 */
export function keyRange(key: Bytes, rangeEnd?: Bytes): KeyRange {
  const start = bytesToKey(key);
  if (rangeEnd === undefined || rangeEnd.length === 0) return { start, end: undefined };
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return { start, end: '' };
  return { start, end: bytesToKey(rangeEnd) };
}

/** Whether a key lies in a range. */
export function isInRange(key: string, range: KeyRange): boolean {
  if (range.end === undefined) return key === range.start;
  return key >= range.start && (range.end === '' || key < range.end);
}
