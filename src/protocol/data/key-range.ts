/** Ranges of keys in etcd's notation, as bytes. */

import { compareBytes, concatBytes, utf8, prefixEnd, type Bytes } from '#base/bytes.ts';
import type { KeyRange } from '#protocol/data/data.ts';

const ZERO = Uint8Array.of(0);
const SLASH = 0x2f;

export const isOpenEnd = (end: Bytes): boolean => end.length === 1 && end[0] === 0;
/** Returns the smallest key that is greater than `key`. */
export const keyAfter = (key: Bytes): Bytes => concatBytes([key, ZERO]);
export const prefixRange = (prefix: Bytes): KeyRange => ({
  key: prefix.length === 0 ? ZERO : prefix,
  rangeEnd: prefixEnd(prefix),
});

const endOf = ({ key, rangeEnd }: KeyRange): Bytes =>
  rangeEnd.length === 0 ? keyAfter(key) : rangeEnd;
const isBefore = (key: Bytes, end: Bytes): boolean => isOpenEnd(end) || compareBytes(key, end) < 0;

/** Returns the parts of `wanted` that `allowed` covers, in order and without overlaps. */
export function intersectRanges(
  wanted: KeyRange,
  allowed: readonly KeyRange[],
): readonly KeyRange[] {
  const parts: KeyRange[] = [];
  const limit = endOf(wanted);
  let from = wanted.key;
  for (const range of allowed.toSorted((a, b) => compareBytes(a.key, b.key))) {
    const key = compareBytes(range.key, from) > 0 ? range.key : from;
    const end = endOf(range);
    const rangeEnd = !isOpenEnd(end) && isBefore(end, limit) ? end : limit;
    if (!isBefore(key, rangeEnd)) continue;
    parts.push({ key, rangeEnd });
    if (isOpenEnd(rangeEnd)) break;
    from = rangeEnd;
  }
  return parts;
}

/**
 * Returns the folders that contain a key, outermost first. A leading slash belongs to the first
 * name.
 */
export const foldersOf = (key: Bytes): readonly Bytes[] =>
  Array.from(key.subarray(0, -1)).flatMap((byte, at) =>
    byte === SLASH && at > 0 ? [key.slice(0, at + 1)] : [],
  );

/** Encodes typed text as UTF-8, in which `\xNN` stands for one byte and `\\` for a backslash. */
export const typedBytes = (text: string): Bytes =>
  concatBytes(
    text.split(/(\\x[\da-fA-F]{2}|\\\\)/).map((part, at) => {
      if (at % 2 === 0) return utf8(part);
      return part === '\\\\' ? utf8('\\') : Uint8Array.of(Number.parseInt(part.slice(2), 16));
    }),
  );

export function includesBytes(bytes: Bytes, part: Bytes): boolean {
  for (let at = 0; at + part.length <= bytes.length; at++)
    if (part.every((byte, i) => bytes[at + i] === byte)) return true;
  return false;
}
