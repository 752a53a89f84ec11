/**
 * The most recent part of a run's trace, kept in raw form for explanations and request lifecycles.
 * Storing it adds no work to the hot path, because it is decoded incrementally on demand. The size
 * is bounded by dropping the oldest blocks.
 */

import { elementAt } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader } from '#base/codec.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { EventIndex } from '#runtime/explain/event-index.ts';

/** Bytes of trace to retain: a few minutes when idle, or a few seconds under heavy load. */
const BYTES_MAX = 3 * 1024 * 1024;
/** Fraction of the index that may refer to dropped blocks before it is rebuilt. */
const STALE_SHARE = 0.3;

interface Block {
  readonly bytes: Bytes;
  readonly at: number;
}

/** Mutable; owned by a run. */
export class TraceWindow {
  readonly #actorNames: ActorNames;
  readonly #limit: number;
  #blocks: Block[] = [];
  #bytes = 0;
  #index: EventIndex | undefined;
  /** Number of indexed blocks, and the bytes of indexed blocks that have since been dropped. */
  #indexed = 0;
  #stale = 0;
  #hasDropped = false;

  constructor(actorNames: ActorNames, limit = BYTES_MAX) {
    this.#actorNames = actorNames;
    this.#limit = limit;
  }

  /** Adds the complete records of one step. */
  add(bytes: Bytes): void {
    if (bytes.length === 0) return;
    this.#blocks.push({ bytes, at: firstTimestamp(bytes) });
    this.#bytes += bytes.length;
    if (this.#bytes > this.#limit) this.#forget();
  }

  #forget(): void {
    this.#hasDropped = true;
    let gone = 0;
    while (this.#bytes > this.#limit * 0.9 && gone < this.#blocks.length - 1) {
      const bytes = this.#blocks[gone++]?.bytes.length ?? 0;
      this.#bytes -= bytes;
      this.#stale += bytes;
    }
    this.#blocks.splice(0, gone);
    if (this.#indexed < gone || this.#stale > STALE_SHARE * this.#limit) this.#index = undefined;
    else this.#indexed -= gone;
  }

  /**
   * Copies another window's blocks up to `at` (virtual µs) that precede this window's own. This
   * window receives everything after that time.
   */
  adopt(earlier: TraceWindow, at: number): void {
    // The copied blocks would not connect to the remaining ones.
    if (this.#hasDropped) return;
    const [own, { since }] = [this.#blocks, this];
    this.#blocks = [];
    this.#bytes = 0;
    this.#index = undefined;
    for (const { bytes, at: instant } of earlier.#blocks)
      if (instant <= at && instant < since) this.add(bytes);
    for (const { bytes } of own) this.add(bytes);
  }

  /** Earliest retained time in µs, or Infinity if the window is empty. */
  get since(): number {
    return this.#blocks[0]?.at ?? Infinity;
  }

  /** Latest retained time in µs, or -1 if the window is empty. */
  get until(): number {
    return this.#blocks.at(-1)?.at ?? -1;
  }

  /** Returns the newest blocks up to a time (µs) that fill `size` bytes. */
  blocksUpTo(at: number, size: number): readonly Block[] {
    const end = this.#blocks.findLastIndex((block) => block.at <= at) + 1;
    let start = end;
    for (let left = size; left > 0 && start > 0;)
      left -= elementAt(this.#blocks, --start).bytes.length;
    return this.#blocks.slice(start, end);
  }

  /** Returns the decoded index of all retained events. */
  index(): EventIndex {
    if (this.#index === undefined) {
      this.#index = new EventIndex(this.#actorNames);
      this.#indexed = 0;
      this.#stale = 0;
    }
    for (; this.#indexed < this.#blocks.length; this.#indexed++) {
      const block = this.#blocks[this.#indexed];
      if (block !== undefined) this.#index.take(block.bytes);
    }
    return this.#index;
  }
}

/** Returns the timestamp of a block's first record. */
function firstTimestamp(block: Bytes): number {
  const record = new Reader(new Reader(block).bytes());
  record.varint();
  record.varint();
  return record.varint();
}
