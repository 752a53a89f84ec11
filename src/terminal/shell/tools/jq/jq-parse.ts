/** Parser for the supported subset of jq. Unsupported features are reported by name. */

export type JqNode =
  | { readonly type: 'identity' | 'recurse' }
  | { readonly type: 'literal'; readonly value: string | number | bigint | boolean | null }
  /**
   * An interpolated string such as `"a \(.b)"`, optionally preceded by a format such as `@base64d`.
   */
  | { readonly type: 'text'; readonly format: string; readonly parts: readonly (string | JqNode)[] }
  | { readonly type: 'index'; readonly from: JqNode; readonly at: JqNode; readonly quiet: boolean }
  | {
      readonly type: 'slice';
      readonly from: JqNode;
      readonly start: JqNode | undefined;
      readonly end: JqNode | undefined;
    }
  | { readonly type: 'iterate'; readonly from: JqNode; readonly quiet: boolean }
  | {
      readonly type: 'pipe' | 'comma' | 'or' | 'and' | 'alternative';
      readonly left: JqNode;
      readonly right: JqNode;
    }
  | {
      readonly type: 'binary';
      readonly operator: string;
      readonly left: JqNode;
      readonly right: JqNode;
    }
  /** `=`, `|=`, `+=` and similar operators. */
  | {
      readonly type: 'assign';
      readonly operator: string;
      readonly left: JqNode;
      readonly right: JqNode;
    }
  | { readonly type: 'negate'; readonly of: JqNode }
  | { readonly type: 'array'; readonly of: JqNode | undefined }
  | { readonly type: 'object'; readonly entries: readonly (readonly [JqNode, JqNode])[] }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly JqNode[] }
  | { readonly type: 'variable'; readonly name: string }
  /** Without a handler, errors are suppressed, as with `?`. */
  | { readonly type: 'try'; readonly body: JqNode; readonly handler: JqNode | undefined }
  | {
      readonly type: 'reduce' | 'foreach';
      readonly from: JqNode;
      readonly pattern: JqPattern;
      readonly init: JqNode;
      readonly update: JqNode;
      readonly extract: JqNode | undefined;
    }
  | {
      readonly type: 'define';
      readonly name: string;
      readonly parameters: readonly string[];
      readonly body: JqNode;
      readonly rest: JqNode;
    }
  | {
      readonly type: 'bind';
      readonly from: JqNode;
      readonly pattern: JqPattern;
      readonly body: JqNode;
    }
  | { readonly type: 'if'; readonly test: JqNode; readonly yes: JqNode; readonly no: JqNode };

/** The variables bound by `as`, each with the filter that extracts its part of the value. */
export type JqPattern = readonly (readonly [name: string, part: JqNode])[];

class JqSyntaxError extends Error {}

const TOKEN =
  /\s*(?:("(?:[^"\\]|\\.)*")|(@\w+)|(\$\w+)|(\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)|([A-Za-z_]\w*)|(\.\.|\/\/=|[|+\-*/%]=|\/\/|==|!=|<=|>=|\?|[.[\](){}|,:;+\-*/%<>=]))/y;
const LENGTH_MAX = 10_000;
const DEPTH_MAX = 100;

/** Parses a filter, or returns an error message. */
export function parseJq(text: string): JqNode | string {
  try {
    if (text.length > LENGTH_MAX)
      throw new JqSyntaxError(`a filter has at most ${LENGTH_MAX} characters`);
    return new Parser(text).whole();
  } catch (error) {
    if (error instanceof JqSyntaxError) return error.message;
    throw error;
  }
}

/** Token for a standalone dot. */
const ALONE = '. ';

function tokensOf(text: string): readonly string[] {
  const out: string[] = [];
  TOKEN.lastIndex = 0;
  const end = text.trimEnd().length;
  while (TOKEN.lastIndex < end) {
    const at = TOKEN.lastIndex;
    if (/^\s*"/.test(text.slice(at))) {
      const token = readString(text, at + text.slice(at).indexOf('"'));
      out.push(token);
      TOKEN.lastIndex = at + text.slice(at).indexOf('"') + token.length;
      continue;
    }
    const match = TOKEN.exec(text);
    if (match === null)
      throw new JqSyntaxError(
        `syntax error at ${JSON.stringify(text.slice(at).trim().slice(0, 10))}`,
      );
    const token = match[0].trim();
    // A name is a field access only if it directly follows the dot, unlike in `else . end`.
    out.push(token === '.' && /\s/.test(text.charAt(TOKEN.lastIndex)) ? ALONE : token);
  }
  return out;
}

/** Reads a string literal, whose interpolations may contain nested strings. */
function readString(text: string, start: number): string {
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === '"') return text.slice(start, at + 1);
    if (text[at] !== '\\') continue;
    at++;
    if (text[at] !== '(') continue;
    let depth = 1;
    for (at++; at < text.length && depth > 0; at++) {
      if (text[at] === '(') depth++;
      else if (text[at] === ')') depth--;
      else if (text[at] === '"') at += readString(text, at).length - 1;
    }
    at--;
  }
  throw new JqSyntaxError('unterminated string');
}

const LEVELS: readonly (readonly string[])[] = [
  ['or'],
  ['and'],
  ['==', '!=', '<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];
const ASSIGNING: ReadonlySet<string> = new Set(['=', '|=', '+=', '-=', '*=', '/=', '%=', '//=']);
const IDENTITY: JqNode = { type: 'identity' };

class Parser {
  readonly #tokens: readonly string[];
  #at = 0;
  #depth = 0;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
  }

  whole(): JqNode {
    if (this.#tokens.length === 0) return IDENTITY;
    const node = this.#pipe();
    if (this.#at < this.#tokens.length)
      throw new JqSyntaxError(`syntax error, unexpected ${this.#peek() ?? ''}`);
    return node;
  }

  #peek(): string | undefined {
    return this.#tokens[this.#at];
  }

  #take(token: string): boolean {
    if (this.#peek() !== token) return false;
    this.#at++;
    return true;
  }

  #expect(token: string): void {
    if (!this.#take(token))
      throw new JqSyntaxError(
        `syntax error, unexpected ${this.#peek() ?? 'end of the filter'}, expected ${token}`,
      );
  }

  #pipe(): JqNode {
    if (++this.#depth > DEPTH_MAX) throw new JqSyntaxError('nested too deeply');
    try {
      if (this.#take('def')) return this.#definition();
      const left = this.#comma();
      return this.#take('|') ? { type: 'pipe', left, right: this.#pipe() } : left;
    } finally {
      this.#depth--;
    }
  }

  /**
   * Parses `$x`, `[$a, $b]` or `{key: $k, $value}`.
   * @param from The filter that selects this part of the value.
   */
  #pattern(from: JqNode = IDENTITY, depth = 0): JqPattern {
    if (depth > DEPTH_MAX) throw new JqSyntaxError('nested too deeply');
    const token = this.#tokens[this.#at++] ?? 'end of the filter';
    if (token.startsWith('$')) return [[token.slice(1), from]];
    if (token !== '[' && token !== '{')
      throw new JqSyntaxError(`syntax error, unexpected ${token}, expected a $name`);
    const parts: JqPattern[] = [];
    do {
      const key = this.#peek() ?? '';
      if (token === '{' && !key.startsWith('$')) {
        const field = this.#field(from);
        this.#expect(':');
        parts.push(this.#pattern(field, depth + 1));
      } else {
        const at: JqNode = { type: 'literal', value: token === '[' ? parts.length : key.slice(1) };
        parts.push(this.#pattern({ type: 'index', from, at, quiet: false }, depth + 1));
      }
    } while (this.#take(','));
    this.#expect(token === '[' ? ']' : '}');
    return parts.flat();
  }

  #definition(): JqNode {
    const name = this.#tokens[this.#at++] ?? '';
    const parameters: string[] = [];
    if (this.#take('('))
      do parameters.push(this.#tokens[this.#at++] ?? '');
      while (!this.#take(')') && this.#take(';'));
    this.#expect(':');
    const body = this.#pipe();
    this.#expect(';');
    return {
      type: 'define',
      name,
      parameters,
      body,
      rest: this.#at < this.#tokens.length ? this.#pipe() : IDENTITY,
    };
  }

  /** Parses `reduce` or `foreach`, as in `reduce .[] as $x (0; . + $x)`. */
  #fold(type: 'reduce' | 'foreach'): JqNode {
    const from = this.#postfix();
    this.#expect('as');
    const pattern = this.#pattern();
    this.#expect('(');
    const init = this.#pipe();
    this.#expect(';');
    const update = this.#pipe();
    const extract = type === 'foreach' && this.#take(';') ? this.#pipe() : undefined;
    this.#expect(')');
    return { type, from, pattern, init, update, extract };
  }

  #comma(): JqNode {
    let left = this.#binding();
    while (this.#take(',')) left = { type: 'comma', left, right: this.#binding() };
    return left;
  }

  /** In `a, b as $x | c` only `b` is bound. */
  #binding(): JqNode {
    const from = this.#alternative();
    if (!this.#take('as')) return from;
    const pattern = this.#pattern();
    this.#expect('|');
    return { type: 'bind', from, pattern, body: this.#pipe() };
  }

  #alternative(): JqNode {
    const left = this.#assignment();
    return this.#take('//') ? { type: 'alternative', left, right: this.#alternative() } : left;
  }

  /** Assignment binds tighter than `//`, so `.a = .b // 1` is `(.a = .b) // 1`. */
  #assignment(): JqNode {
    const left = this.#level(0);
    const operator = this.#peek() ?? '';
    if (!ASSIGNING.has(operator)) return left;
    this.#at++;
    return { type: 'assign', operator, left, right: this.#level(0) };
  }

  #level(level: number): JqNode {
    const operators = LEVELS[level];
    if (operators === undefined) return this.#postfix();
    let left = this.#level(level + 1);
    for (
      let operator = this.#peek();
      operator !== undefined && operators.includes(operator);
      operator = this.#peek()
    ) {
      this.#at++;
      const right = this.#level(level + 1);
      left =
        operator === 'or' || operator === 'and'
          ? { type: operator, left, right }
          : { type: 'binary', operator, left, right };
    }
    return left;
  }

  #postfix(): JqNode {
    let node = this.#primary();
    for (;;) {
      if (this.#take('?')) {
        node = { type: 'try', body: node, handler: undefined };
        continue;
      }
      if (this.#peek() === '.' && /^[A-Za-z_"]/.test(this.#tokens[this.#at + 1] ?? '')) {
        this.#at++;
        node = this.#field(node);
        continue;
      }
      if (this.#take('.') && this.#peek() !== '[')
        throw new JqSyntaxError('syntax error, unexpected end of the filter');
      if (this.#take('[')) node = this.#bracket(node);
      else return node;
    }
  }

  #field(from: JqNode): JqNode {
    const name = this.#tokens[this.#at++] ?? '';
    const at: JqNode = name.startsWith('"')
      ? this.#text(name, '')
      : { type: 'literal', value: name };
    return { type: 'index', from, at, quiet: this.#take('?') };
  }

  #bracket(from: JqNode): JqNode {
    if (this.#take(']')) return { type: 'iterate', from, quiet: this.#take('?') };
    const start = this.#peek() === ':' ? undefined : this.#pipe();
    if (this.#take(':')) {
      const end = this.#peek() === ']' ? undefined : this.#pipe();
      this.#expect(']');
      return { type: 'slice', from, start, end };
    }
    this.#expect(']');
    return { type: 'index', from, at: start ?? IDENTITY, quiet: this.#take('?') };
  }

  #primary(): JqNode {
    const token = this.#tokens[this.#at++];
    if (token === undefined) throw new JqSyntaxError('syntax error, unexpected end of the filter');
    if (token === '.')
      return /^[A-Za-z_"]/.test(this.#peek() ?? '') ? this.#field(IDENTITY) : IDENTITY;
    if (token === ALONE) return IDENTITY;
    if (token === '..') return { type: 'recurse' };
    if (token === '-') return { type: 'negate', of: this.#postfix() };
    if (token === '(') {
      const inner = this.#pipe();
      this.#expect(')');
      return inner;
    }
    if (token === '[') {
      if (this.#take(']')) return { type: 'array', of: undefined };
      const of = this.#pipe();
      this.#expect(']');
      return { type: 'array', of };
    }
    if (token === '{') return this.#object();
    if (token.startsWith('"')) return this.#text(token, '');
    if (token.startsWith('@'))
      return this.#peek()?.startsWith('"') === true
        ? this.#text(this.#tokens[this.#at++] ?? '""', token)
        : { type: 'call', name: token, args: [] };
    if (token.startsWith('$')) return { type: 'variable', name: token.slice(1) };
    if (/^\d/.test(token))
      return {
        type: 'literal',
        value:
          /^\d+$/.test(token) && !Number.isSafeInteger(Number(token))
            ? BigInt(token)
            : Number(token),
      };
    if (token === 'if') return this.#conditional();
    if (token === 'try') {
      const body = this.#postfix();
      return { type: 'try', body, handler: this.#take('catch') ? this.#postfix() : undefined };
    }
    if (token === 'reduce' || token === 'foreach') return this.#fold(token);
    if (/^(import|include|label)$/.test(token))
      throw new JqSyntaxError(`${token} is not supported here`);
    if (/^[A-Za-z_]/.test(token)) return this.#call(token);
    throw new JqSyntaxError(`syntax error, unexpected ${token}`);
  }

  #conditional(): JqNode {
    const test = this.#pipe();
    this.#expect('then');
    const yes = this.#pipe();
    if (this.#take('elif')) return { type: 'if', test, yes, no: this.#conditional() };
    const no = this.#take('else') ? this.#pipe() : IDENTITY;
    this.#expect('end');
    return { type: 'if', test, yes, no };
  }

  #call(name: string): JqNode {
    if (name === 'true' || name === 'false') return { type: 'literal', value: name === 'true' };
    if (name === 'null') return { type: 'literal', value: null };
    if (name === 'env') return { type: 'variable', name: 'ENV' };
    const args: JqNode[] = [];
    if (this.#take('(')) {
      do args.push(this.#pipe());
      while (this.#take(';'));
      this.#expect(')');
    }
    return { type: 'call', name, args };
  }

  #object(): JqNode {
    const entries: (readonly [JqNode, JqNode])[] = [];
    while (!this.#take('}')) {
      const token = this.#tokens[this.#at++] ?? '';
      let key: JqNode;
      let fallback: JqNode;
      if (token === '(') {
        key = this.#pipe();
        this.#expect(')');
        fallback = IDENTITY;
      } else if (token.startsWith('$')) {
        key = { type: 'literal', value: token.slice(1) };
        fallback = { type: 'variable', name: token.slice(1) };
      } else if (/^[A-Za-z_"@]/.test(token)) {
        key = token.startsWith('"') ? this.#text(token, '') : { type: 'literal', value: token };
        fallback = { type: 'index', from: IDENTITY, at: key, quiet: false };
      } else
        throw new JqSyntaxError(
          `syntax error, unexpected ${token === '' ? 'end of the filter' : token} in an object`,
        );
      entries.push([key, this.#take(':') ? this.#entry() : fallback]);
      if (this.#peek() !== '}') this.#expect(',');
    }
    return { type: 'object', entries };
  }

  /** Parses an object value. A pipe needs no parentheses, as in `{key: .key | @base64d}`. */
  #entry(): JqNode {
    const left = this.#alternative();
    return this.#take('|') ? { type: 'pipe', left, right: this.#entry() } : left;
  }

  #text(token: string, format: string): JqNode {
    const parts: (string | JqNode)[] = [];
    let text = '';
    for (let at = 1; at < token.length - 1; at++) {
      if (token[at] !== '\\') {
        text += token.charAt(at);
        continue;
      }
      if (token[at + 1] === '(') {
        const end = closing(token, at + 2);
        parts.push(unescape(text), new Parser(token.slice(at + 2, end)).whole());
        text = '';
        at = end;
      } else {
        text += token.slice(at, at + 2);
        at++;
      }
    }
    parts.push(unescape(text));
    return { type: 'text', format, parts };
  }
}

function closing(text: string, from: number): number {
  let depth = 1;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '(') depth++;
    else if (text[at] === ')' && --depth === 0) return at;
    else if (text[at] === '"') at += readString(text, at).length - 1;
  }
  throw new JqSyntaxError('unterminated \\( in a string');
}

function unescape(text: string): string {
  try {
    const value: unknown = JSON.parse(`"${text.replaceAll('\n', '\\n').replaceAll('\t', '\\t')}"`);
    return typeof value === 'string' ? value : text;
  } catch {
    throw new JqSyntaxError(`bad escape in a string: ${text}`);
  }
}
