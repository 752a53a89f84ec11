/**
 * A cursor over a condition's tokens. Its methods consume words, numbers, strings, comparisons and
 * members, or return a syntax error.
 */

import type { ComparisonOperator, MemberScope } from '#terminal/predicate/predicate.ts';
import type { PredicateSyntaxError, PredicateToken } from '#terminal/predicate/predicate-tokens.ts';

/** Names that a condition may use. Omitted lists are not validated. */
export interface PredicateNames {
  readonly members?: readonly string[];
  /** Trace event kinds. */
  readonly events?: readonly string[];
}

/** A parsed value or a syntax error with its position. */
export type CursorResult<T> = { readonly type: 'ok'; readonly value: T } | PredicateSyntaxError;

const SCOPE_NODES = new Set(['leader', 'followers', 'any', 'all', 'majority']);
const COMPARISONS = ['=', '!=', '<', '<=', '>', '>='] as const;

/** Tracks the position in the token list. */
export class PredicateCursor {
  readonly names: PredicateNames;
  readonly #tokens: readonly PredicateToken[];
  readonly #end: number;
  #at = 0;

  /** @param end The column after the last character. */
  constructor(tokens: readonly PredicateToken[], end: number, names: PredicateNames) {
    this.#tokens = tokens;
    this.#end = end;
    this.names = names;
  }

  peek(): PredicateToken | undefined {
    return this.#tokens[this.#at];
  }

  take(): PredicateToken | undefined {
    return this.#tokens[this.#at++];
  }

  problem(message: string, token = this.peek()): PredicateSyntaxError {
    return { type: 'error', message, column: token?.column ?? this.#end };
  }

  /** Consumes the next token if it is the given unquoted word or operator. */
  accept(text: string): boolean {
    const token = this.peek();
    if (token === undefined || token.type === 'text' || token.text !== text) return false;
    this.#at++;
    return true;
  }

  /** Consumes one of the given words. */
  oneOf<T extends string>(words: readonly T[], message: string): CursorResult<T> {
    const token = this.peek();
    const word = token?.type === 'word' ? words.find((each) => each === token.text) : undefined;
    if (word === undefined) return this.problem(message);
    this.#at++;
    return { type: 'ok', value: word };
  }

  /** Consumes `=` or `!=`. Returns undefined if neither is next. */
  equality(): boolean | undefined {
    if (this.accept('=') || this.accept('==')) return true;
    return this.accept('!=') ? false : undefined;
  }

  /** Whether the next token is a comparison operator. */
  get atComparison(): boolean {
    return this.peek()?.type === 'sign' && this.#comparison() !== undefined;
  }

  #comparison(): ComparisonOperator | undefined {
    const text = this.peek()?.text;
    return COMPARISONS.find((c) => c === (text === '==' ? '=' : text));
  }

  /**
   * Parses a comparison with an integer.
   * @param what The quantity's name, for error messages.
   */
  compared(
    what: string,
  ): CursorResult<{ readonly comparison: ComparisonOperator; readonly value: number }> {
    return this.#compared(what, /^\d{1,15}$/, 'a whole number');
  }

  /** Parses a comparison with a decimal number. */
  comparedDecimal(
    what: string,
  ): CursorResult<{ readonly comparison: ComparisonOperator; readonly value: number }> {
    return this.#compared(what, /^\d{1,15}(?:\.\d{1,9})?$/, 'a number');
  }

  #compared(
    what: string,
    pattern: RegExp,
    kind: string,
  ): CursorResult<{ readonly comparison: ComparisonOperator; readonly value: number }> {
    const token = this.peek();
    const comparison = this.#comparison();
    if (token?.type !== 'sign' || comparison === undefined)
      return this.problem(`${what} needs a comparison with a number, such as ${what} >= 3`);
    this.#at++;
    const number = this.#number(pattern, `${what} must be compared with ${kind}`);
    return number.type === 'error'
      ? number
      : { type: 'ok', value: { comparison, value: number.value } };
  }

  whole(message: string): CursorResult<number> {
    return this.#number(/^\d{1,15}$/, message);
  }

  #number(pattern: RegExp, message: string): CursorResult<number> {
    const token = this.peek();
    if (token?.type !== 'word' || !pattern.test(token.text)) return this.problem(message);
    this.#at++;
    return { type: 'ok', value: Number(token.text) };
  }

  /** Parses a word or a quoted string. */
  text(message: string): CursorResult<string> {
    const token = this.peek();
    if (token === undefined || token.type === 'sign') return this.problem(message);
    this.#at++;
    return { type: 'ok', value: token.text };
  }

  /** Parses `on MEMBER`. Defaults to any member. */
  scope(): CursorResult<MemberScope> {
    if (!this.accept('on')) return { type: 'ok', value: { type: 'any' } };
    const node = this.node();
    if (node.type === 'error') return node;
    const { value: name } = node;
    return {
      type: 'ok',
      value:
        name === 'any' || name === 'all' || name === 'majority'
          ? { type: name }
          : { type: 'node', node: name },
    };
  }

  node(): CursorResult<string> {
    const token = this.peek();
    if (token === undefined || token.type === 'sign')
      return this.problem(
        'expected a member: use a name, a number, leader, followers, all, any or majority',
      );
    const number = /^\d+$/.test(token.text) ? Number(token.text) : 0;
    const { members } = this.names;
    const isKnown =
      members === undefined ||
      SCOPE_NODES.has(token.text) ||
      members.includes(token.text) ||
      (number >= 1 && number <= members.length);
    if (!isKnown)
      return this.problem(`no member ${token.shown}: choose from ${members.join(', ')}`);
    this.#at++;
    return { type: 'ok', value: token.text };
  }
}
