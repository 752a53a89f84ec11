/**
 * A backtracking matcher that visits each fork at most once per position, so it runs in O(text ×
 * pattern). Backreferences and lookarounds can take longer and Ctrl-C cannot interrupt them, so
 * total work is capped.
 */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { CompiledRegex, RegexStep } from '#terminal/shell/regex/compile.ts';

const WORK_MAX = 40_000_000;
/**
 * Costs relative to one step: memoizing a fork with its groups, and starting a nested search or
 * allocating memory.
 */
const HEAVY_WORK = 200;
const INNER_WORK = 10;
const COMPARED_PER_STEP = 16;

export type Marks = readonly (number | undefined)[];

/** Called with the end of each match. Returns true to stop searching. */
type Accept = (end: number, marks: Marks) => boolean;

/** Returns the width of the character at an index, in UTF-16 code units. */
export const widthAt = (text: string, at: number): number =>
  (text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;

/**
 * State for finding one match. Paths that failed from one start position are not retried from the
 * next.
 */
export class Search {
  readonly #compiled: CompiledRegex;
  readonly #text: string;
  #origin: number;
  readonly #backwards: boolean;
  readonly #work: { done: number };
  /** Visited set, with one bit per fork and offset from the origin. */
  #passed: number[] = [];
  #passedWithMarks: Set<string> | undefined;
  /** The last position at which each fork was visited. Used only with backreferences. */
  #lastPlaces: number[] = [];

  constructor(
    compiled: CompiledRegex,
    text: string,
    origin: number,
    backwards: boolean,
    work = { done: 0 },
  ) {
    this.#compiled = compiled;
    this.#text = text;
    this.#origin = origin;
    this.#backwards = backwards;
    this.#work = work;
  }

  #spend(work: number): void {
    this.#work.done += work;
    if (this.#work.done > WORK_MAX)
      throw new CommandError('this pattern could take forever on this text: use a simpler one', 2);
  }

  #isFirstPass(fork: number, at: number, marks: Marks): boolean {
    const bit = Math.abs(at - this.#origin) * this.#compiled.forks + fork;
    if (this.#compiled.hasReferences) {
      // Memoizing groups is expensive, so do it only when a loop may have repeated without
      // advancing.
      const hasMoved = this.#lastPlaces[fork] !== at;
      this.#lastPlaces[fork] = at;
      if (hasMoved) return true;
      this.#spend(HEAVY_WORK);
      const passed = (this.#passedWithMarks ??= new Set());
      return passed.size < passed.add(`${bit} ${marks.slice(2).join(' ')}`).size;
    }
    const index = Math.floor(bit / 32);
    while (this.#passed.length < index) {
      this.#spend(INNER_WORK);
      this.#passed.push(0);
    }
    const before = this.#passed[index] ?? 0;
    this.#passed[index] = before | (1 << (bit % 32));
    return this.#passed[index] !== before;
  }

  #within(at: number, backwards: boolean): Search {
    this.#spend(INNER_WORK);
    return new Search(this.#compiled, this.#text, at, backwards, this.#work);
  }

  /**
   * Moves to the next start position, resetting the visited set if all of it is behind that
   * position.
   */
  skipTo(at: number): void {
    if ((at - this.#origin) * this.#compiled.forks < 32 * this.#passed.length) return;
    this.#origin = at;
    this.#passed = [];
    this.#lastPlaces = [];
    this.#passedWithMarks = undefined;
  }

  /** Matches a backreference and returns its end position, or undefined if it does not match. */
  #matchBackreference(
    { slot, anyCase }: Extract<RegexStep, { readonly type: 'again' }>,
    at: number,
    marks: Marks,
  ): number | undefined {
    if (marks[slot + 1] === undefined) return undefined;
    const group = this.#text.slice(marks[slot], marks[slot + 1]);
    const end = this.#backwards ? at - group.length : at + group.length;
    const here = this.#text.substring(at, end);
    this.#spend(Math.ceil(group.length / COMPARED_PER_STEP));
    return here === group || (anyCase && here.toLowerCase() === group.toLowerCase())
      ? end
      : undefined;
  }

  /** Returns every end position of a match from the origin. */
  ends(first: RegexStep): ReadonlySet<number> {
    const ends = new Set<number>();
    this.follow(first, this.#origin, [], (end) => {
      ends.add(end);
      return false;
    });
    return ends;
  }

  /**
   * @returns The marks of the accepted match.
   * @throws CommandError
   */
  follow(first: RegexStep, from: number, given: Marks, accept: Accept): Marks | undefined {
    const text = this.#text;
    const ways = [{ step: first, at: from, marks: given }];
    for (let way = ways.pop(); way !== undefined; way = ways.pop()) {
      for (let { step, at, marks } = way; ; step = step.next) {
        this.#spend(1);
        if (step.type === 'end') {
          if (accept(at, marks)) return marks;
          break;
        } else if (step.type === 'character' || step.type === 'anchor') {
          if (this.#backwards && step.type === 'character') at -= widthAt(text, at - 2);
          step.test.lastIndex = at;
          if (at < 0 || !step.test.test(text)) break;
          if (!this.#backwards) at = step.test.lastIndex;
        } else if (step.type === 'fork') {
          if (!this.#isFirstPass(step.id, at, marks)) break;
          ways.push({ step: step.other, at, marks });
        } else if (step.type === 'mark') {
          this.#spend(marks.length);
          const changed = marks.slice();
          changed[step.slot] = at;
          marks = changed;
        } else if (step.type === 'again') {
          const end = this.#matchBackreference(step, at, marks);
          if (end === undefined) break;
          at = end;
        } else if (step.type === 'look') {
          const found = this.#within(at, step.backwards).follow(step.inner, at, marks, () => true);
          if ((found !== undefined) !== step.wanted) break;
          marks = found ?? marks;
        } else if (step.type === 'except') {
          const ends = this.#within(at, this.#backwards).ends(step.inner);
          for (; at >= 0 && at <= text.length; at += this.#backwards ? -1 : 1) {
            this.#spend(INNER_WORK);
            if (!ends.has(at)) ways.push({ step: step.next, at, marks });
          }
          break;
        }
      }
    }
    return undefined;
  }
}
