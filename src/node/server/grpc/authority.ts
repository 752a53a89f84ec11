/**
 * Go's client of etcd sends the whole address where HTTP/2 wants a host (`:authority: http://127.0.0.1:2379`), and Go's
 * server takes it. Node's HTTP/2 refuses the stream. Nothing here asks for the host, so every one is replaced, on the
 * way in, by one that is as short as can be.
 *
 * This needs no decoding of the headers, only their lengths (RFC 7541, 6). The client's and the server's tables of
 * headers go on alike: an entry that is shorter here only stays longer.
 */

import { FRAME_HEAD_BYTES } from '#node/server/grpc/frame-filter.ts';

const PADDED = 0x08;
const PRIORITY = 0x20;
const PRIORITY_BYTES = 5;
/** `:authority` in the table that every connection begins with. */
const AUTHORITY = 1;
/** The text `x`, its length before it. */
const SHORT = Buffer.from([1, 0x78]);

/**
 * A number with so many bits in its first byte (RFC 7541, 5.1), and where it ends; undefined where the bytes end first.
 */
function readNumber(
  block: Buffer,
  at: number,
  bits: number,
): { readonly value: number; readonly end: number } | undefined {
  const mask = (1 << bits) - 1;
  let value = (block[at] ?? 0) & mask;
  let end = at + 1;
  if (value < mask) return end <= block.length ? { value, end } : undefined;
  for (let shift = 0; shift <= 21; shift += 7) {
    const byte = block[end++];
    if (byte === undefined) return undefined;
    value += (byte & 0x7f) << shift;
    if (byte < 0x80) return { value, end };
  }
  return undefined;
}

/** Where a text ends; undefined where the bytes end first. */
function endOfText(block: Buffer, at: number): number | undefined {
  const length = readNumber(block, at, 7);
  return length === undefined || length.end + length.value > block.length
    ? undefined
    : length.end + length.value;
}

/** A block of headers with another authority; itself if it names none, or is not understood. */
export function withShortAuthority(block: Buffer): Buffer {
  for (let at = 0; at < block.length;) {
    const first = block[at] ?? 0;
    const isIndexed = first >= 0x80;
    const isUpdate = !isIndexed && first >> 5 === 1;
    const name = readNumber(block, at, isIndexed ? 7 : first >= 0x40 ? 6 : isUpdate ? 5 : 4);
    if (name === undefined) return block;
    at = name.end;
    if (isIndexed || isUpdate) continue;
    const value = name.value === 0 ? endOfText(block, at) : at;
    const end = value === undefined ? undefined : endOfText(block, value);
    if (value === undefined || end === undefined) return block;
    if (name.value === AUTHORITY)
      return Buffer.concat([block.subarray(0, value), SHORT, block.subarray(end)]);
    at = end;
  }
  return block;
}

/** Returns a HEADERS frame with its authority replaced. */
export function rewriteAuthority(frame: Buffer): Buffer {
  const flags = frame[4] ?? 0;
  const isPadded = (flags & PADDED) !== 0;
  const begin =
    FRAME_HEAD_BYTES + (isPadded ? 1 : 0) + ((flags & PRIORITY) === 0 ? 0 : PRIORITY_BYTES);
  const end = frame.length - (isPadded ? (frame[FRAME_HEAD_BYTES] ?? 0) : 0);
  if (begin > end) return frame; // the server says what is wrong with it
  const block = withShortAuthority(frame.subarray(begin, end));
  const whole = Buffer.concat([frame.subarray(0, begin), block, frame.subarray(end)]);
  whole.writeUIntBE(whole.length - FRAME_HEAD_BYTES, 0, 3);
  return whole;
}
