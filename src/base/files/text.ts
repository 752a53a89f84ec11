/** Reads a text file as a whole. Each parser decides which characters it accepts. */

import { decodeStrictly } from '#base/files/encoding.ts';
import { isGzip } from '#base/files/is-gzip.ts';
import type { FileReadError } from '#base/files/read-error.ts';
import { unpack } from '#base/files/unpack.ts';
import type { Bytes } from '#base/bytes.ts';

export type ReadTextResult =
  | { readonly type: 'ok'; readonly text: string }
  | { readonly type: 'error'; readonly problem: FileReadError };

const failed = (problem: FileReadError): ReadTextResult => ({ type: 'error', problem });

/** Decodes a possibly compressed file, normalizing line endings to LF and stripping ANSI colors. */
export function readText(file: Bytes): ReadTextResult {
  const unpacked = unpack(file);
  return unpacked.type === 'error' ? unpacked : decodeText(unpacked.bytes);
}

/** Decodes a file that must not be compressed. */
export function decodeText(bytes: Bytes): ReadTextResult {
  if (isGzip(bytes)) return failed({ type: 'compressed' });
  const decoded = decodeStrictly(bytes);
  if (decoded === undefined) return failed({ type: 'not-text' });
  const text = normalizeText(decoded);
  return text.trim() === '' ? failed({ type: 'empty' }) : { type: 'ok', text };
}

/** Normalizes line endings to LF and strips ANSI colors. */
// eslint-disable-next-line no-control-regex
export const normalizeText = (text: string): string =>
  text.replace(/\r\n?/g, '\n').replace(/\u001b\[[\d;]*m/g, '');
