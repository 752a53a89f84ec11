/**
 * Sliding window of a peer's unacknowledged appends, holding the last index and size of each,
 * oldest first. Limited by message count and bytes. Owned by one progress.
 */

import { assert } from '#base/assert.ts';

export interface InflightLimits {
  /** At least 1. */
  readonly messagesMax: number;
  /** Payload limit, or NO_LIMIT. The message that crosses the limit is still sent. */
  readonly bytesMax: number;
}

export class Inflights {
  readonly #limits: InflightLimits;
  #indexes: number[] = [];
  #sizes: number[] = [];
  /** Position of the oldest message in both arrays. */
  #start = 0;
  #bytes = 0;

  constructor(limits: InflightLimits) {
    this.#limits = limits;
  }

  get count(): number {
    return this.#indexes.length - this.#start;
  }

  /** Whether no more messages may be sent. */
  get full(): boolean {
    return this.count >= this.#limits.messagesMax || this.#bytes >= this.#limits.bytesMax;
  }

  /**
   * Adds a message whose last entry is `index`. The window must not be full, and indexes must not
   * decrease.
   */
  add(index: number, bytes: number): void {
    assert(
      !this.full,
      () =>
        `cannot add index ${index} to a full window of ${this.count} messages and ${this.#bytes} bytes`,
    );
    const last = this.#indexes.at(-1);
    assert(
      last === undefined || last <= index,
      () => `inflight index ${index} below the last one ${last}`,
    );
    this.#indexes.push(index);
    this.#sizes.push(bytes);
    this.#bytes += bytes;
  }

  /** Frees all messages that end at or before `index`. */
  freeUpTo(index: number): void {
    while (this.#start < this.#indexes.length && (this.#indexes[this.#start] ?? 0) <= index) {
      this.#bytes -= this.#sizes[this.#start] ?? 0;
      this.#start += 1;
    }
    // Trim only when half of the array is unused. Shifting for every message would take linear
    // time.
    if (this.#start * 2 >= this.#indexes.length) {
      this.#indexes = this.#indexes.slice(this.#start);
      this.#sizes = this.#sizes.slice(this.#start);
      this.#start = 0;
    }
  }

  /** Returns the in-flight messages, oldest first, for checkpoints. */
  items(): readonly { readonly index: number; readonly bytes: number }[] {
    return this.#indexes
      .slice(this.#start)
      .map((index, i) => ({ index, bytes: this.#sizes[this.#start + i] ?? 0 }));
  }
}
