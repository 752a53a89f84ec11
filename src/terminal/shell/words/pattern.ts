/**
 * Compiles shell patterns (`*`, `?`, `[a-z]`, `+(a|b)`) to regexes, for file names, `case` and
 * `${x%…}`.
 */

import { assertDefined } from '#base/assert.ts';
import { mergeRawBytes } from '#base/text/byte-escapes.ts';
import { regexOf, tryRegex, type Regex } from '#terminal/shell/regex/regex.ts';
import { ESCAPING_SET } from '#terminal/shell/regex/sets.ts';
import { escapeRegExp } from '#base/text/escape-regexp.ts';

/** Part of a pattern, either literal or unquoted. */
export interface PatternPiece {
  readonly text: string;
  readonly literal: boolean;
}

export const textOf = (pieces: readonly PatternPiece[]): string =>
  mergeRawBytes(pieces.map(({ text }) => text).join(''));

const TOKEN = new RegExp(`[?*+@!]\\(|\\[!\\][^\\]]*\\]|${ESCAPING_SET.source}|\\\\?[^]`, 'gu');

/** Returns whether unquoted text contains pattern characters. */
export const isPattern = (text: string): boolean => /[*?[]|[+@!]\(/.test(text);

/** Joins the pieces into one pattern, escaping the literal ones. */
export const patternOf = (pieces: readonly PatternPiece[]): string =>
  pieces
    .map(({ text, literal }) => (literal ? text.replace(/[\\*?[\]()|!^-]/g, '\\$&') : text))
    .join('');

function sourceOf(pattern: string, isExtended: boolean): string {
  const open: string[] = [];
  const plain = (token: string): string =>
    token === '*' ? '.*' : token === '?' ? '.' : escapeRegExp(token.replace(/^\\(?!$)/, ''));
  return pattern.replace(TOKEN, (token) => {
    if (/^\[./s.test(token)) return token.replace(/^\[!/, '[^').replace(/\\(\w)|(\\.)/g, '$1$2');
    if (/^[^\\]\(/.test(token)) {
      if (!isExtended) return `${plain(token.charAt(0))}\\(`;
      open.push(token.replace(/[@!(]/g, ''));
      return token === '!(' ? '(?~' : '(?:';
    }
    if (open.length > 0 && token === ')') return `)${assertDefined(open.pop(), 'open group')}`;
    return open.length > 0 && token === '|' ? token : plain(token);
  });
}

/**
 * Compiles a pattern. An invalid one, such as `[z-a]`, matches only itself.
 * @param flags Regex flags, plus `x` for extglob.
 */
export const patternRegex = (pattern: string, flags: string): Regex =>
  tryRegex(sourceOf(pattern, flags.includes('x')), 'awk', flags) ??
  regexOf(escapeRegExp(pattern), 'awk', flags);

/**
 * Derives pattern flags from the shell options.
 * @param anyCase The option that enables case-insensitive matching.
 */
export const patternFlags = (options: ReadonlySet<string>, anyCase = 'nocasematch'): string =>
  (options.has('extglob') ? 'x' : '') + (options.has(anyCase) ? 'i' : '');

/** Returns whether the pattern matches the entire text. */
export function matchesPattern(text: string, pieces: readonly PatternPiece[], flags = ''): boolean {
  if (!flags.includes('i') && pieces.every(({ literal }) => literal))
    return text === textOf(pieces);
  return patternRegex(patternOf(pieces), flags).lengths(text).at(-1) === text.length;
}

/** Implements `--exclude` for tar and du, where a pattern can match any part of a path. */
export const isExcluded = (
  { name }: { readonly name: string },
  patterns: readonly string[],
): boolean =>
  patterns.some((pattern) =>
    matchesPattern(`/${name}/`, [{ text: `*/${pattern.replace(/^\//, '')}/*`, literal: false }]),
  );
