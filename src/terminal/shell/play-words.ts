/**
 * Lines that are one `play` command and nothing else: their words are read by the command language's own lexer, so that
 * `>` and `(` mean themselves.
 */

import { lex, type VariableLookup, type Word } from '#terminal/text/lexer.ts';
import type { SyntaxProblem } from '#terminal/text/syntax-problem.ts';

const SEPARATORS = new Set([';', '&&', '||', '|', '&']);

/** In a link and in a condition, `>` and `<` are words, unless a device such as /dev/null follows. */
export const isRedirection = (command: string, operator: string, target: string): boolean =>
  !['link', 'until', 'run', 'break'].includes(command) ||
  !['>', '<', '<>'].includes(operator) ||
  target.startsWith('/dev/');

/** Words after `play`, or what is wrong with them; undefined for a line that is something else, or more than that. */
export function playWords(
  line: string,
  lookup?: VariableLookup,
): readonly Word[] | SyntaxProblem | undefined {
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
