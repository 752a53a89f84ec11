/**
 * JSON scanner that matches Go's encoding/json, including its error messages. Numbers keep their
 * source text, because an int64 does not fit in a double, and keys keep their order. Like Go's
 * Decoder, it reads only the first value.
 */

import { utf8 } from '#base/bytes.ts';

export type JsonNode =
  | { readonly type: 'object'; readonly entries: readonly (readonly [string, JsonNode])[] }
  | { readonly type: 'array'; readonly items: readonly JsonNode[] }
  /** `raw` is the source text between the quotes. */
  | { readonly type: 'string'; readonly text: string; readonly raw: string }
  | { readonly type: 'number'; readonly text: string }
  | { readonly type: 'bool'; readonly value: boolean }
  | { readonly type: 'null' };

/** The error is `EOF` for empty input and `unexpected EOF` for truncated input. */
export type ScanResult =
  | { readonly type: 'ok'; readonly node: JsonNode }
  | { readonly type: 'error'; readonly message: string };

/** Go's limit is 10,000. Ours is bounded by a worker's stack size. */
const DEPTH_MAX = 1000;

/** Never escapes the scanner. */
class ScanError extends Error {}

export function scanJson(text: string): ScanResult {
  const scanner = new Scanner(text);
  try {
    scanner.blanks();
    if (scanner.atEnd) return { type: 'error', message: 'EOF' };
    return { type: 'ok', node: scanner.value(0) };
  } catch (error) {
    if (error instanceof ScanError) return { type: 'error', message: error.message };
    throw error;
  }
}

/** Parses a sequence of values, optionally separated by whitespace. */
export function scanJsonSequence(
  text: string,
):
  | { readonly type: 'ok'; readonly nodes: readonly JsonNode[] }
  | Extract<ScanResult, { readonly type: 'error' }> {
  const scanner = new Scanner(text);
  const nodes: JsonNode[] = [];
  try {
    for (scanner.blanks(); !scanner.atEnd; scanner.blanks()) nodes.push(scanner.value(0));
    return { type: 'ok', nodes };
  } catch (error) {
    if (error instanceof ScanError) return { type: 'error', message: error.message };
    throw error;
  }
}

/** Parses exactly one value with no trailing data, like Go's Unmarshal. */
export function scanWholeJson(text: string): ScanResult {
  const scanner = new Scanner(text);
  try {
    const node = scanner.value(0);
    scanner.blanks();
    if (!scanner.atEnd) scanner.fail('after top-level value');
    return { type: 'ok', node };
  } catch (error) {
    if (!(error instanceof ScanError)) throw error;
    return {
      type: 'error',
      message: error.message === 'unexpected EOF' ? 'unexpected end of JSON input' : error.message,
    };
  }
}

const CONTROL_NAMES: Readonly<Record<string, string>> = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\b': '\\b',
  '\f': '\\f',
  '\v': '\\v',
  '\x07': '\\a',
};

/** Quotes the offending byte as Go's errors do, treating it as a standalone character. */
function quoteByte(ch: string): string {
  if (ch === "'") return "'\\''";
  if (ch === '"') return "'\"'";
  const code = utf8(ch)[0] ?? 0;
  if (code < 0x20 || code === 0x7f)
    return `'${CONTROL_NAMES[ch] ?? `\\x${code.toString(16).padStart(2, '0')}`}'`;
  // The lead byte of a multibyte character is in C2 to F4, all of which are printable.
  return `'${ch === '\\' ? '\\\\' : String.fromCharCode(code)}'`;
}

const ESCAPES: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
};

class Scanner {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  get atEnd(): boolean {
    return this.#at >= this.#text.length;
  }

  fail(context: string): never {
    const ch = this.#text[this.#at];
    throw new ScanError(
      ch === undefined
        ? 'unexpected EOF'
        : `invalid character ${quoteByte(this.#currentCodePoint())} ${context}`,
    );
  }

  /** Returns the current code point, including both halves of a surrogate pair. */
  #currentCodePoint(): string {
    return String.fromCodePoint(this.#text.codePointAt(this.#at) ?? 0);
  }

  blanks(): void {
    while (' \t\r\n'.includes(this.#text[this.#at] ?? 'x')) this.#at++;
  }

  value(depth: number): JsonNode {
    if (depth > DEPTH_MAX) throw new ScanError('exceeded max depth');
    this.blanks();
    const ch = this.#text.charAt(this.#at);
    if (ch === '{') return this.#object(depth);
    if (ch === '[') return this.#array(depth);
    if (ch === '"') {
      const start = this.#at + 1;
      const text = this.#string();
      return { type: 'string', text, raw: this.#text.slice(start, this.#at - 1) };
    }
    if (ch === '-' || (ch >= '0' && ch <= '9' && ch !== '')) return this.#number();
    if (ch === 't') return this.#literal('true', { type: 'bool', value: true });
    if (ch === 'f') return this.#literal('false', { type: 'bool', value: false });
    if (ch === 'n') return this.#literal('null', { type: 'null' });
    return this.fail('looking for beginning of value');
  }

  #literal(word: string, node: JsonNode): JsonNode {
    for (const [i, ch] of [...word].entries()) {
      if (this.#text[this.#at] !== ch)
        this.fail(
          i === 0
            ? 'looking for beginning of value'
            : `in literal ${word} (expecting ${quoteByte(ch)})`,
        );
      this.#at++;
    }
    return node;
  }

  #object(depth: number): JsonNode {
    this.#at++;
    const entries: (readonly [string, JsonNode])[] = [];
    this.blanks();
    if (this.#text[this.#at] === '}') {
      this.#at++;
      return { type: 'object', entries };
    }
    for (;;) {
      this.blanks();
      if (this.#text[this.#at] !== '"') this.fail('looking for beginning of object key string');
      const key = this.#string();
      this.blanks();
      if (this.#text[this.#at] !== ':') this.fail('after object key');
      this.#at++;
      entries.push([key, this.value(depth + 1)]);
      this.blanks();
      const ch = this.#text[this.#at];
      if (ch !== ',' && ch !== '}') this.fail('after object key:value pair');
      this.#at++;
      if (ch === '}') return { type: 'object', entries };
    }
  }

  #array(depth: number): JsonNode {
    this.#at++;
    const items: JsonNode[] = [];
    this.blanks();
    if (this.#text[this.#at] === ']') {
      this.#at++;
      return { type: 'array', items };
    }
    for (;;) {
      items.push(this.value(depth + 1));
      this.blanks();
      const ch = this.#text[this.#at];
      if (ch !== ',' && ch !== ']') this.fail('after array element');
      this.#at++;
      if (ch === ']') return { type: 'array', items };
    }
  }

  #string(): string {
    this.#at++;
    let out = '';
    for (;;) {
      const ch = this.#text[this.#at];
      if (ch === undefined || ch < ' ') return this.fail('in string literal');
      this.#at++;
      if (ch === '"') return out;
      if (ch !== '\\') {
        out += ch;
        continue;
      }
      const escape = this.#text[this.#at];
      const plain = escape === undefined ? undefined : ESCAPES[escape];
      if (plain !== undefined) {
        out += plain;
        this.#at++;
      } else if (escape === 'u') {
        this.#at++;
        out += this.#hex();
      } else this.fail('in string escape code');
    }
  }

  #hex(): string {
    let code = 0;
    for (let i = 0; i < 4; i++) {
      const digit = this.#text.charAt(this.#at);
      if (!/^[0-9a-fA-F]$/.test(digit)) this.fail('in \\u hexadecimal character escape');
      code = code * 16 + Number.parseInt(digit, 16);
      this.#at++;
    }
    return String.fromCharCode(code);
  }

  #number(): JsonNode {
    const start = this.#at;
    const isDigit = (): boolean => /^[0-9]$/.test(this.#text.charAt(this.#at));
    const digits = (context: string): void => {
      if (!isDigit()) this.fail(context);
      while (isDigit()) this.#at++;
    };
    if (this.#text[this.#at] === '-') this.#at++;
    if (this.#text[this.#at] === '0') this.#at++;
    else digits('in numeric literal');
    if (this.#text[this.#at] === '.') {
      this.#at++;
      digits('after decimal point in numeric literal');
    }
    if (/^[eE]$/.test(this.#text.charAt(this.#at))) {
      this.#at++;
      if (/^[+-]$/.test(this.#text.charAt(this.#at))) this.#at++;
      digits('in exponent of numeric literal');
    }
    return { type: 'number', text: this.#text.slice(start, this.#at) };
  }
}

/**
 * Splits a body into consecutive JSON values, since a streaming client can send several. A
 * malformed value consumes the rest.
 */
export function jsonValues(text: string): readonly string[] {
  const values: string[] = [];
  let start = 0;
  let depth = 0;
  let isQuoted = false;
  for (let i = 0; i < text.length; i++) {
    const ch = text[i];
    if (isQuoted) {
      if (ch === '\\') i++;
      else if (ch === '"') isQuoted = false;
    } else if (ch === '"') isQuoted = true;
    else if (ch === '{' || ch === '[') depth++;
    else if ((ch === '}' || ch === ']') && --depth === 0) {
      values.push(text.slice(start, i + 1));
      start = i + 1;
    }
  }
  const rest = text.slice(start);
  return rest.trim() === '' ? values : [...values, rest];
}
