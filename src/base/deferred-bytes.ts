/**
 * Bytes whose length is known now, but which are encoded only when they are needed. Most snapshots
 * are never read, and only their size affects the run.
 */

import { assert } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { encodeWith, Writer } from '#base/codec.ts';
import { COST, finish, PIECE_BYTES, piecesOf, type Work } from '#base/work.ts';

export interface DeferredBytes {
  readonly length: number;
  /**
   * Yields the same `length` bytes whenever it is called, so it may read only immutable data. The
   * caller can pause between chunks, and must not modify them. A chunk may be empty.
   */
  chunks(): Iterable<Bytes>;
}

/** Wraps bytes that are already encoded. They must not change afterward. */
export const asDeferred = (bytes: Bytes): DeferredBytes => ({
  length: bytes.length,
  chunks: () => [bytes],
});

export const concatDeferred = (parts: readonly DeferredBytes[]): DeferredBytes => ({
  length: parts.reduce((sum, { length }) => sum + length, 0),
  *chunks() {
    for (const part of parts) yield* part.chunks();
  },
});

export function writeDeferred(w: Writer, bytes: DeferredBytes): void {
  for (const chunk of bytes.chunks()) w.raw(chunk);
}

/** Encodes the bytes into a new array. The total cost depends only on their length. */
export function* copyDeferred(bytes: DeferredBytes): Work<Bytes> {
  const w = new Writer(bytes.length);
  let left = bytes.length * COST.copyByte;
  for (const chunk of bytes.chunks())
    for (const piece of piecesOf(chunk)) {
      w.raw(piece);
      // One nanosecond per byte is set aside for the pauses that empty chunks ask for.
      const nanos = Math.min(left, piece.length * (COST.copyByte - 1) || PIECE_BYTES);
      left -= nanos;
      yield nanos;
    }
  assert(w.length === bytes.length, () => `wrote ${w.length} of ${bytes.length} deferred bytes`);
  yield left;
  return w.view();
}

export const encodeDeferred = (bytes: DeferredBytes): Bytes => finish(copyDeferred(bytes));

/** Encodes a small, mutable part of deferred bytes immediately. */
export const encodeNow = (write: (w: Writer) => unknown): DeferredBytes =>
  asDeferred(encodeWith(write, undefined));
