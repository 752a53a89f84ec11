/**
 * Reads a large text file in chunks of whole lines, so that the caller can show progress and
 * cancel. Unlike `readText`, it tolerates invalid bytes, because a log can be cut or damaged
 * anywhere.
 */

import { lenientDecoder, type FileDecoder } from '#base/files/encoding.ts';
import { isGzip } from '#base/files/is-gzip.ts';
import type { FileReadError } from '#base/files/read-error.ts';
import { normalizeText } from '#base/files/text.ts';
import { gunzipChunks } from '#base/files/unpack.ts';
import type { Bytes } from '#base/bytes.ts';

/** In bytes for the input, and in characters for the output. */
const CHUNK_SIZE = 1024 * 1024;

function* bytesOf(file: Bytes, max: number): Generator<Bytes, FileReadError | undefined> {
  if (isGzip(file)) return yield* gunzipChunks(file, max);
  for (let at = 0; at < file.length; at += CHUNK_SIZE) yield file.subarray(at, at + CHUNK_SIZE);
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
  let decoder: FileDecoder | undefined;
  let waiting = '';
  let next = source.next();
  for (; next.done !== true; next = source.next()) {
    if (next.value.length === 0) continue;
    decoder ??= lenientDecoder(next.value);
    const piece = decoder.decode(next.value, { stream: true });
    const end = waiting.length + piece.length < CHUNK_SIZE ? 0 : piece.lastIndexOf('\n') + 1;
    if (end > 0) {
      yield normalizeText(waiting + piece.slice(0, end));
      waiting = '';
    }
    waiting += piece.slice(end);
  }
  if (next.value !== undefined) return next.value;
  yield normalizeText(waiting + (decoder?.decode() ?? ''));
  return undefined;
}
