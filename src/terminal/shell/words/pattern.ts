/** Shell patterns (`*`, `?`, `[a-z]`, `+(a|b)`) as regular expressions, for file names, `case` and `${x%…}`. */

import { mergeRawBytes } from '#base/text/byte-escapes.ts';
import { regexOf, tryRegex, type Regex } from '#terminal/shell/regex/regex.ts';
import { ESCAPING_SET } from '#terminal/shell/regex/sets.ts';
import { patternText } from '#base/text/pattern-text.ts';

/** A piece of a pattern: text that means itself, or what was unquoted. */
export interface PatternPiece {
  readonly text: string;
  readonly literal: boolean;
}

export const textOf = (pieces: readonly PatternPiece[]): string =>
  mergeRawBytes(pieces.map(({ text }) => text).join(''));

const TOKEN = new RegExp(`[?*+@!]\\(|\\[!\\][^\\]]*\\]|${ESCAPING_SET.source}|\\\\?[^]`, 'gu');

/** Whether unquoted text is more than itself. */
export const isPattern = (text: string): boolean => /[*?[]|[+@!]\(/.test(text);

/** One text, in which a backslash stands before what was quoted. */
export const patternOf = (pieces: readonly PatternPiece[]): string =>
  pieces
    .map(({ text, literal }) => (literal ? text.replace(/[\\*?[\]()|!^-]/g, '\\$&') : text))
    .join('');

function sourceOf(pattern: string, isExtended: boolean): string {
  const open: string[] = [];
  const plain = (token: string): string =>
    token === '*' ? '.*' : token === '?' ? '.' : patternText(token.replace(/^\\(?!$)/, ''));
  return pattern.replace(TOKEN, (token) => {
    if (/^\[./s.test(token)) return token.replace(/^\[!/, '[^').replace(/\\(\w)|(\\.)/g, '$1$2');
    if (/^[^\\]\(/.test(token)) {
      if (!isExtended) return `${plain(token.charAt(0))}\\(`;
      open.push(token.replace(/[@!(]/g, ''));
      return token === '!(' ? '(?~' : '(?:';
    }
    if (open.length > 0 && token === ')') return `)${open.pop() ?? ''}`;
    return open.length > 0 && token === '|' ? token : plain(token);
  });
}

/** A pattern that makes no sense (`[z-a]`) matches itself only. @param flags those of a regex, and `x` for extglob */
export const patternRegex = (pattern: string, flags: string): Regex =>
  tryRegex(sourceOf(pattern, flags.includes('x')), 'awk', flags) ??
  regexOf(patternText(pattern), 'awk', flags);

/** The flags that a shell's options give. @param anyCase the option by which case does not count here */
export const patternFlags = (options: ReadonlySet<string>, anyCase = 'nocasematch'): string =>
  (options.has('extglob') ? 'x' : '') + (options.has(anyCase) ? 'i' : '');

/** Whether a whole text matches. */
export function matchesPattern(text: string, pieces: readonly PatternPiece[], flags = ''): boolean {
  if (!flags.includes('i') && pieces.every(({ literal }) => literal))
    return text === textOf(pieces);
  return patternRegex(patternOf(pieces), flags).lengths(text).at(-1) === text.length;
}

/** `--exclude` of tar and du: a pattern holds for any part of a path. */
export const isExcluded = (
  { name }: { readonly name: string },
  patterns: readonly string[],
): boolean =>
  patterns.some((pattern) =>
    matchesPattern(`/${name}/`, [{ text: `*/${pattern.replace(/^\//, '')}/*`, literal: false }]),
  );
