/**
 * The content of a file on a `MemoryDisk`. It consists of immutable blocks and a short tail, so
 * growing, copying or checkpointing a file never copies its older bytes.
 */

import { assert, elementAt } from '#base/assert.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import type { DeferredBytes } from '#base/deferred-bytes.ts';

/** Checkpoints store blocks of this size. */
const BLOCK_BYTES = 16 * 1024;
const TAIL_BYTES_MIN = 1024;

export class MemoryFile {
  readonly #blocks: Bytes[];
  /** The bytes after the last full block, followed by unused space. */
  #tail = EMPTY_BYTES;
  #length: number;
  /** The whole content, until all of it is encoded. */
  #deferred: DeferredBytes | undefined;
  #unencoded: Iterator<Bytes> | undefined;

  /** Creates a file that shares some full blocks, followed by a copy of `rest`. */
  constructor(rest = EMPTY_BYTES, blocks: readonly Bytes[] = []) {
    this.#blocks = [...blocks];
    this.#length = blocks.length * BLOCK_BYTES;
    this.append(rest);
  }

  static deferred(content: DeferredBytes): MemoryFile {
    const file = new MemoryFile();
    file.#deferred = content;
    return file;
  }

  get length(): number {
    return this.#deferred?.length ?? this.#length;
  }

  append(bytes: Bytes): void {
    this.#encode();
    this.#write(bytes);
  }

  #write(bytes: Bytes): void {
    for (let from = 0; from < bytes.length;) {
      const used = this.#length % BLOCK_BYTES;
      const count = Math.min(bytes.length - from, BLOCK_BYTES - used);
      if (used + count > this.#tail.length) this.#growTail(used + count);
      this.#tail.set(count === bytes.length ? bytes : bytes.subarray(from, from + count), used);
      this.#length += count;
      from += count;
      if (used + count < BLOCK_BYTES) return;
      this.#blocks.push(this.#tail);
      this.#tail = EMPTY_BYTES;
    }
  }

  #growTail(needed: number): void {
    const wanted = Math.max(needed, 2 * this.#length, TAIL_BYTES_MIN);
    const tail = new Uint8Array(Math.min(wanted, BLOCK_BYTES));
    tail.set(this.#tail);
    this.#tail = tail;
  }

  /** Returns a copy of up to `length` bytes. */
  read(from = 0, length = this.length): Bytes {
    this.#encode();
    const end = Math.min(this.#length, from + length);
    const bytes = new Uint8Array(Math.max(0, end - from));
    for (let at = from; at < end;) {
      const block = this.#blocks[Math.floor(at / BLOCK_BYTES)] ?? this.#tail;
      const offset = at % BLOCK_BYTES;
      const count = Math.min(end - at, BLOCK_BYTES - offset);
      bytes.set(block.subarray(offset, offset + count), at - from);
      at += count;
    }
    return bytes;
  }

  /** Returns the first `length` bytes as shared full blocks and a copy of the rest. */
  parts(length = this.length): { readonly blocks: readonly Bytes[]; readonly rest: Bytes } {
    this.#encode();
    const blocks = this.#blocks.slice(0, Math.floor(length / BLOCK_BYTES));
    const from = blocks.length * BLOCK_BYTES;
    return { blocks, rest: this.read(from, length - from) };
  }

  /** Returns the current content, which later changes to the file do not affect. */
  capture(): DeferredBytes {
    if (this.#deferred !== undefined) return this.#deferred;
    const { blocks, rest } = this.parts();
    return { length: this.#length, chunks: () => [...blocks, rest] };
  }

  /** Returns a separate file with the first `length` bytes. */
  prefix(length: number): MemoryFile {
    if (this.#deferred?.length === length) return MemoryFile.deferred(this.#deferred);
    const { blocks, rest } = this.parts(length);
    return new MemoryFile(rest, blocks);
  }

  flipBit(offset: number, bit: number): void {
    this.#encode();
    const index = Math.floor(offset / BLOCK_BYTES);
    const shared = this.#blocks[index];
    const block = shared === undefined ? this.#tail : new Uint8Array(shared);
    block[offset % BLOCK_BYTES] = elementAt(block, offset % BLOCK_BYTES) ^ (1 << bit);
    if (shared !== undefined) this.#blocks[index] = block;
  }

  /**
   * Does about one block's worth of the work of encoding deferred content.
   * @returns the blocks that it completed, or undefined if no work was left
   */
  encodeAhead(): readonly Bytes[] | undefined {
    const content = this.#deferred;
    if (content === undefined) return undefined;
    const chunks = (this.#unencoded ??= content.chunks()[Symbol.iterator]());
    const before = this.#blocks.length;
    for (let next = chunks.next(); next.done !== true; next = chunks.next()) {
      this.#write(next.value);
      if (next.value.length === 0 || this.#blocks.length > before)
        return this.#blocks.slice(before);
    }
    assert(
      this.#length === content.length,
      () => `encoded ${this.#length} of ${content.length} deferred bytes`,
    );
    this.#deferred = undefined;
    this.#unencoded = undefined;
    return [];
  }

  #encode(): void {
    while (this.#deferred !== undefined) this.encodeAhead();
  }
}
