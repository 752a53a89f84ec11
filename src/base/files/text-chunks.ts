/**
 * Reads a large text file in chunks of whole lines, so that the caller can show progress and
 * cancel. Unlike `readText`, it tolerates invalid UTF-8 bytes, which can be legitimate content in a
 * log.
 */

import { isGzip } from '#base/files/is-gzip.ts';
import type { FileReadError } from '#base/files/read-error.ts';
import { decodeText, isWideText, normalizeText } from '#base/files/text.ts';
import { gunzipChunks } from '#base/files/unpack.ts';
import { concatBytes, EMPTY_BYTES, fromUtf8, type Bytes } from '#base/bytes.ts';

/** Chunk size in bytes. */
const CHUNK_BYTES = 1024 * 1024;

const LINE_END = 0x0a;

function* bytesOf(file: Bytes, max: number): Generator<Bytes, FileReadError | undefined> {
  if (isGzip(file)) return yield* gunzipChunks(file, max);
  for (let at = 0; at < file.length; at += CHUNK_BYTES) yield file.subarray(at, at + CHUNK_BYTES);
  return undefined;
}

/**
 * Yields the text in chunks, then returns the error, if any.
 * @param max size limit in bytes, both before and after decompression
 */
export function* readTextChunks(
  file: Bytes,
  max: number,
): Generator<string, FileReadError | undefined> {
  if (file.length === 0) return { type: 'empty' };
  if (file.length > max) return { type: 'too-large', max, unpacked: false };
  const source = bytesOf(file, max);
  let waiting: Bytes[] = [];
  let [size, isWide, isFirst] = [0, false, true];
  for (let next = source.next(); ; next = source.next()) {
    if (next.done === true) {
      if (next.value !== undefined) return next.value;
      break;
    }
    const piece = next.value;
    if (isFirst) isWide = isWideText(piece);
    isFirst = false;
    waiting.push(piece);
    size += piece.length;
    const end = isWide || size < CHUNK_BYTES ? -1 : piece.lastIndexOf(LINE_END);
    if (end < 0) continue;
    const rest = piece.slice(end + 1);
    waiting[waiting.length - 1] = piece.subarray(0, end + 1);
    yield normalizeText(fromUtf8(stripBom(concatBytes(waiting))));
    waiting = [rest];
    size = rest.length;
  }
  const last = size === 0 ? EMPTY_BYTES : concatBytes(waiting);
  if (!isWide) yield normalizeText(fromUtf8(stripBom(last)));
  else {
    const text = decodeText(last);
    if (text.type === 'error') return text.problem;
    yield text.text;
  }
  return undefined;
}

const stripBom = (bytes: Bytes): Bytes =>
  bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? bytes.subarray(3) : bytes;
