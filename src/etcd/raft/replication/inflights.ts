/**
 * Sliding window of a peer's unacknowledged appends, holding the last index and size of each,
 * oldest first. Limited by message count and bytes. Owned by one progress.
 */

import { assert, elementAt } from '#base/assert.ts';

export interface InflightLimits {
  /** At least 1. */
  readonly messagesMax: number;
  /** Payload limit, or NO_LIMIT. The message that crosses the limit is still sent. */
  readonly bytesMax: number;
}

interface Inflight {
  /** Index of the message's last entry. */
  readonly index: number;
  readonly bytes: number;
}

export class Inflights {
  readonly #limits: InflightLimits;
  #messages: Inflight[] = [];
  /** Position of the oldest unacknowledged message. */
  #start = 0;
  #bytes = 0;

  constructor(limits: InflightLimits) {
    this.#limits = limits;
  }

  get count(): number {
    return this.#messages.length - this.#start;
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
    const last = this.#messages.at(-1)?.index;
    assert(
      last === undefined || last <= index,
      () => `inflight index ${index} below the last one ${last}`,
    );
    this.#messages.push({ index, bytes });
    this.#bytes += bytes;
  }

  /** Frees all messages that end at or before `index`. */
  freeUpTo(index: number): void {
    while (this.count > 0) {
      const oldest = elementAt(this.#messages, this.#start);
      if (oldest.index > index) break;
      this.#bytes -= oldest.bytes;
      this.#start += 1;
    }
    // Trim only when half of the array is unused. Shifting for every message would take linear
    // time.
    if (this.#start * 2 >= this.#messages.length) {
      this.#messages = this.#messages.slice(this.#start);
      this.#start = 0;
    }
  }

  /** Returns the in-flight messages, oldest first, for checkpoints. */
  items(): readonly Inflight[] {
    return this.#messages.slice(this.#start);
  }
}
