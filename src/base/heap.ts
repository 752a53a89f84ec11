/**
 * Binary min-heap with a custom comparator. Equal items are popped in unspecified order, so give
 * every item a sequence number.
 */
export class Heap<T> {
  readonly #less: (a: T, b: T) => boolean;
  #items: T[] = [];

  /**
   * @param less whether `a` is popped before `b`; must be a strict total order to keep runs
   * deterministic
   */
  constructor(less: (a: T, b: T) => boolean) {
    this.#less = less;
  }

  get size(): number {
    return this.#items.length;
  }

  peek(): T | undefined {
    return this.#items[0];
  }

  /** Returns the items in heap order (unsorted), for checkpoints and rendering. */
  items(): readonly T[] {
    return this.#items;
  }

  push(item: T): void {
    const items = this.#items;
    let i = items.length;
    items.push(item);
    while (i > 0) {
      const up = (i - 1) >> 1;
      const parent = items[up] as T; // up < i < length
      if (!this.#less(item, parent)) break;
      items[i] = parent;
      i = up;
    }
    items[i] = item;
  }

  pop(): T | undefined {
    const items = this.#items;
    const top = items[0];
    const last = items.pop();
    if (items.length === 0 || last === undefined) return top;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= items.length) break;
      // Both in range.
      if (child + 1 < items.length && this.#less(items[child + 1] as T, items[child] as T)) child++;
      const next = items[child] as T; // child < length
      if (!this.#less(next, last)) break;
      items[i] = next;
      i = child;
    }
    items[i] = last;
    return top;
  }

  /** Keeps only the items that satisfy `keep`. */
  filter(keep: (item: T) => boolean): void {
    const kept = this.#items.filter(keep);
    this.#items = [];
    for (const item of kept) this.push(item);
  }
}
