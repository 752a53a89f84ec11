/** Tokenizes a condition into words, quoted strings and operators. */

import { assertDefined } from '#base/assert.ts';

export interface PredicateSyntaxError {
  readonly type: 'error';
  readonly message: string;
  /** 1-based column in the condition. */
  readonly column: number;
}

export interface PredicateToken {
  readonly type: 'word' | 'text' | 'sign';
  /** The token's value, without quotes. */
  readonly text: string;
  /** The token as written in the condition. */
  readonly shown: string;
  readonly column: number;
}

const PATTERN =
  /\s*(?:([A-Za-z0-9_./:][A-Za-z0-9_./:-]*)|"((?:[^"\\]|\\.)*)"|'([^']*)'|(==|!=|<=|>=|[=<>()]))/suy;

export function tokenize(
  text: string,
): { readonly type: 'ok'; readonly tokens: readonly PredicateToken[] } | PredicateSyntaxError {
  const tokens: PredicateToken[] = [];
  let at = 0;
  while (text.slice(at).trim() !== '') {
    PATTERN.lastIndex = at;
    const match = PATTERN.exec(text);
    const start = at + (text.slice(at).length - text.slice(at).trimStart().length);
    if (match === null) {
      const ch = text.charAt(start);
      return {
        type: 'error',
        message: ch === '"' || ch === "'" ? `missing closing ${ch}` : `unexpected ${ch}`,
        column: start + 1,
      };
    }
    const [, word, double, single, sign] = match;
    const shown = match[0].trim();
    if (word !== undefined) tokens.push({ type: 'word', text: word, shown, column: start + 1 });
    else if (sign !== undefined)
      tokens.push({ type: 'sign', text: sign, shown, column: start + 1 });
    else
      tokens.push({
        type: 'text',
        text: single ?? assertDefined(double, 'quoted text').replace(/\\(.)/gs, '$1'),
        shown,
        column: start + 1,
      });
    at = PATTERN.lastIndex;
  }
  return { type: 'ok', tokens };
}
