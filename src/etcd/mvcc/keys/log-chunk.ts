/**
 * Consecutive changes of the revision log, as a table of their locations. It has no object per
 * change, because every full garbage collection would have to visit millions of them.
 */

import { assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { countWhile } from '#etcd/mvcc/keys/count-while.ts';
import { REF_STEP, type ChangeRef } from '#etcd/mvcc/keys/record.ts';
import { StoredRevision } from '#etcd/mvcc/keys/stored-revision.ts';

const COLUMN = { ref: 0, main: 1, start: 2, end: 3 } as const;
const COLUMNS = 4;

/** Append-only, so that snapshots can share it. */
export class LogChunk {
  readonly #cells: number[] = [];
  readonly #buffers: Bytes[] = [];
  /** Encoded size of the changes. */
  bytes = 0;
  /** Encoded size of compacted changes whose memory the remaining ones may keep alive. */
  removedBytes = 0;

  get length(): number {
    return this.#buffers.length;
  }

  push(ref: ChangeRef, { modRevision, buffer, start, end }: StoredRevision): void {
    this.#cells.push(ref, modRevision, start, end);
    this.#buffers.push(buffer);
    this.bytes += end - start;
  }

  ref(row: number): ChangeRef {
    return this.#cell(row, COLUMN.ref);
  }

  main(row: number): number {
    return this.#cell(row, COLUMN.main);
  }

  change(row: number): StoredRevision {
    const buffer = assertDefined(this.#buffers[row], 'buffer of a change');
    return StoredRevision.at(buffer, this.#cell(row, COLUMN.start));
  }

  /** Returns the row of a change in this chunk. Only a compacted chunk needs a search. */
  rowOf(ref: ChangeRef): number {
    const row = Math.floor(ref / REF_STEP) - Math.floor(this.ref(0) / REF_STEP);
    if (row < this.length && this.ref(row) === ref) return row;
    return countWhile(this.length, (i) => this.ref(i) < ref);
  }

  /** Returns a new chunk with each change replaced, or dropped if `map` returns undefined. */
  map(map: (change: StoredRevision, ref: ChangeRef) => StoredRevision | undefined): LogChunk {
    const chunk = new LogChunk();
    for (let row = 0; row < this.length; row++) {
      const change = map(this.change(row), this.ref(row));
      if (change !== undefined) chunk.push(this.ref(row), change);
    }
    return chunk;
  }

  /** Yields the encoded rows in [from, to). Changes that are adjacent in memory come together. */
  *encoded(from: number, to: number): Iterable<Bytes> {
    for (let row = from; row < to;) {
      const buffer = assertDefined(this.#buffers[row], 'buffer of a change');
      const start = this.#cell(row, COLUMN.start);
      let end = start;
      while (row < to && this.#buffers[row] === buffer && this.#cell(row, COLUMN.start) === end)
        end = this.#cell(row++, COLUMN.end);
      yield buffer.subarray(start, end);
    }
  }

  #cell(row: number, column: number): number {
    return assertDefined(this.#cells[row * COLUMNS + column], 'row of a change');
  }
}
