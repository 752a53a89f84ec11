/**
 * Byte strings for property tests, weighted toward the sequences that quoting and decoding get
 * wrong.
 */

import * as fc from 'fast-check';
import { encodeLossless, concatBytes, type Bytes } from '#base/bytes.ts';

const SHELL_SYNTAX = [
  '-',
  '--',
  '--prefix',
  '\nEOF\n',
  "'",
  '"',
  '\\',
  '\\xff',
  '$HOME',
  '`',
  '#',
  '~',
  '*',
  '%s',
  '=',
];
const INVISIBLE = [' ', '\0', '\n', '\r\n', '\t', '\ufeff', '\u00a0', '\u0085', '\u2028'];
const CHARACTERS = ['a', '7', 'ÿ', '键', '💩', '\ufffd'];
const RAW_BYTES = ['\udcff', '\udcc3', '\udcbf', '\udced\udcb3\udcbf'];

const piece = fc.oneof(
  {
    weight: 3,
    arbitrary: fc
      .constantFrom(...SHELL_SYNTAX, ...INVISIBLE, ...CHARACTERS, ...RAW_BYTES)
      .map(encodeLossless),
  },
  { weight: 1, arbitrary: fc.uint8Array({ minLength: 1, maxLength: 4 }) },
);

export const anyBytes: fc.Arbitrary<Bytes> = fc.array(piece, { maxLength: 5 }).map(concatBytes);

/** Never empty, because etcd rejects an empty key. */
export const anyKey = anyBytes.filter((bytes) => bytes.length > 0);

/** Free of NULs, so that a shell can pass it as an argument. */
export const anyArgument = anyKey.filter((bytes) => !bytes.includes(0));
