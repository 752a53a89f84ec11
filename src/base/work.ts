/** Long computations that can be spread over several steps of the simulation. */

import type { Bytes } from '#base/bytes.ts';
import { THRESHOLDS } from '#base/thresholds.ts';

/**
 * Yields the cost of each piece, in whole nanoseconds of virtual time. The total decides when the
 * work ends, so it must depend only on the data, and never on caches or on its layout in memory.
 * After its first piece, work may read only data that does not change.
 */
export type Work<T> = Generator<number, T, void>;

/**
 * Costs in nanoseconds. They exceed the real time on a slow machine, so that a cluster that runs in
 * real time can serve its clients between the pieces. Changing one changes traces.
 */
export const COST = {
  copyByte: 4,
  checksumByte: 2,
  sha256Byte: 16,
  /** Encoding or decoding one record, or looking up one key. */
  record: 1000,
  /** Encoding one record into arrays of its own. */
  copyRecord: 4000,
  indexKey: 2500,
  compactChange: 5000,
  applyEntry: 7500,
} as const;

/** Work on a long array pauses after this many bytes. */
export const PIECE_BYTES = 64 * 1024;

/** Does all the work at once. */
export function finish<T>(work: Work<T>): T {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
  }
}

/** Transforms the result of some work. */
export function* mapWork<T, U>(work: Work<T>, map: (result: T) => U): Work<U> {
  return map(yield* work);
}

/** @param visit handles an item and returns its cost */
export function* workThrough<T>(items: Iterable<T>, visit: (item: T) => number): Work<void> {
  let nanos = 0;
  for (const item of items) {
    nanos += visit(item);
    if (nanos < THRESHOLDS.pieceNanos) continue;
    yield nanos;
    nanos = 0;
  }
  yield nanos;
}

/** Calls `visit` `count` times, each at the same cost. */
export function* repeatWork(count: number, nanos: number, visit: () => void): Work<void> {
  for (let left = count; left > 0;) {
    const piece = Math.min(left, Math.ceil(THRESHOLDS.pieceNanos / nanos));
    for (let i = 0; i < piece; i++) visit();
    left -= piece;
    yield piece * nanos;
  }
}

/** Yields views of up to {@link PIECE_BYTES} bytes, and at least one. */
export function* piecesOf(bytes: Bytes): Iterable<Bytes> {
  if (bytes.length <= PIECE_BYTES) yield bytes;
  else
    for (let at = 0; at < bytes.length; at += PIECE_BYTES)
      yield bytes.subarray(at, at + PIECE_BYTES);
}
