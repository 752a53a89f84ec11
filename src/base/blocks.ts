/**
 * Encodes long append-only lists for checkpoints as separately stored blocks. Each block is encoded
 * once and shared (as the same object) by all later checkpoints. It is also decoded only once,
 * however many members hold it.
 */

import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';

/** Returns a checkpoint's blocks in the order they were written. */
export class BlockSource {
  readonly #blocks: readonly Bytes[];
  #at = 0;

  constructor(blocks: readonly Bytes[]) {
    this.#blocks = blocks;
  }

  /** @throws DecodeError if fewer blocks remain */
  take(count: number): readonly Bytes[] {
    const taken = this.#blocks.slice(this.#at, this.#at + count);
    if (taken.length < count) throw new DecodeError(`${count} blocks wanted, ${taken.length} left`);
    this.#at += count;
    return taken;
  }
}

interface Encoded<T> {
  readonly last: T | undefined;
  readonly count: number;
  readonly bytes: Bytes;
}

/** Encodes one item type into blocks. Its caches affect only speed, never results. */
export class BlockCodec<T extends object> {
  readonly #numberOf: (item: T) => number;
  readonly #write: (w: Writer, item: T) => void;
  readonly #read: (r: Reader) => T;
  readonly #size: number;
  readonly #writer = new Writer(4096);
  readonly #encoded = new WeakMap<T, Encoded<T>>();
  readonly #decoded = new WeakMap<Bytes, readonly T[]>();

  /**
   * @param size how many item numbers one block spans
   * @param numberOf an item's ascending position in the whole list, which determines its block even
   * if earlier items were removed
   */
  constructor(
    size: number,
    numberOf: (item: T) => number,
    write: (w: Writer, item: T) => void,
    read: (r: Reader) => T,
  ) {
    this.#size = size;
    this.#numberOf = numberOf;
    this.#write = write;
    this.#read = read;
  }

  /**
   * Appends all complete blocks to `blocks`.
   * @returns the number of items they hold
   */
  write(items: readonly T[], blocks: Bytes[]): number {
    let from = 0;
    for (let end = this.#endOf(items, 0); end < items.length; end = this.#endOf(items, from)) {
      blocks.push(this.#encode(items, from, end));
      from = end;
    }
    return from;
  }

  /**
   * Returns the end of the block that starts at `from`. Most lists have one item per number, so the
   * search starts a full block ahead.
   */
  #endOf(items: readonly T[], from: number): number {
    const first = items[from];
    if (first === undefined) return items.length;
    const next = (Math.floor(this.#numberOf(first) / this.#size) + 1) * this.#size;
    const isBeyond = (i: number): boolean => {
      const item = items[i];
      return item === undefined || this.#numberOf(item) >= next;
    };
    let low = from;
    let high = from + next - this.#numberOf(first);
    while (!isBeyond(high)) [low, high] = [high, high + this.#size];
    if (!isBeyond(high - 1)) return high;
    while (low + 1 < high) {
      const middle = (low + high) >> 1;
      if (isBeyond(middle)) high = middle;
      else low = middle;
    }
    return high;
  }

  #encode(items: readonly T[], from: number, to: number): Bytes {
    const first = items[from];
    const last = items[to - 1];
    const known = first === undefined ? undefined : this.#encoded.get(first);
    // An item can only be removed, or replaced along with all later ones, so the last item and
    // count identify the block.
    if (known?.last === last && known?.count === to - from) return known.bytes;
    const w = this.#writer;
    w.reset();
    w.varint(to - from);
    for (let i = from; i < to; i++) {
      const item = items[i];
      if (item !== undefined) this.#write(w, item);
    }
    const bytes = w.finish();
    if (first !== undefined) this.#encoded.set(first, { last, count: to - from, bytes });
    return bytes;
  }

  /**
   * Decodes a block. The items may share memory with it.
   * @throws DecodeError
   */
  read(block: Bytes): readonly T[] {
    const known = this.#decoded.get(block);
    if (known !== undefined) return known;
    const r = new Reader(block);
    const items = Array.from({ length: r.varint() }, () => this.#read(r));
    if (!r.done) throw new DecodeError(`${block.length - r.offset} bytes after a block`);
    this.#decoded.set(block, items);
    const [first] = items;
    if (first !== undefined)
      this.#encoded.set(first, { last: items.at(-1), count: items.length, bytes: block });
    return items;
  }
}

/** Writes the blocks of a checkpoint. */
export function writeBlocks(w: Writer, blocks: readonly Bytes[]): void {
  w.varint(blocks.length);
  for (const block of blocks) w.bytes(block);
}

/** Reads blocks as copies, because they outlive the source buffer. */
export const readBlocks = (r: Reader): readonly Bytes[] =>
  Array.from({ length: r.varint() }, () => r.copy());
