/** Gzip decompression with a size limit. */

import { isGzip } from '#base/files/is-gzip.ts';
import { Gunzip } from 'fflate';
import { FILE_BYTES_MAX, type FileReadError } from '#base/files/read-error.ts';
import { concatBytes, type Bytes } from '#base/bytes.ts';

/**
 * Compressed bytes processed at a time. A chunk can expand about 1,000 times in memory before the
 * limit is checked.
 */
const CHUNK = 16 * 1024;
/** A gzip member ends with the CRC-32 and the length of its content. */
const TRAILER_BYTES = 8;

export type UnpackResult =
  | { readonly type: 'ok'; readonly bytes: Bytes }
  | { readonly type: 'error'; readonly problem: FileReadError };

const failed = (problem: FileReadError): UnpackResult => ({ type: 'error', problem });

/** Returns the file's content, decompressing it if necessary. */
export function unpack(file: Bytes, max = FILE_BYTES_MAX): UnpackResult {
  if (file.length === 0) return failed({ type: 'empty' });
  if (file.length > max) return failed({ type: 'too-large', max, unpacked: false });
  return isGzip(file) ? gunzip(file, max) : { type: 'ok', bytes: file };
}

function gunzip(file: Bytes, max: number): UnpackResult {
  const parts: Bytes[] = [];
  const pieces = gunzipChunks(file, max);
  for (let next = pieces.next(); ; next = pieces.next()) {
    if (next.done !== true) parts.push(next.value);
    else
      return next.value === undefined
        ? { type: 'ok', bytes: concatBytes(parts) }
        : failed(next.value);
  }
}

/** Checks the trailer that ends at `end` against the checksum and length of a member's content. */
function matchesTrailer(file: Bytes, end: number, crc: number, length: number): boolean {
  if (end < TRAILER_BYTES) return false;
  const trailer = new DataView(file.buffer, file.byteOffset + end - TRAILER_BYTES, TRAILER_BYTES);
  return trailer.getUint32(0, true) === crc && trailer.getUint32(4, true) === length >>> 0;
}

/** Scripts sometimes append a line ending to a download, which gzip ignores too. */
function lengthWithoutLineEnd(file: Bytes): number {
  if (file.at(-1) !== 0x0a) return file.length;
  return file.length - (file.at(-2) === 0x0d ? 2 : 1);
}

const POLYNOMIAL = 0xedb88320;

const TABLE = /* @__PURE__ */ Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
  return crc;
});

/**
 * Returns the unsigned checksum of `bytes`, continuing from the checksum of the preceding bytes.
 * etcd's own checksums use a different polynomial: see `crc32c`.
 */
function crc32(bytes: Bytes, previous: number): number {
  let crc = ~previous;
  for (let i = 0; i < bytes.length; i++)
    crc = (TABLE[(crc ^ (bytes[i] ?? 0)) & 0xff] ?? 0) ^ (crc >>> 8);
  return ~crc >>> 0;
}

/**
 * Decompresses a gzip file piece by piece and returns the problem with it, if any. Checksums follow
 * the data, so callers must read to the end before they trust any piece.
 */
export function* gunzipChunks(
  file: Bytes,
  max: number,
): Generator<Bytes, FileReadError | undefined> {
  let parts: Bytes[] = [];
  let size = 0;
  let isWhole = false;
  // fflate skips the trailers. A file may consist of several members (`cat a.gz b.gz`), each with
  // its own trailer.
  let member = { crc: 0, length: 0 };
  let isIntact = true;
  const endsAt = (end: number): boolean => matchesTrailer(file, end, member.crc, member.length);
  const stream = new Gunzip((chunk, final) => {
    size += chunk.length;
    isWhole = final;
    member = { crc: crc32(chunk, member.crc), length: member.length + chunk.length };
    if (size <= max) parts.push(chunk);
  });
  stream.onmember = (start) => {
    isIntact &&= endsAt(start);
    member = { crc: 0, length: 0 };
  };
  for (let at = 0; at < file.length; at += CHUNK) {
    try {
      stream.push(file.slice(at, at + CHUNK), at + CHUNK >= file.length);
    } catch {
      return { type: 'damaged-gzip' };
    }
    if (!isIntact) return { type: 'damaged-gzip' };
    if (size > max) return { type: 'too-large', max, unpacked: true };
    yield* parts;
    parts = [];
  }
  if (!isWhole || !(endsAt(file.length) || endsAt(lengthWithoutLineEnd(file))))
    return { type: 'damaged-gzip' };
  return size === 0 ? { type: 'empty' } : undefined;
}
