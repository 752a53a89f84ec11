/**
 * Handles lines that consist of a single `play` command. They use the command language's lexer, so
 * `>` and `(` are literal.
 */

import { lex, type VariableLookup, type Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';

const SEPARATORS = new Set([';', '&&', '||', '|', '&']);

/**
 * In links and conditions, `>` and `<` are ordinary words unless followed by a device such as
 * /dev/null.
 */
export const isRedirection = (command: string, operator: string, target: string): boolean =>
  !['link', 'until', 'run', 'break'].includes(command) ||
  !['>', '<', '<>'].includes(operator) ||
  target.startsWith('/dev/');

/**
 * Returns the words after `play` or a syntax error, or undefined if the line is not a single `play`
 * command.
 */
export function playWords(
  line: string,
  lookup?: VariableLookup,
): readonly Word[] | LineSyntaxError | undefined {
  if (!/^\s*play(\s|$)/.test(line) || line.includes('\n')) return undefined;
  if (/^\s*play\s+(script|load|status|help)\b/.test(line) && /[<>$`*]/.test(line)) return undefined;
  const lexed = lex(line, lookup);
  if (lexed.type === 'error')
    return lookup === undefined || line.includes('$(') ? undefined : lexed;
  if (lexed.tokens.some((t) => t.type === 'operator' && SEPARATORS.has(t.text))) return undefined;
  const { tokens } = lexed;
  if (
    tokens.some(
      ({ type, text }, i) =>
        type === 'operator' &&
        isRedirection(tokens[1]?.text ?? '', text, tokens[i + 1]?.text ?? ''),
    )
  )
    return undefined;
  return tokens
    .slice(1)
    .map((t) => (t.type === 'word' ? t : { ...t, type: 'word', quoted: false }));
}
