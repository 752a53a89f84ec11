/**
 * Streams a run's trace into a SHA-256 hash and an optional sink that stores or displays parts of
 * it. The hash does not depend on how much is stored, and its state is included in checkpoints.
 */

import { _SHA256 as NobleSha256 } from '@noble/hashes/sha2.js';

import { assert } from '#base/assert.ts';
import type { SimTime } from '#base/brand.ts';
import { toHex, type Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';

/**
 * Blocks are hashed in batches of this size, because the per-call overhead exceeds the cost of a
 * short block.
 */
const BATCH_BYTES = 16 * 1024;

/** SHA-256 with savable state. The library exposes that state only to subclasses. */
class ResumableSha256 extends NobleSha256 {
  save(): Bytes {
    const w = new Writer();
    for (const word of this.S) w.u32(word >>> 0);
    return w.varint(this.length).bytes(this.buffer.subarray(0, this.pos)).finish();
  }

  load(bytes: Bytes): this {
    const r = new Reader(bytes);
    this.S.set(Array.from(this.S, () => r.u32()));
    const length = r.varint();
    const rest = r.bytes();
    if (rest.length !== length % this.blockLen)
      throw new DecodeError(`hash state: ${rest.length} pending bytes after ${length}`);
    this.buffer.set(rest);
    this.pos = rest.length;
    this.length = length;
    return this;
  }
}

/** A platform's own SHA-256, which is many times faster but whose state cannot be saved. */
export interface NativeSha256 {
  update(bytes: Bytes): unknown;
  copy(): { digest(): Bytes };
}

/** Receives trace blocks as they are written. */
export interface TraceSink {
  /** Receives complete records of one actor from one step. The bytes are never overwritten. */
  block(bytes: Bytes, at: SimTime): void;
}

/** Mutable; owned by the simulator. */
export class TraceLog {
  #hash = new ResumableSha256();
  #native: NativeSha256 | undefined;
  readonly #unhashed = new Writer();
  #bytes = 0;
  #latest: Bytes[] = [];
  #latestAt = -1;
  sink: TraceSink | undefined;

  /** Hashes the trace with `native`. The run can then no longer be checkpointed. */
  hashWith(native: NativeSha256): void {
    assert(this.#bytes === 0, 'the trace has already started');
    this.#native = native;
  }

  append(block: Bytes, at: SimTime): void {
    if (block.length === 0) return;
    if (at === this.#latestAt) this.#latest.push(block);
    else this.#latest = [block];
    this.#latestAt = at;
    if (this.#unhashed.length + block.length < BATCH_BYTES) this.#unhashed.raw(block);
    else this.#hashOfAll().update(block);
    this.#bytes += block.length;
    this.sink?.block(block, at);
  }

  #hashOfAll(): ResumableSha256 | NativeSha256 {
    const hash = this.#native ?? this.#hash;
    hash.update(this.#unhashed.view());
    this.#unhashed.reset();
    return hash;
  }

  /**
   * Returns the blocks written at `at` if that was the last step to write any. Empty after a
   * restore.
   */
  blocksAt(at: number): readonly Bytes[] {
    return at === this.#latestAt ? this.#latest : [];
  }

  /** Bytes since the start of the run. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the hex SHA-256 of all bytes so far. */
  digest(): string {
    this.#hashOfAll();
    return toHex((this.#native?.copy() ?? this.#hash.clone()).digest());
  }

  save(): Bytes {
    assert(this.#native === undefined, 'a native hash cannot be saved');
    this.#hashOfAll();
    return new Writer().varint(this.#bytes).bytes(this.#hash.save()).finish();
  }

  restore(bytes: Bytes): void {
    const r = new Reader(bytes);
    this.#unhashed.reset();
    this.#bytes = r.varint();
    this.#hash = new ResumableSha256().load(r.bytes());
  }
}
