import type { Work } from '#base/work.ts';
import { assertDefined } from '#base/assert.ts';
import { THRESHOLDS } from '#base/thresholds.ts';

/**
 * Work that was done ahead of its time, because a checkpoint cannot hold a generator. This suits
 * jobs that read an earlier state of the store. For loading files or a received snapshot, a
 * checkpoint holds only the number of slices, which a restored member repeats.
 */
export interface SavedWork<T> {
  readonly slices: number;
  readonly nanos: number;
  readonly result: T;
}

function* replayed<T>({ nanos, result }: SavedWork<T>): Work<T> {
  yield nanos;
  return result;
}

/** Does work in slices. It ends with the slice that covers its total cost. */
export class PacedWork<T extends object> {
  readonly #work: Work<T>;
  #slices: number;
  #nanos = 0;
  #result: T | undefined;

  /**
   * Does the part of the work that takes no time.
   * @param slices the progress to repeat, when restoring a checkpoint
   */
  constructor(work: Work<T>, slices = 0) {
    this.#work = work;
    this.#slices = slices;
    this.#runUpTo(this.#allowance);
  }

  static restore<T extends object>(saved: SavedWork<T>): PacedWork<T> {
    return new PacedWork(replayed(saved), saved.slices);
  }

  get slices(): number {
    return this.#slices;
  }

  /** Undefined until the work has ended. */
  get result(): T | undefined {
    return this.#nanos <= this.#allowance ? this.#result : undefined;
  }

  get #allowance(): number {
    return THRESHOLDS.instantNanos + this.#slices * THRESHOLDS.sliceNanos;
  }

  runSlice(): void {
    this.#slices++;
    this.#runUpTo(this.#allowance);
  }

  /** Computes the result now. The work still ends with the same slice. */
  save(): SavedWork<T> {
    this.#runUpTo(Infinity);
    return {
      slices: this.#slices,
      nanos: this.#nanos,
      result: assertDefined(this.#result, 'result'),
    };
  }

  #runUpTo(nanos: number): void {
    while (this.#result === undefined && this.#nanos <= nanos) {
      const next = this.#work.next();
      if (next.done === true) this.#result = next.value;
      else this.#nanos += next.value;
    }
  }
}
