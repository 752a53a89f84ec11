/**
 * All stored changes in revision order, like the `key` bucket of etcd's backend. The log is chunked
 * so that compacting a batch out of a million changes moves only a few thousand, and so that a
 * snapshot can share the chunks.
 *
 * A change has a revision, a reference and a position. Only its position, which is the number of
 * stored changes before it, changes when others are removed.
 *
 * Invariants, which tests verify through `THRESHOLDS.checksInvariants`:
 * - Revisions and references strictly increase along the log, and no reference is reused.
 * - A chunk is never empty or over its maximum length, and knows the encoded size of its changes.
 * - The length and the last revision are those of the chunks.
 * - A cached block is the encoding of the changes that it spans now, and is not the last block.
 */

import { assert, assertDefined } from '#base/assert.ts';
import { equalBytes, type Bytes } from '#base/bytes.ts';
import { encodeWith, type Writer } from '#base/codec.ts';
import type { DeferredBytes } from '#base/deferred-bytes.ts';
import { THRESHOLDS } from '#base/thresholds.ts';
import { countWhile } from '#etcd/mvcc/keys/count-while.ts';
import { LogChunk } from '#etcd/mvcc/keys/log-chunk.ts';
import { isEarlier, REF_STEP, type Change, type ChangeRef } from '#etcd/mvcc/keys/record.ts';
import { Slabs } from '#etcd/mvcc/keys/slabs.ts';
import { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';

/** Returns the first main revision of the block that contains `main`. */
const blockOf = (main: number): number => main - (main % THRESHOLDS.blockRevisions);

/** The rows [from, to) of a chunk. */
interface Span {
  readonly chunk: LogChunk;
  readonly from: number;
  readonly to: number;
}

function writeSpans(w: Writer, spans: readonly Span[]): void {
  w.varint(spans.reduce((sum, { from, to }) => sum + to - from, 0));
  for (const { chunk, from, to } of spans)
    for (const bytes of chunk.encoded(from, to)) w.raw(bytes);
}

export class RevisionLog {
  readonly #slabs = new Slabs();
  /** Keeps changes that survived a compaction apart from new ones, which are often short-lived. */
  readonly #survivorSlabs = new Slabs();
  /** Encoded blocks by their first revision, which checkpoints share. */
  readonly #blocks = new Map<number, Bytes>();
  #chunks: LogChunk[] = [];
  #length = 0;
  #nextRef = 0;
  #last: StoredRevision | undefined;

  get length(): number {
    return this.#length;
  }

  /** Copies a change into the log's memory, without appending it. */
  copy(change: Change): StoredRevision {
    return StoredRevision.copyOf(change, this.#slabs);
  }

  append(change: StoredRevision): ChangeRef {
    const last = this.#last;
    assert(
      last === undefined || isEarlier(last, change),
      () =>
        `revision log: ${change.modRevision}.${change.sub} after ${last?.modRevision}.${last?.sub}`,
    );
    let chunk = this.#chunks.at(-1);
    if (chunk === undefined || chunk.length >= THRESHOLDS.chunkChanges)
      this.#chunks.push((chunk = new LogChunk()));
    const ref = this.#nextRef + Number(change.tombstone);
    chunk.push(ref, change);
    this.#nextRef += REF_STEP;
    this.#length++;
    this.#last = change;
    return ref;
  }

  get(ref: ChangeRef): StoredRevision {
    const chunk = this.#chunk(this.#chunkOf(ref));
    const row = chunk.rowOf(ref);
    assert(chunk.ref(row) === ref, 'revision log: a compacted change is read');
    return chunk.change(row);
  }

  /** Returns a bound that exceeds exactly the references of the changes up to a main revision. */
  refAfter(main: number): ChangeRef {
    if (this.#last === undefined || this.#last.modRevision <= main) return this.#nextRef;
    const { at, row } = this.#locate(main + 1);
    return this.#chunk(at).ref(row);
  }

  /**
   * Returns the changes with main revisions in [first, last], oldest first, without visiting them.
   * Later writes and compactions do not affect the result.
   */
  view(first: number, last: number): Iterable<StoredRevision> {
    const spans = this.#spans(first, last + 1);
    return {
      *[Symbol.iterator]() {
        for (const { chunk, from, to } of spans)
          for (let row = from; row < to; row++) yield chunk.change(row);
      },
    };
  }

  /** Returns the changes with main revisions in [first, last], oldest first. */
  between(first: number, last: number): readonly StoredRevision[] {
    const changes: StoredRevision[] = [];
    for (const { chunk, from, to } of this.#spans(first, last + 1))
      for (let row = from; row < to; row++) changes.push(chunk.change(row));
    return changes;
  }

  /** Returns the position of the first change whose main revision is at least `main`. */
  lowerBound(main: number): number {
    const { at, row } = this.#locate(main);
    return this.#chunks.slice(0, at).reduce((sum, { length }) => sum + length, row);
  }

  /** Returns the changes at positions [at, at + count), in order. */
  batch(at: number, count: number): ReadonlyMap<ChangeRef, StoredRevision> {
    const taken = new Map<ChangeRef, StoredRevision>();
    let start = 0;
    for (const chunk of this.#chunks) {
      if (start >= at + count) break;
      for (let i = Math.max(0, at - start); i < Math.min(chunk.length, at + count - start); i++)
        taken.set(chunk.ref(i), chunk.change(i));
      start += chunk.length;
    }
    return taken;
  }

  /** Removes the changes in `gone` from positions [at, at + count). */
  remove(at: number, count: number, gone: ReadonlySet<ChangeRef>): void {
    let start = 0;
    for (const [i, chunk] of this.#chunks.entries()) {
      if (start >= at + count) break;
      start += chunk.length;
      if (start > at) this.#chunks[i] = this.#without(chunk, gone);
    }
    this.#chunks = this.#chunks.filter(({ length }) => length > 0);
    this.#length -= gone.size;
    const chunk = this.#chunks.at(-1);
    this.#last = chunk?.change(chunk.length - 1);
    // The last block can grow again.
    if (this.#last !== undefined) this.#blocks.delete(blockOf(this.#last.modRevision));
    if (THRESHOLDS.checksInvariants) this.#checkChunks();
  }

  #without(chunk: LogChunk, gone: ReadonlySet<ChangeRef>): LogChunk {
    const left = chunk.map((change, ref) => {
      if (!gone.has(ref)) return change;
      this.#blocks.delete(blockOf(change.modRevision));
      return undefined;
    });
    left.removedBytes = chunk.removedBytes + chunk.bytes - left.bytes;
    if (left.removedBytes <= left.bytes) return left;
    // Move the survivors, so that their mostly unused buffers can be freed.
    return left.map((change) =>
      change.isInSharedBuffer ? StoredRevision.copyOf(change, this.#survivorSlabs) : change,
    );
  }

  /** Replaces the stored put that has the same revision, and returns its position. */
  replace(change: StoredRevision): number {
    const { modRevision: main } = change;
    const earlier = this.between(main, main).filter((other) => isEarlier(other, change));
    const position = this.lowerBound(main) + earlier.length;
    for (const replaced of this.batch(position, 1).keys()) {
      const at = this.#chunkOf(replaced);
      this.#chunks[at] = this.#chunk(at).map((old, ref) => (ref === replaced ? change : old));
    }
    this.#blocks.delete(blockOf(main));
    if (THRESHOLDS.checksInvariants) this.#checkChunks();
    return position;
  }

  /** Returns the encoding of the current changes and their number, without visiting them. */
  capture(): DeferredBytes {
    const spans = this.#spans(0, Infinity);
    const count = encodeWith((w, length) => void w.varint(length), this.#length);
    return {
      length: this.#chunks.reduce((sum, { bytes }) => sum + bytes, count.length),
      *chunks() {
        yield count;
        for (const { chunk, from, to } of spans) yield* chunk.encoded(from, to);
      },
    };
  }

  /** Appends all blocks but the last to `blocks`, then writes their number and the last block. */
  writeInBlocks(w: Writer, blocks: Bytes[]): void {
    if (THRESHOLDS.checksInvariants) {
      this.#checkChunks();
      this.#checkBlocks();
    }
    const before = blocks.length;
    const last = blockOf(this.#last?.modRevision ?? 0);
    for (let first = 0; first < last; first += THRESHOLDS.blockRevisions) {
      if (!this.#blocks.has(first)) {
        // Skip the blocks that compaction has emptied.
        const { at, row } = this.#locate(first);
        first = blockOf(this.#chunk(at).main(row));
        if (first === last) break;
      }
      const block = this.#blocks.get(first) ?? this.#encodeBlock(first);
      this.#blocks.set(first, block);
      blocks.push(block);
    }
    writeSpans(w.varint(blocks.length - before), this.#spans(last, Infinity));
  }

  /** Reuses the block whose changes were just appended in later checkpoints. */
  keepBlock(block: Bytes): void {
    if (this.#last !== undefined) this.#blocks.set(blockOf(this.#last.modRevision), block);
  }

  #encodeBlock(first: number): Bytes {
    return encodeWith(writeSpans, this.#spans(first, first + THRESHOLDS.blockRevisions));
  }

  #checkChunks(): void {
    let [length, lastRef] = [0, -1];
    let last: StoredRevision | undefined;
    for (const chunk of this.#chunks) {
      assert(
        chunk.length > 0 && chunk.length <= THRESHOLDS.chunkChanges,
        () => `revision log: a chunk has ${chunk.length} changes`,
      );
      let bytes = 0;
      for (let row = 0; row < chunk.length; row++) {
        const [change, ref] = [chunk.change(row), chunk.ref(row)];
        assert(
          ref > lastRef && (last === undefined || isEarlier(last, change)),
          () => `revision log: ${change.modRevision}.${change.sub} (ref ${ref}) is out of order`,
        );
        bytes += change.end - change.start;
        last = change;
        lastRef = ref;
      }
      assert(bytes === chunk.bytes, () => `revision log: ${bytes} bytes count as ${chunk.bytes}`);
      length += chunk.length;
    }
    assert(lastRef < this.#nextRef, () => `revision log: ref ${this.#nextRef} would be reused`);
    assert(length === this.#length, () => `revision log: ${length} rows count as ${this.#length}`);
    assert(
      last?.modRevision === this.#last?.modRevision && last?.sub === this.#last?.sub,
      () => `revision log: ends at ${last?.modRevision}, not at ${this.#last?.modRevision}`,
    );
  }

  #checkBlocks(): void {
    const last = blockOf(this.#last?.modRevision ?? 0);
    for (const [first, block] of this.#blocks)
      assert(
        first < last && equalBytes(block, this.#encodeBlock(first)),
        () => `revision log: the cached block at revision ${first} is stale`,
      );
  }

  /** Returns the rows with main revisions in [first, end). */
  #spans(first: number, end: number): readonly Span[] {
    const [low, high] = [this.#locate(first), this.#locate(end)];
    return this.#chunks.slice(low.at, high.at + 1).map((chunk, i) => ({
      chunk,
      from: i === 0 ? low.row : 0,
      to: low.at + i === high.at ? high.row : chunk.length,
    }));
  }

  /** Locates the first change with a main revision of at least `main`, or the end of the log. */
  #locate(main: number): { readonly at: number; readonly row: number } {
    const at = countWhile(this.#chunks.length, (i) => {
      const chunk = this.#chunk(i);
      return chunk.main(chunk.length - 1) < main;
    });
    const chunk = this.#chunks[at];
    return {
      at,
      row: chunk === undefined ? 0 : countWhile(chunk.length, (i) => chunk.main(i) < main),
    };
  }

  #chunkOf(ref: ChangeRef): number {
    const last = this.#chunks.length - 1;
    if (this.#chunk(last).ref(0) <= ref) return last;
    return countWhile(last, (i) => this.#chunk(i).ref(0) <= ref) - 1;
  }

  #chunk(at: number): LogChunk {
    return assertDefined(this.#chunks[at], 'chunk');
  }
}
