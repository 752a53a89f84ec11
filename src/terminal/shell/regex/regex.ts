/**
 * Regular expressions for the shell and its tools. Among leftmost matches, POSIX picks the longest
 * and Perl the first.
 */

import { CommandError } from '#terminal/shell/command-error.ts';
import { buildPrefixRegex } from '#terminal/shell/regex/prefix.ts';
import { CompiledRegex, type Dialect } from '#terminal/shell/regex/compile.ts';
import { Search, widthAt, type Marks } from '#terminal/shell/regex/search.ts';
import { POSIX_SET } from '#terminal/shell/regex/sets.ts';

export interface Span {
  readonly at: number;
  readonly text: string;
}

export interface Match extends Span {
  /** Capture groups, with the whole match at index 0. Unmatched groups are undefined. */
  readonly groups: readonly (Span | undefined)[];
}

export class Regex {
  readonly #compiled: CompiledRegex;
  readonly #isPerl: boolean;
  readonly #backwards: boolean;
  readonly #anyCase: boolean;
  #prefix: RegExp | undefined;

  constructor(source: string, dialect: Dialect, flags: string) {
    this.#isPerl = dialect === 'perl';
    this.#backwards = flags.includes('<');
    this.#compiled = new CompiledRegex(source, dialect, flags, this.#backwards);
    this.#anyCase = flags.includes('i') || source.startsWith('(?i)');
  }

  /** Group names, by index. */
  get names(): readonly (string | undefined)[] {
    return this.#compiled.names;
  }

  test(text: string): boolean {
    return this.#marks(text, 0, true) !== undefined;
  }

  find(text: string): Match | undefined {
    const [first] = this.all(text);
    return first;
  }

  *all(text: string): Generator<Match, void> {
    const work = { done: 0 };
    for (let from = 0, before = -1; from <= text.length;) {
      const marks = this.#marks(text, from, this.#isPerl, work);
      if (marks === undefined) return;
      const [at = 0, end = 0] = marks;
      const groups = this.names.map((_, i) => spanOf(text, marks[2 * i], marks[2 * i + 1]));
      // POSIX does not allow an empty match directly after another match.
      if (this.#isPerl || end !== before) yield { at, text: text.slice(at, end), groups };
      before = end;
      from = end > at ? end : end + widthAt(text, end);
    }
  }

  /** @param limit Maximum number of replacements. */
  replace(text: string, by: (match: Match) => string, limit = Infinity): string {
    let [out, from, count] = ['', 0, 0];
    for (const match of this.all(text)) {
      out += text.slice(from, match.at) + by(match);
      from = match.at + match.text.length;
      if (++count >= limit) break;
    }
    return out + text.slice(from);
  }

  /** Splits the text on nonempty matches. */
  split(text: string): readonly string[] {
    const pieces: string[] = [];
    let from = 0;
    for (const match of this.all(text)) {
      if (match.text === '') continue;
      pieces.push(text.slice(from, match.at));
      from = match.at + match.text.length;
    }
    return [...pieces, text.slice(from)];
  }

  /**
   * Returns the lengths of all matching prefixes in ascending order, or of suffixes with the `<`
   * flag.
   */
  lengths(text: string): readonly number[] {
    const origin = this.#backwards ? text.length : 0;
    const ends = new Search(this.#compiled, text, origin, this.#backwards).ends(
      this.#compiled.first,
    );
    return Array.from(ends, (end) => Math.abs(end - origin)).sort((a, b) => a - b);
  }

  #marks(text: string, from: number, takesFirst: boolean, work = { done: 0 }): Marks | undefined {
    const search = new Search(this.#compiled, text, from, false, work);
    this.#prefix ??= buildPrefixRegex(this.#compiled.first, this.#anyCase);
    let best: Marks | undefined;
    const accept = (end: number, marks: Marks): boolean => {
      if (end > (best?.[1] ?? -1)) best = marks.with(1, end);
      return takesFirst || end === text.length;
    };
    for (let at = from; ; at += widthAt(text, at)) {
      this.#prefix.lastIndex = at;
      at = this.#prefix.exec(text)?.index ?? -1;
      if (at < 0) return undefined;
      search.skipTo(at);
      search.follow(this.#compiled.first, at, [at, at], accept);
      if (best !== undefined) return best;
    }
  }
}

const spanOf = (text: string, at: number | undefined, end: number | undefined): Span | undefined =>
  at === undefined ? undefined : { at, text: text.slice(at, end) };

/** Cache that avoids recompiling inside loops. Cleared when full. */
const CACHE = new Map<string, Regex>();
const CACHE_MAX = 64;

/**
 * Compiles a regex, or returns undefined if it is invalid.
 * @param flags `i` ignores case, `s` lets Perl's dot match a newline, and `<` matches backward.
 */
export function tryRegex(source: string, dialect: Dialect, flags = ''): Regex | undefined {
  const key = `${dialect} ${flags} ${source}`;
  if (CACHE.size >= CACHE_MAX) CACHE.clear();
  try {
    if (!CACHE.has(key)) CACHE.set(key, new Regex(source, dialect, flags));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return CACHE.get(key);
}

/** @throws CommandError */
export function regexOf(source: string, dialect: Dialect = 'posix', flags = ''): Regex {
  const regex = tryRegex(source, dialect, flags);
  if (regex === undefined)
    throw new CommandError(
      `${source}: invalid regular expression, or one that is not supported here`,
      2,
    );
  return regex;
}

const BASIC_TOKEN = new RegExp(`${POSIX_SET.source}|\\\\?[^]`, 'g');

/**
 * Converts a basic regex (grep, or sed without -E), where `\(` groups and `(` is literal, to an
 * extended one.
 */
export function basicToExtended(basic: string): string {
  const tokens = basic.match(BASIC_TOKEN) ?? [];
  const isFirst = (i: number): boolean => i === 0 || /^\\[(|]/.test(tokens[i - 1] ?? '');
  const isItself = (token: string, i: number): boolean =>
    /^[(){}|+?]/.test(token) ||
    (token === '^' && !isFirst(i)) ||
    (token === '$' && !/^\\[)|]|^$/.test(tokens[i + 1] ?? '')) ||
    (token === '*' && (isFirst(i) || (tokens[i - 1] === '^' && isFirst(i - 1))));
  return tokens
    .map((token, i) => (isItself(token, i) ? `\\${token}` : token.replace(/^\\(?=[(){}|+?])/, '')))
    .join('');
}
