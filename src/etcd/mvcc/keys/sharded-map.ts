/**
 * A map with string keys, divided among many small maps. A single Map rehashes all its entries in
 * the step in which it outgrows its table.
 */

import { assertDefined } from '#base/assert.ts';
import { THRESHOLDS } from '#base/thresholds.ts';

const SHARD_BITS = 6;
/** The golden ratio, which spreads similar keys over the high bits. */
const MULTIPLIER = 0x9e3779b1;

function shardOf(key: string): number {
  let hash = 0;
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), MULTIPLIER);
  return hash >>> (32 - SHARD_BITS);
}

export class ShardedMap<V> {
  #shards = [new Map<string, V>()];
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(key: string): V | undefined {
    return this.#shard(key).get(key);
  }

  set(key: string, value: V): void {
    const shard = this.#shard(key);
    const before = shard.size;
    this.#size += shard.set(key, value).size - before;
    if (this.#shards.length > 1 || this.#size <= THRESHOLDS.undividedKeysMax) return;
    this.#shards = Array.from({ length: 2 ** SHARD_BITS }, () => new Map<string, V>());
    for (const [moved, its] of shard) this.#shard(moved).set(moved, its);
  }

  delete(key: string): void {
    if (this.#shard(key).delete(key)) this.#size--;
  }

  #shard(key: string): Map<string, V> {
    return assertDefined(this.#shards[this.#shards.length === 1 ? 0 : shardOf(key)], 'shard');
  }
}
