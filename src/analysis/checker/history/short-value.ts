/** The live checks compare long values by their prefix, length and hash. */

import { fromLatin1, WORDWISE_BYTES_MIN, type Bytes } from '#base/bytes.ts';
import { keyToBytes } from '#etcd/mvcc/keys/byte-key.ts';

const PREFIX_MAX = 32;
const FNV_OFFSET = 0x811c9dc5 | 0;
const FNV_PRIME = 0x01000193;

/** Joining copies the prefix. In V8, a concatenated slice would keep the whole value alive. */
const joined = (prefix: string, length: number, hash: number): string =>
  [prefix, length, hash].join(' ');

/** Shortens a value in the engine's string form. A short value stays as it is. */
export function shortened(value: string): string {
  if (value.length <= PREFIX_MAX) return value;
  let hash = FNV_OFFSET;
  for (let i = PREFIX_MAX; i < value.length; i++)
    hash = Math.imul(hash ^ value.charCodeAt(i), FNV_PRIME);
  return joined(value.slice(0, PREFIX_MAX), value.length, hash);
}

function hashWords(view: DataView): number {
  let hash = FNV_OFFSET;
  for (let i = 0, end = view.byteLength; i < end; i += 4) {
    const word = view.getInt32(i, true);
    hash = Math.imul(hash ^ (word & 0xff), FNV_PRIME);
    hash = Math.imul(hash ^ ((word >>> 8) & 0xff), FNV_PRIME);
    hash = Math.imul(hash ^ ((word >>> 16) & 0xff), FNV_PRIME);
    hash = Math.imul(hash ^ (word >>> 24), FNV_PRIME);
  }
  return hash;
}

/** Like {@link shortened}, without first converting the whole value to a string. */
export function shortenedBytes(value: Bytes): string {
  const { length } = value;
  if (length <= PREFIX_MAX) return fromLatin1(value, 0, length);
  let hash = FNV_OFFSET;
  let i = PREFIX_MAX;
  if (length >= WORDWISE_BYTES_MIN) {
    i = length - (length % 4);
    hash = hashWords(new DataView(value.buffer, value.byteOffset + PREFIX_MAX, i - PREFIX_MAX));
  }
  for (; i < length; i++) hash = Math.imul(hash ^ (value[i] ?? 0), FNV_PRIME);
  return joined(fromLatin1(value, 0, PREFIX_MAX), length, hash);
}

/** Gives a value the same short form, whether it is text or bytes. */
export interface Shortener {
  readonly text: (value: string) => string;
  readonly bytes: (value: Bytes) => string;
}

/** Uses FNV-1a. Checkpoints store these short forms, so they must not change. */
export const STORED_SHORTENER: Shortener = { text: shortened, bytes: shortenedBytes };

/** Hashes long values with a platform's faster checksum, for checks that are never saved. */
export function shortenerWith(checksum: (value: Bytes) => number): Shortener {
  const long = (value: Bytes): string =>
    joined(fromLatin1(value, 0, PREFIX_MAX), value.length, checksum(value));
  return {
    text: (value) =>
      value.length < WORDWISE_BYTES_MIN ? shortened(value) : long(keyToBytes(value)),
    bytes: (value) => (value.length < WORDWISE_BYTES_MIN ? shortenedBytes(value) : long(value)),
  };
}
