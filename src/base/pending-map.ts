/**
 * A map of short-lived entries, such as open calls, in insertion order.
 *
 * Most hold one entry at a time, which needs no table. An emptied table is dropped, because V8
 * keeps reallocating an old one in the old generation, where each discarded copy keeps its entries
 * alive until the next full collection.
 */
export class PendingMap<K extends number | bigint, V extends object | number> {
  /** The oldest entry, if it was added to an empty map. */
  #firstKey: K | undefined;
  #first: V | undefined;
  #others: Map<K, V> | undefined;

  constructor(entries: Iterable<readonly [K, V]> = []) {
    for (const [key, value] of entries) this.set(key, value);
  }

  get size(): number {
    return (this.#first === undefined ? 0 : 1) + (this.#others?.size ?? 0);
  }

  get(key: K): V | undefined {
    return this.#isFirst(key) ? this.#first : this.#others?.get(key);
  }

  has(key: K): boolean {
    return this.get(key) !== undefined;
  }

  set(key: K, value: V): void {
    if (this.#first === undefined ? this.#others === undefined : this.#isFirst(key)) {
      this.#firstKey = key;
      this.#first = value;
    } else (this.#others ??= new Map()).set(key, value);
  }

  delete(key: K): void {
    if (this.#isFirst(key)) this.#firstKey = this.#first = undefined;
    else if (this.#others?.delete(key) === true && this.#others.size === 0)
      this.#others = undefined;
  }

  #isFirst(key: K): boolean {
    return this.#firstKey !== undefined && key === this.#firstKey;
  }

  /** Entries may be replaced or deleted during the iteration, but not added. */
  *[Symbol.iterator](): Generator<readonly [K, V]> {
    if (this.#firstKey !== undefined && this.#first !== undefined)
      yield [this.#firstKey, this.#first];
    if (this.#others !== undefined) yield* this.#others;
  }

  *values(): Generator<V> {
    if (this.#first !== undefined) yield this.#first;
    if (this.#others !== undefined) yield* this.#others.values();
  }
}
