/** Tokenizer for awk. */

import { decodeLossless } from '#base/bytes.ts';
import { mergeRawBytes } from '#base/text/byte-escapes.ts';
import { CommandError } from '#terminal/shell/command-error.ts';

export interface AwkToken {
  readonly type: 'number' | 'string' | 'match' | 'name' | 'call' | 'operator';
  /** The unescaped value of a string, or the source of a regex. A newline is an operator token. */
  readonly text: string;
}

export const awkError = (message: string): CommandError => new CommandError(`awk: ${message}`, 2);

const TOKEN =
  /(\d+\.?\d*(?:[eE][+-]?\d+)?|\.\d+(?:[eE][+-]?\d+)?)|([A-Za-z_]\w*)(\(?)|(&&|\|\||==|!=|<=|>=|>>|\+\+|--|\*\*=?|[-+*/%^]=|!~|[-+*/%^<>=!~$(){}[\],;?:|])/y;

/** Returns whether a `/` after this token means division. */
const endsValue = (token: AwkToken | undefined): boolean =>
  token !== undefined &&
  (token.type === 'operator'
    ? [')', ']', '$', '++', '--'].includes(token.text)
    : !KEYWORDS.has(token.text));
export const KEYWORDS: ReadonlySet<string> = new Set(
  'BEGIN END function func if else while for do break continue next exit return delete in getline print printf'.split(
    ' ',
  ),
);

/** @throws CommandError */
export function awkTokens(text: string): readonly AwkToken[] {
  const out: AwkToken[] = [];
  let at = 0;
  while (at < text.length) {
    const ch = text.charAt(at);
    if (ch === ' ' || ch === '\t' || ch === '\r') at++;
    else if (ch === '\\' && /^\\\r?\n/.test(text.slice(at, at + 3)))
      at = text.indexOf('\n', at) + 1;
    else if (ch === '#') at = text.indexOf('\n', at) < 0 ? text.length : text.indexOf('\n', at);
    else if (ch === '\n') {
      out.push({ type: 'operator', text: '\n' });
      at++;
    } else if (ch === '"' || (ch === '/' && !endsValue(out.at(-1)))) {
      const end = closing(text, at, ch);
      const inside = text.slice(at + 1, end);
      out.push(
        ch === '"'
          ? { type: 'string', text: unescape(inside) }
          : { type: 'match', text: inside.replaceAll('\\/', '/') },
      );
      at = end + 1;
    } else {
      TOKEN.lastIndex = at;
      const match = TOKEN.exec(text);
      if (match === null) throw awkError(`syntax error at ${text.slice(at, at + 10)}`);
      const [, number, name, bracket, operator = ''] = match;
      if (number !== undefined) out.push({ type: 'number', text: number });
      else if (name === undefined)
        out.push({
          type: 'operator',
          text: operator === '**' ? '^' : operator === '**=' ? '^=' : operator,
        });
      else out.push({ type: bracket === '(' && !KEYWORDS.has(name) ? 'call' : 'name', text: name });
      at += match[0].length - (bracket ?? '').length;
    }
  }
  return out;
}

/** Finds the end of a string or regex literal. Inside `[…]`, `/` is an ordinary character. */
function closing(text: string, start: number, quote: string): number {
  let isInSet = false;
  for (let at = start + 1; at < text.length && text[at] !== '\n'; at++) {
    const ch = text[at];
    if (ch === '\\') at++;
    else if (quote === '/' && ch === '[') isInSet = true;
    else if (quote === '/' && ch === ']') isInSet = false;
    else if (ch === quote && !isInSet) return at;
  }
  throw awkError(quote === '"' ? 'unterminated string' : 'unterminated regular expression');
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\u0007',
  b: '\b',
  f: '\f',
  v: '\v',
  '"': '"',
  '\\': '\\',
  '/': '/',
};
/** Expands escape sequences. Unknown ones are preserved for patterns such as `"\."`. */
export const unescape = (text: string): string =>
  mergeRawBytes(
    text.replace(
      /\\(?:([0-7]{1,3})|([\s\S]))/g,
      (all, octal: string | undefined, ch: string | undefined) =>
        octal === undefined
          ? (ESCAPES[ch ?? ''] ?? all)
          : decodeLossless(Uint8Array.of(Number.parseInt(octal, 8))),
    ),
  );
