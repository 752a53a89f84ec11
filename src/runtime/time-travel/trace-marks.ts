/**
 * Trace hashes recorded as a branch plays, so that a replay passing one is known to match up to
 * that point. A hash covers everything that members and clients did since the start of the run, so
 * dropping a mark delays the detection of a mismatch but cannot hide it from later marks. Like
 * checkpoints, marks are kept only in memory.
 */

/** Interval between marks, in virtual µs. */
const MARK_INTERVAL_MICROS = 250_000;
/** Maximum marks per branch. When full, every other mark in the older half is dropped. */
const MARKS_MAX = 4096;

export interface TraceMark {
  /** Time of the last step covered by the hash, in virtual µs. */
  readonly at: number;
  readonly hash: string;
}

/** Mutable. One per branch. */
export class TraceMarks {
  #marks: TraceMark[];

  constructor(marks: readonly TraceMark[] = []) {
    this.#marks = [...marks];
  }

  /**
   * Adds a mark for the step that just ran, if the interval has elapsed.
   * @param hash returns the trace hash up to and including that step
   */
  note(at: number, hash: () => string): void {
    const last = this.#marks.at(-1);
    if (at < 0 || (last !== undefined && at < last.at + MARK_INTERVAL_MICROS)) return;
    if (this.#marks.length >= MARKS_MAX)
      this.#marks = this.#marks.filter((_, i) => i >= MARKS_MAX / 2 || i % 2 === 0);
    this.#marks.push({ at, hash: hash() });
  }

  /** Returns the first mark after `at`. */
  after(at: number): TraceMark | undefined {
    let [low, high] = [0, this.#marks.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#marks[middle]?.at ?? Infinity) > at) high = middle;
      else low = middle + 1;
    }
    return this.#marks[low];
  }

  /**
   * Checks a replayed step. Returns the mark that it reached or passed if the trace does not match.
   * @param before time of the previous step, or -1
   * @param hash returns the trace hash up to and including `at`; called only at a mark
   */
  missed(before: number, at: number, hash: () => string): TraceMark | undefined {
    const mark = this.after(before);
    return mark === undefined || mark.at > at || (mark.at === at && mark.hash === hash())
      ? undefined
      : mark;
  }

  /** Returns the marks for a new branch that shares history up to and including `at`. */
  fork(at: number): TraceMarks {
    return new TraceMarks(this.#marks.filter((mark) => mark.at <= at));
  }
}
