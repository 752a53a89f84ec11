/**
 * Compiles a regular expression into steps. JavaScript's engine is used only for single characters
 * and anchors.
 */

import {
  characterSource,
  ESCAPE,
  ESCAPING_SET,
  OCTAL,
  POSIX_SET,
  setSource,
} from '#terminal/shell/regex/sets.ts';

/**
 * POSIX extended, awk (where backslash escapes work in brackets), or Perl (for `grep -P` and jq).
 */
export type Dialect = 'posix' | 'awk' | 'perl';

export type RegexStep =
  | { readonly type: 'end' }
  | { readonly type: 'character' | 'anchor'; readonly test: RegExp; readonly next: RegexStep }
  /** `next` is tried first. For loops, the links are patched after creation. */
  | { readonly type: 'fork'; readonly id: number; next: RegexStep; other: RegexStep }
  /** Group N spans marks 2N and 2N + 1. `again` is a backreference. */
  | { readonly type: 'mark'; readonly slot: number; readonly next: RegexStep }
  | {
      readonly type: 'again';
      readonly slot: number;
      readonly anyCase: boolean;
      readonly next: RegexStep;
    }
  | {
      readonly type: 'look';
      readonly inner: RegexStep;
      readonly backwards: boolean;
      readonly wanted: boolean;
      readonly next: RegexStep;
    }
  /** `(?~…)`, used for the shell's `!(…)`. Matches any text that `inner` does not match in full. */
  | { readonly type: 'except'; readonly inner: RegexStep; readonly next: RegexStep };

/** A subexpression, which builds its steps in front of `next`. */
type Part = (next: RegexStep, backwards: boolean) => RegexStep;

const END: RegexStep = { type: 'end' };
const PARTS_MAX = 200_000;
const DEPTH_MAX = 100;
const REPETITION = /[*+?]|\{(?:\d+|\d*,\d*)\}/y;

const PERL_REPETITION = /[*+?]|\{\d+(?:,\d*)?\}/y;
const ANCHORS: Readonly<Record<string, string>> = { '^': '^', $: '$', '\\b': '\\b', '\\B': '\\B' };
const GNU_ANCHORS: typeof ANCHORS = { ...ANCHORS, '\\<': '\\b(?=\\w)', '\\>': '\\b(?!\\w)' };
const PERL_ANCHORS: typeof ANCHORS = {
  ...ANCHORS,
  $: '(?=\\n?$)',
  '\\A': '^',
  '\\z': '$',
  '\\Z': '(?=\\n?$)',
};

const mark =
  (slot: number): Part =>
  (next) => ({ type: 'mark', slot, next });

const inRow =
  (parts: readonly Part[]): Part =>
  (next, backwards) =>
    (backwards ? parts : parts.toReversed()).reduce((after, part) => part(after, backwards), next);

export class CompiledRegex {
  readonly first: RegexStep;
  /** Group names, with the whole match at index 0. */
  readonly names: (string | undefined)[] = [undefined];
  forks = 0;
  hasReferences = false;
  readonly #source: string;
  readonly #dialect: Dialect;
  #flags: string;
  #at = 0;
  #parts = 0;

  /**
   * @param flags `i` and `s`.
   * @throws SyntaxError
   */
  constructor(source: string, dialect: Dialect, flags: string, backwards: boolean) {
    this.#source = source;
    this.#dialect = dialect;
    this.#flags = flags;
    this.first = this.#either(0)(END, backwards);
  }

  #take(token: RegExp): string | undefined {
    token.lastIndex = this.#at;
    const text = token.exec(this.#source)?.[0];
    this.#at += text?.length ?? 0;
    return text;
  }

  #fork(next: RegexStep, other: RegexStep): Extract<RegexStep, { readonly type: 'fork' }> {
    return { type: 'fork', id: this.forks++, next, other };
  }

  #either(depth: number): Part {
    if (depth > DEPTH_MAX) throw new SyntaxError('nested too deeply');
    const rows: Part[] = [];
    do {
      const parts: Part[] = [];
      while (this.#take(depth === 0 ? /$|(?=\|)/y : /$|(?=[|)])/y) === undefined)
        parts.push(this.#repeated(this.#single(depth), depth));
      rows.push(this.#counted(inRow(parts)));
    } while (this.#take(/\|/y) !== undefined);
    return (next, backwards) =>
      rows.map((row) => row(next, backwards)).reduceRight((other, one) => this.#fork(one, other));
  }

  /** Enforces the size limit, since nested repetition counts multiply. */
  #counted(part: Part): Part {
    return (next, backwards) => {
      if (++this.#parts > PARTS_MAX) throw new SyntaxError('too big');
      return part(next, backwards);
    };
  }

  #repeated(single: Part, depth: number): Part {
    const part = this.#counted(single);
    const sign = this.#take(this.#dialect === 'perl' ? PERL_REPETITION : REPETITION);
    if (sign === undefined) return part;
    const [from = '', to = from] = (
      { '*': '0,', '+': '1,', '?': '0,1' }[sign] ?? sign.slice(1, -1)
    ).split(',');
    if (depth > DEPTH_MAX || (to !== '' && Number(to) < Number(from))) throw new SyntaxError(sign);
    const isLazy = this.#dialect === 'perl' && this.#take(/\?/y) !== undefined;
    const whole: Part = (next, backwards) => {
      let first = next;
      for (let left = to === '' ? 1 : Number(to) - Number(from); left > 0; left--) {
        const fork = this.#fork(next, next);
        fork[isLazy ? 'other' : 'next'] = part(to === '' ? fork : first, backwards);
        first = fork;
      }
      for (let left = Number(from); left > 0; left--) first = part(first, backwards);
      return first;
    };
    return this.#dialect === 'perl' ? whole : this.#repeated(whole, depth + 1);
  }

  #single(depth: number): Part {
    const isPerl = this.#dialect === 'perl';
    const flags = this.#take(/\(\?[is]+\)/y);
    this.#flags += flags?.slice(2, -1) ?? '';
    // GNU ignores a quantifier with nothing to repeat.
    if (flags !== undefined || (!isPerl && this.#take(/[*+?]/y) !== undefined))
      return (next) => next;
    const opening = this.#take(/\((?:\?(?:[:~]|<?[=!]|P?<\w+>))?/y);
    if (opening !== undefined) return this.#group(opening, depth);
    const escapes = this.#dialect !== 'posix';
    const set = this.#take(escapes ? ESCAPING_SET : POSIX_SET);
    if (set !== undefined) return this.#test('character', setSource(set, escapes));
    const named = isPerl ? this.#take(/\\k<\w+>/y) : undefined;
    if (named !== undefined) return this.#reference(this.names.indexOf(named.slice(3, -1)));
    const item =
      (escapes ? this.#take(OCTAL) : undefined) ??
      (isPerl ? undefined : this.#take(/\\[pP]/y)) ??
      this.#take(ESCAPE) ??
      this.#take(/[^[\\*+?]/uy);
    if (item === undefined || (isPerl && /\\[QGRHNXgk]/.test(item))) throw new SyntaxError(item);
    if (isPerl && item === '\\K') return mark(0);
    if (isPerl && item === '\\h') return this.#test('character', '[ \\t]');
    if (/^\\[1-9]$/.test(item)) return this.#reference(Number(item[1]));
    const anchor = (isPerl ? PERL_ANCHORS : GNU_ANCHORS)[item];
    if (anchor !== undefined) return this.#test('anchor', anchor);
    return this.#test(
      'character',
      item !== '.'
        ? characterSource(item)
        : isPerl && !this.#flags.includes('s')
          ? '[^\\n]'
          : '[^]',
    );
  }

  #reference(group: number): Part {
    if (group < 0) throw new SyntaxError('no such group');
    this.hasReferences = true;
    const anyCase = this.#flags.includes('i');
    return (next) => ({ type: 'again', slot: 2 * group, anyCase, next });
  }

  #test(type: 'character' | 'anchor', source: string): Part {
    const test = new RegExp(source, this.#flags.includes('i') ? 'iuy' : 'uy');
    return (next) => ({ type, test, next });
  }

  #group(opening: string, depth: number): Part {
    const slot = 2 * this.names.length;
    const captures = /[(>]$/.test(opening);
    if (captures) this.names.push(/<(\w+)/.exec(opening)?.[1]);
    const flags = this.#flags;
    const inner = this.#either(depth + 1);
    this.#flags = flags;
    if (this.#take(/\)/y) === undefined) throw new SyntaxError(opening);
    if (captures) return inRow([mark(slot), inner, mark(slot + 1)]);
    if (opening === '(?:') return inner;
    if (opening === '(?~')
      return (next, backwards) => ({ type: 'except', inner: inner(END, backwards), next });
    const backwards = opening.includes('<');
    return (next) => ({
      type: 'look',
      inner: inner(END, backwards),
      backwards,
      wanted: opening.endsWith('='),
      next,
    });
  }
}
