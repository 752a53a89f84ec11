/**
 * The memory that trace events are written to. Most blocks are under 100 bytes, and allocating a
 * buffer for each is expensive, so they are slices of a larger one.
 */

import type { Bytes } from '#base/bytes.ts';
import { Writer } from '#base/codec.ts';

const BUFFER_BYTES = 4096;
const ROOM_BYTES_MIN = 512;
/** After a long block, the next buffer has room for several more, up to this size. */
const BUFFER_BYTES_MAX = 64 * 1024;

export interface BlockOwner {
  /** Receives the owner's bytes, which are never overwritten. */
  addBlock(block: Bytes): void;
}

/** Mutable. Several actors can take turns, which keeps their events in the processor's cache. */
export class TraceBuffer {
  readonly #bytes: number;
  #out = new Writer(BUFFER_BYTES);
  /** Offset of the open block. */
  #from = 0;
  #owner: BlockOwner | undefined;

  /** @param bytes the usual size of each buffer after the first */
  constructor(bytes = BUFFER_BYTES) {
    this.#bytes = bytes;
  }

  /** Whether anything has been written since {@link endBlock} was called. */
  get isOpen(): boolean {
    return this.#owner !== undefined;
  }

  /** Continues the owner's block, or starts one. The writer is valid until the next call. */
  writerFor(owner: BlockOwner): Writer {
    if (owner !== this.#owner) {
      this.endBlock();
      this.#owner = owner;
    }
    return this.#out;
  }

  /** Passes the open block to its owner. */
  endBlock(): void {
    if (this.#owner === undefined) return;
    const block = this.#out.view(this.#from);
    this.#owner.addBlock(block);
    this.#owner = undefined;
    const { room, length } = this.#out;
    if (room < Math.max(ROOM_BYTES_MIN, block.length) || length > BUFFER_BYTES_MAX)
      this.#out = new Writer(Math.min(this.#bytes + 8 * block.length, BUFFER_BYTES_MAX));
    this.#from = this.#out.length;
  }
}
