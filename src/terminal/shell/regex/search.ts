/**
 * Follows the steps of an expression through a text. It backtracks, but passes each fork only once at each place, so
 * its time is at most that of the text times the expression. References and lookarounds can take more, and no Ctrl-C
 * would reach them: all work is counted.
 */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { Compiled, Step } from '#terminal/shell/regex/compile.ts';

const WORK_MAX = 40_000_000;
/** What costs more than a step: a fork that is remembered with its groups; a search within the search, or memory. */
const HEAVY_WORK = 200;
const INNER_WORK = 10;
const COMPARED_PER_STEP = 16;

export type Marks = readonly (number | undefined)[];

/** Is told where a match ends; says whether that is enough. */
type Accept = (end: number, marks: Marks) => boolean;

/** UTF-16 units of the character at a place. */
export const widthAt = (text: string, at: number): number =>
  (text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;

/** Mutable; for one match. What failed from one beginning is not tried again from the next. */
export class Search {
  readonly #compiled: Compiled;
  readonly #text: string;
  #origin: number;
  readonly #backwards: boolean;
  readonly #work: { done: number };
  /** A bit for each fork at each distance from the origin. */
  #passed: number[] = [];
  #passedWithMarks: Set<string> | undefined;
  /** With references: where each fork was passed last. */
  #lastPlaces: number[] = [];

  constructor(
    compiled: Compiled,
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
      // Remembering groups is dear: it is done only where a loop may have come round without moving.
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

  /** The next beginning. Beyond all that was passed, what lies before needs no memory. */
  skipTo(at: number): void {
    if ((at - this.#origin) * this.#compiled.forks < 32 * this.#passed.length) return;
    this.#origin = at;
    this.#passed = [];
    this.#lastPlaces = [];
    this.#passedWithMarks = undefined;
  }

  /** Where a reference to a group ends; undefined if the group's text does not stand there. */
  #afterAgain(
    { slot, anyCase }: Extract<Step, { readonly type: 'again' }>,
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

  /** Every place at which a match from the origin ends. */
  ends(first: Step): ReadonlySet<number> {
    const ends = new Set<number>();
    this.follow(first, this.#origin, [], (end) => {
      ends.add(end);
      return false;
    });
    return ends;
  }

  /** @returns the marks of the match that was enough @throws CommandError */
  follow(first: Step, from: number, given: Marks, accept: Accept): Marks | undefined {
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
          const end = this.#afterAgain(step, at, marks);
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
