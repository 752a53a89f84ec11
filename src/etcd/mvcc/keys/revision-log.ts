/**
 * All stored changes in revision order, like the `key` bucket of etcd's backend. The log is chunked
 * so that compacting a batch out of a million changes moves only a few thousand.
 */

import { assert, assertDefined } from '#base/assert.ts';
import { isEarlier, type StoredRevision } from '#etcd/mvcc/keys/record.ts';

/** Maximum changes per chunk. Compacted chunks hold fewer but are never empty. */
const CHUNK = 1024;

export class RevisionLog {
  #chunks: StoredRevision[][] = [];
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** Returns a copy of all changes, oldest first. */
  all(): readonly StoredRevision[] {
    const all: readonly StoredRevision[] = [];
    return all.concat(...this.#chunks); // concat copies in bulk, unlike flat()
  }

  append(change: StoredRevision): void {
    const chunk = this.#chunks[this.#chunks.length - 1];
    const last = chunk?.[chunk.length - 1];
    assert(
      last === undefined || isEarlier(last, change),
      () =>
        `revision log: ${change.modRevision}.${change.sub} after ${last?.modRevision}.${last?.sub}`,
    );
    if (chunk === undefined || chunk.length >= CHUNK) this.#chunks.push([change]);
    else chunk.push(change);
    this.#length++;
  }

  /** Returns the changes with main revisions in [from, to], oldest first. */
  between(from: number, to: number): readonly StoredRevision[] {
    const first = this.#locate(from);
    const last = this.#locate(to + 1);
    if (first.chunk === last.chunk)
      return this.#chunks[first.chunk]?.slice(first.offset, last.offset) ?? [];
    return [
      ...(this.#chunks[first.chunk]?.slice(first.offset) ?? []),
      ...this.#chunks.slice(first.chunk + 1, last.chunk).flat(),
      ...(this.#chunks[last.chunk]?.slice(0, last.offset) ?? []),
    ];
  }

  /** Returns the position of the first change whose main revision is at least `main`. */
  lowerBound(main: number): number {
    const { chunk, offset } = this.#locate(main);
    let position = offset;
    for (let i = 0; i < chunk; i++) position += assertDefined(this.#chunks[i], 'chunk').length;
    return position;
  }

  /** Returns the changes at positions [at, at + count). */
  batch(at: number, count: number): readonly StoredRevision[] {
    const taken: StoredRevision[] = [];
    let start = 0;
    for (const chunk of this.#chunks) {
      if (start >= at + count) break;
      for (let i = Math.max(0, at - start); i < Math.min(chunk.length, at + count - start); i++)
        taken.push(assertDefined(chunk[i], 'change'));
      start += chunk.length;
    }
    return taken;
  }

  /** Removes the changes in `gone` from positions [at, at + count). */
  remove(at: number, count: number, gone: ReadonlySet<StoredRevision>): void {
    const kept: StoredRevision[][] = [];
    let start = 0;
    for (const chunk of this.#chunks) {
      const isTouched = start < at + count && start + chunk.length > at;
      const left = isTouched ? chunk.filter((change) => !gone.has(change)) : chunk;
      if (left.length > 0) kept.push(left);
      start += chunk.length;
    }
    this.#chunks = kept;
    this.#length -= gone.size;
  }

  /** Locates the first change with a main revision of at least `main`, or its insertion point. */
  #locate(main: number): { readonly chunk: number; readonly offset: number } {
    const chunk =
      countWhile(
        this.#chunks.length,
        (i) => assertDefined(this.#chunks[i]?.[0], 'first of a chunk').modRevision < main,
      ) - 1;
    const changes = this.#chunks[chunk];
    if (changes === undefined) return { chunk: 0, offset: 0 };
    return {
      chunk,
      offset: countWhile(
        changes.length,
        (i) => assertDefined(changes[i], 'change').modRevision < main,
      ),
    };
  }
}

/**
 * Counts the leading positions that satisfy `holds`, by binary search. Once false, the predicate
 * must stay false.
 */
function countWhile(length: number, holds: (i: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const mid = (low + high) >> 1;
    if (holds(mid)) low = mid + 1;
    else high = mid;
  }
  return low;
}
