/**
 * A map that evicts its oldest entries and is cheap to checkpoint. Entries are grouped into blocks
 * in insertion order. A block is encoded again only after it changes, so consecutive checkpoints
 * share most of their blocks.
 */

import { assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { decodeAs, encodePlain, type Serializable } from '#base/serializable.ts';

const BLOCK_SIZE = 32;

/** An encoded block. Immutable. */
export interface SavedBlock {
  readonly keys: Bytes;
  readonly values: Bytes;
}

/** The position of a map's blocks in the list that all maps of a checkpoint share. */
export type SavedMap = readonly [start: number, end: number];

interface Block<K, V> {
  readonly keys: K[];
  /** Undefined until a loaded block is first used. Most never are. */
  values: V[] | undefined;
  /** Undefined if the block has changed since it was saved or loaded. */
  saved: SavedBlock | undefined;
}

/** Values must be plain data and must not be mutated after they are set. */
export class BoundedMap<K extends string | number | bigint, V> {
  readonly #limit: number;
  readonly #onForgotten: ((key: K) => void) | undefined;
  readonly #blockOf = new Map<K, Block<K, V>>();
  #blocks: Block<K, V>[] = [];

  /** @param limit the number of newest entries that are always kept */
  constructor(limit: number, onForgotten?: (key: K) => void) {
    this.#limit = limit;
    this.#onForgotten = onForgotten;
  }

  keys(): Iterable<K> {
    return this.#blockOf.keys();
  }

  has(key: K): boolean {
    return this.#blockOf.has(key);
  }

  get(key: K): V | undefined {
    const block = this.#blockOf.get(key);
    return block === undefined ? undefined : valuesOf(block)[block.keys.lastIndexOf(key)];
  }

  /** Adds or replaces an entry. Replacing does not make it newer. */
  set(key: K, value: V): void {
    const block = this.#blockOf.get(key) ?? this.#add(key);
    valuesOf(block)[block.keys.lastIndexOf(key)] = value;
    block.saved = undefined;
    if (this.#blockOf.size < this.#limit + BLOCK_SIZE) return;
    for (const oldest of assertDefined(this.#blocks.shift(), 'the oldest block').keys) {
      this.#blockOf.delete(oldest);
      this.#onForgotten?.(oldest);
    }
  }

  #add(key: K): Block<K, V> {
    let block = this.#blocks.at(-1);
    if (block === undefined || block.keys.length >= BLOCK_SIZE) {
      block = { keys: [], values: [], saved: undefined };
      this.#blocks.push(block);
    }
    block.keys.push(key);
    this.#blockOf.set(key, block);
    return block;
  }

  clear(): void {
    this.#blockOf.clear();
    this.#blocks = [];
  }

  /** Appends the map's blocks to `blocks`. */
  save(blocks: SavedBlock[]): SavedMap {
    const start = blocks.length;
    for (const block of this.#blocks)
      blocks.push(
        (block.saved ??= {
          keys: encodePlain<Serializable>(block.keys),
          values: encodePlain(valuesOf(block) as Serializable[]), // Required by the class.
        }),
      );
    return [start, blocks.length];
  }

  load([start, end]: SavedMap, blocks: readonly SavedBlock[]): void {
    this.clear();
    for (const saved of blocks.slice(start, end)) {
      // Written by `save`.
      const block: Block<K, V> = { keys: decodeAs<K[]>(saved.keys), values: undefined, saved };
      this.#blocks.push(block);
      for (const key of block.keys) this.#blockOf.set(key, block);
    }
  }
}

function valuesOf<K, V>(block: Block<K, V>): V[] {
  // Written by `save`.
  return (block.values ??= decodeAs<V[]>(assertDefined(block.saved, 'a loaded block').values));
}
