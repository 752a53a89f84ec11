import { Inflate } from 'fflate';
import { concatBytes, type Bytes } from '#base/bytes.ts';

/**
 * Bytes of a run behind a link, inflated. Deflate shrinks at most 1,032 times, so every shared link
 * fits.
 */
const RUN_BYTES_MAX = 24 * 1024 * 1024;

/** Returns the decompressed bytes or an error message. */
export function inflate(bytes: Bytes): Bytes | string {
  const parts: Bytes[] = [];
  let size = 0;
  try {
    const stream = new Inflate((chunk) => {
      size += chunk.length;
      if (size > RUN_BYTES_MAX) throw new RangeError('too large');
      parts.push(chunk);
    });
    const CHUNK = 16 * 1024;
    for (let at = 0; at < bytes.length; at += CHUNK)
      stream.push(bytes.slice(at, at + CHUNK), at + CHUNK >= bytes.length);
  } catch (error) {
    if (error instanceof RangeError)
      return `the linked run is larger than ${RUN_BYTES_MAX / 1024 / 1024} MiB`;
    return 'the link is truncated or damaged';
  }
  return concatBytes(parts);
}
