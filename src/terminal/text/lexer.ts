/**
 * Lexer for the command language, shared by the terminal, scenarios and etcdctl's interactive
 * input.
 *
 * Quoting follows the shell. Single quotes are literal. Double quotes expand variables and allow
 * escaping a double quote, backslash, dollar sign or backtick. Elsewhere, a backslash escapes the
 * next character. `$'..'` supports C escapes such as \t, \xHH and \uHHHH. A `#` at the start of a
 * word starts a comment.
 *
 * Globs, command substitution, here-documents and field splitting are not supported.
 */

import { elementAt } from '#base/assert.ts';
import { readAnsiQuoted, type QuotedPart } from '#terminal/text/ansi-quote.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';

/** A word. Columns are 1-based and counted in UTF-16 code units. */
export interface Word {
  readonly type: 'word';
  readonly text: string;
  readonly column: number;
  /** Whether any part was quoted or escaped, so that `"at"` is not a keyword. */
  readonly quoted: boolean;
}

export interface Operator {
  readonly type: 'operator';
  readonly text: '|' | '||' | '&' | '&&' | ';' | '<' | '>' | '>>' | '<>';
  readonly column: number;
}

export type Token = Word | Operator;

export type LexResult =
  | { readonly type: 'ok'; readonly tokens: readonly Token[] }
  | LineSyntaxError;

/**
 * Returns the value of `$NAME`, where undefined expands to an empty string. Without a lookup, `$`
 * is an ordinary character.
 */
export type VariableLookup = (name: string) => string | undefined;

const OPERATORS = ['||', '&&', '>>', '<>', '|', '&', ';', '<', '>'] as const;
/** A recorded command can contain a file of several MiB. */
export const LINE_LENGTH_MAX = 1 << 25;

/**
 * Splits a line into words and operators.
 * @param lookup Enables expansion of `$NAME` and `${NAME}`.
 */
export function lex(line: string, lookup?: VariableLookup): LexResult {
  if (line.length > LINE_LENGTH_MAX)
    return {
      type: 'error',
      message: `line longer than ${LINE_LENGTH_MAX} characters`,
      column: LINE_LENGTH_MAX,
    };
  const tokens: Token[] = [];
  let at = 0;
  while (at < line.length) {
    const ch = line.charAt(at);
    if (/\s/.test(ch)) {
      at++;
      continue;
    }
    if (ch === '#') break;
    const operator = OPERATORS.find((o) => line.startsWith(o, at));
    if (operator !== undefined) {
      tokens.push({ type: 'operator', text: operator, column: at + 1 });
      at += operator.length;
      continue;
    }
    const word = readWord(line, at, lookup);
    if (word.type === 'error') return word;
    tokens.push(word.word);
    at = word.end;
  }
  return { type: 'ok', tokens };
}

function readWord(
  line: string,
  start: number,
  lookup: VariableLookup | undefined,
): { readonly type: 'word'; readonly word: Word; readonly end: number } | LineSyntaxError {
  let text = '';
  let quoted = false;
  let at = start;
  while (at < line.length) {
    const ch = line.charAt(at);
    if (/\s/.test(ch) || OPERATORS.some((o) => o === ch)) break;
    let piece: QuotedPart;
    if (ch === "'") piece = readSingleQuoted(line, at);
    else if (ch === '"') piece = readDoubleQuoted(line, at, lookup);
    else if (ch === '\\')
      piece =
        at + 1 < line.length
          ? { type: 'piece', text: line.charAt(at + 1), end: at + 2 }
          : { type: 'error', message: 'nothing after \\', column: at + 1 };
    else if (line.startsWith("$'", at)) piece = readAnsiQuoted(line, at);
    else if (ch === '$' && lookup !== undefined) piece = readVariable(line, at, lookup);
    else piece = { type: 'piece', text: ch, end: at + 1 };
    if (piece.type === 'error') return piece;
    if (ch === "'" || ch === '"' || ch === '\\' || line.startsWith("$'", at)) quoted = true;
    text += piece.text;
    at = piece.end;
  }
  return { type: 'word', word: { type: 'word', text, column: start + 1, quoted }, end: at };
}

function readSingleQuoted(line: string, start: number): QuotedPart {
  const end = line.indexOf("'", start + 1);
  if (end < 0) return { type: 'error', message: "missing closing '", column: start + 1 };
  return { type: 'piece', text: line.slice(start + 1, end), end: end + 1 };
}

function readDoubleQuoted(
  line: string,
  start: number,
  lookup: VariableLookup | undefined,
): QuotedPart {
  let text = '';
  let at = start + 1;
  while (at < line.length) {
    const ch = line.charAt(at);
    if (ch === '"') return { type: 'piece', text, end: at + 1 };
    const next = line.charAt(at + 1);
    if (ch === '\\' && next !== '' && '"\\$`'.includes(next)) {
      text += next;
      at += 2;
    } else if (ch === '$' && lookup !== undefined) {
      const piece = readVariable(line, at, lookup);
      if (piece.type === 'error') return piece;
      text += piece.text;
      at = piece.end;
    } else {
      text += ch;
      at++;
    }
  }
  return { type: 'error', message: 'missing closing "', column: start + 1 };
}

function readVariable(line: string, start: number, lookup: VariableLookup): QuotedPart {
  const match = /^\$(?:([A-Za-z_][A-Za-z0-9_]*)|\{([A-Za-z_][A-Za-z0-9_]*)\})/.exec(
    line.slice(start),
  );
  if (match === null) {
    if (line.startsWith('$(', start))
      return { type: 'error', message: '$(…) is not supported', column: start + 1 };
    return { type: 'piece', text: '$', end: start + 1 };
  }
  return {
    type: 'piece',
    text: lookup(match[1] ?? elementAt(match, 2)) ?? '',
    end: start + match[0].length,
  };
}
