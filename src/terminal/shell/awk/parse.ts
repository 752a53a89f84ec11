/** Parser for POSIX awk. */

import { awkTokens, KEYWORDS, awkError, type AwkToken } from '#terminal/shell/awk/tokens.ts';

/** An assignment target. */
export type AwkLvalue =
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'item'; readonly name: string; readonly index: readonly AwkExpression[] }
  | { readonly type: 'field'; readonly at: AwkExpression };

export type AwkExpression =
  | AwkLvalue
  | { readonly type: 'number'; readonly value: number }
  | { readonly type: 'string'; readonly value: string }
  | { readonly type: 'match'; readonly source: string }
  | {
      readonly type: 'binary';
      readonly operator: string;
      readonly left: AwkExpression;
      readonly right: AwkExpression;
    }
  | { readonly type: 'not' | 'minus' | 'plus'; readonly of: AwkExpression }
  | {
      readonly type: 'assign';
      readonly to: AwkLvalue;
      readonly operator: string;
      readonly value: AwkExpression;
    }
  /** `i++` and `--i`. */
  | { readonly type: 'step'; readonly to: AwkLvalue; readonly by: 1 | -1; readonly before: boolean }
  | {
      readonly type: 'choice';
      readonly test: AwkExpression;
      readonly yes: AwkExpression;
      readonly no: AwkExpression;
    }
  | { readonly type: 'in'; readonly index: readonly AwkExpression[]; readonly name: string }
  | {
      readonly type: 'getline';
      readonly into: AwkLvalue | undefined;
      readonly from?: { readonly kind: '<' | '|'; readonly name: AwkExpression };
    }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly AwkExpression[] };

/** Destination of `print`: a file or a command's stdin. */
export interface AwkTarget {
  readonly kind: '>' | '>>' | '|';
  readonly name: AwkExpression;
}

export type AwkStatement =
  | {
      readonly type: 'print' | 'printf';
      readonly args: readonly AwkExpression[];
      readonly to: AwkTarget | undefined;
    }
  | { readonly type: 'expression'; readonly of: AwkExpression }
  | { readonly type: 'block'; readonly body: readonly AwkStatement[] }
  | {
      readonly type: 'if';
      readonly test: AwkExpression;
      readonly yes: AwkStatement;
      readonly no: AwkStatement | undefined;
    }
  /** If `first` is set, the body runs once before the test (`do … while`). */
  | {
      readonly type: 'while';
      readonly test: AwkExpression;
      readonly body: AwkStatement;
      readonly update: AwkStatement | undefined;
      readonly first: boolean;
    }
  | {
      readonly type: 'each';
      readonly variable: string;
      readonly name: string;
      readonly body: AwkStatement;
    }
  | {
      readonly type: 'delete';
      readonly name: string;
      readonly index: readonly AwkExpression[] | undefined;
    }
  | { readonly type: 'next' | 'break' | 'continue' }
  | { readonly type: 'exit' | 'return'; readonly value: AwkExpression | undefined };

export interface AwkRule {
  readonly when: 'BEGIN' | 'END' | AwkExpression | undefined;
  /** The end pattern of a range `from, to`. */
  readonly until: AwkExpression | undefined;
  /** If undefined, the rule prints the record. */
  readonly body: AwkStatement | undefined;
}

export interface AwkFunction {
  readonly parameters: readonly string[];
  readonly body: AwkStatement;
}

export interface AwkProgram {
  readonly rules: readonly AwkRule[];
  readonly functions: ReadonlyMap<string, AwkFunction>;
}

const DEPTH_MAX = 100;
const ASSIGNING = new Set(['=', '+=', '-=', '*=', '/=', '%=', '^=']);
/** Operators from lowest to highest precedence. A space represents concatenation. */
const LEVELS: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['in'],
  ['~', '!~'],
  ['<', '<=', '>', '>=', '==', '!='],
  [' '],
  ['+', '-'],
  ['*', '/', '%'],
];

/** @throws CommandError */
export const parseAwk = (text: string): AwkProgram => new Parser(awkTokens(text)).program();

class Parser {
  readonly #tokens: readonly AwkToken[];
  #at = 0;
  #depth = 0;
  /** True inside the arguments of `print`, where `>` is a redirection. */
  #isPrinting = false;

  constructor(tokens: readonly AwkToken[]) {
    this.#tokens = tokens;
  }

  get #token(): AwkToken | undefined {
    return this.#tokens[this.#at];
  }

  #is(text: string): boolean {
    const token = this.#token;
    return (
      token?.text === text &&
      (token.type === 'operator' || (token.type === 'name' && KEYWORDS.has(text)))
    );
  }

  #take(text: string): boolean {
    const found = this.#is(text);
    if (found) this.#at++;
    return found;
  }

  #expect(text: string): void {
    if (!this.#take(text))
      throw awkError(`syntax error near ${this.#token?.text ?? 'the end'}, expected ${text}`);
  }

  #lines(): void {
    while (this.#take('\n'));
  }

  #ends(): void {
    while (this.#take('\n') || this.#take(';'));
  }

  #deeper<T>(read: () => T): T {
    if (++this.#depth > DEPTH_MAX) throw awkError('nested too deeply');
    try {
      return read();
    } finally {
      this.#depth--;
    }
  }

  program(): AwkProgram {
    const rules: AwkRule[] = [];
    const functions = new Map<string, AwkFunction>();
    for (this.#ends(); this.#token !== undefined; this.#ends()) {
      if (this.#take('function') || this.#take('func')) {
        const name = this.#name();
        functions.set(name, this.#function());
        continue;
      }
      let when: AwkRule['when'];
      let until: AwkExpression | undefined;
      if (this.#take('BEGIN')) when = 'BEGIN';
      else if (this.#take('END')) when = 'END';
      else if (!this.#is('{')) {
        when = this.#expression();
        if (this.#take(',')) until = this.#expression();
      }
      rules.push({ when, until, body: this.#is('{') ? this.#statement() : undefined });
    }
    return { rules, functions };
  }

  #name(): string {
    const token = this.#tokens[this.#at++];
    if (token === undefined || (token.type !== 'name' && token.type !== 'call'))
      throw awkError(`syntax error near ${token?.text ?? 'the end'}`);
    return token.text;
  }

  #function(): AwkFunction {
    const parameters: string[] = [];
    this.#expect('(');
    while (!this.#take(')')) {
      parameters.push(this.#name());
      this.#take(',');
      this.#lines();
    }
    this.#lines();
    return { parameters, body: this.#statement() };
  }

  /** Parses the body of `if`, `else` or a loop, which may start on the next line. */
  #inner(): AwkStatement {
    this.#lines();
    return this.#take(';') ? { type: 'block', body: [] } : this.#statement();
  }

  #statement(): AwkStatement {
    return this.#deeper(() => {
      if (this.#take('{')) {
        const body: AwkStatement[] = [];
        for (this.#ends(); !this.#take('}'); this.#ends()) {
          if (this.#token === undefined) throw awkError('syntax error, } is missing');
          body.push(this.#statement());
        }
        return { type: 'block', body };
      }
      if (this.#take('if')) return this.#conditional();
      if (this.#take('while')) {
        const test = this.#bracketed();
        return { type: 'while', test, body: this.#inner(), update: undefined, first: false };
      }
      if (this.#take('do')) {
        const body = this.#inner();
        this.#ends();
        this.#expect('while');
        return { type: 'while', test: this.#bracketed(), body, update: undefined, first: true };
      }
      if (this.#take('for')) return this.#loop();
      return this.#simple();
    });
  }

  #conditional(): AwkStatement {
    const test = this.#bracketed();
    const yes = this.#inner();
    const before = this.#at;
    this.#ends();
    if (this.#take('else')) return { type: 'if', test, yes, no: this.#inner() };
    this.#at = before;
    return { type: 'if', test, yes, no: undefined };
  }

  #loop(): AwkStatement {
    this.#expect('(');
    const [variable, word, name, end] = this.#tokens.slice(this.#at, this.#at + 4);
    if (
      variable?.type === 'name' &&
      word?.text === 'in' &&
      name?.type === 'name' &&
      end?.text === ')'
    ) {
      this.#at += 4;
      return { type: 'each', variable: variable.text, name: name.text, body: this.#inner() };
    }
    const begin = this.#is(';') ? undefined : this.#simple();
    this.#expect(';');
    const test: AwkExpression = this.#is(';') ? { type: 'number', value: 1 } : this.#expression();
    this.#expect(';');
    this.#lines();
    const update = this.#is(')') ? undefined : this.#simple();
    this.#expect(')');
    const loop: AwkStatement = { type: 'while', test, body: this.#inner(), update, first: false };
    return begin === undefined ? loop : { type: 'block', body: [begin, loop] };
  }

  #simple(): AwkStatement {
    if (this.#take('print')) return this.#print('print');
    if (this.#take('printf')) return this.#print('printf');
    for (const type of ['next', 'break', 'continue'] as const)
      if (this.#take(type)) return { type };
    for (const type of ['exit', 'return'] as const)
      if (this.#take(type))
        return { type, value: this.#isAtEnd() ? undefined : this.#expression() };
    if (this.#take('delete')) {
      const name = this.#name();
      return { type: 'delete', name, index: this.#take('[') ? this.#list(']') : undefined };
    }
    return { type: 'expression', of: this.#expression() };
  }

  #isAtEnd(): boolean {
    return (
      this.#token === undefined || ['\n', ';', '}', '>', '>>', '|'].some((end) => this.#is(end))
    );
  }

  #print(type: 'print' | 'printf'): AwkStatement {
    const before = this.#isPrinting;
    this.#isPrinting = true;
    let args: AwkExpression[] = [];
    const start = this.#at;
    // `print (a, b)` is an argument list, but in `print (a) b` the parentheses belong to the first
    // value.
    if (this.#take('(')) {
      args = this.#list(')');
      if (!this.#isAtEnd()) {
        this.#at = start;
        args = [];
      }
    }
    if (args.length === 0 && !this.#isAtEnd()) {
      do {
        this.#lines();
        args.push(this.#expression());
      } while (this.#take(','));
    }
    let to: AwkTarget | undefined;
    for (const kind of ['>', '>>', '|'] as const)
      if (this.#take(kind)) to = { kind, name: this.#level(5) };
    this.#isPrinting = before;
    return { type, args, to };
  }

  #bracketed(): AwkExpression {
    this.#expect('(');
    const [value] = this.#list(')');
    return value ?? { type: 'number', value: 0 };
  }

  /** Parses expressions up to a closing bracket. Inside the brackets, `>` is a comparison. */
  #list(end: string): AwkExpression[] {
    const before = this.#isPrinting;
    this.#isPrinting = false;
    const out: AwkExpression[] = [];
    this.#lines();
    while (!this.#take(end)) {
      out.push(this.#expression());
      this.#lines();
      if (!this.#is(end)) this.#expect(',');
      this.#lines();
    }
    this.#isPrinting = before;
    return out;
  }

  #expression(): AwkExpression {
    return this.#deeper(() => {
      const left = this.#level(0);
      if (this.#take('?')) {
        this.#lines();
        const yes = this.#expression();
        this.#lines();
        this.#expect(':');
        this.#lines();
        return { type: 'choice', test: left, yes, no: this.#expression() };
      }
      const operator = this.#token?.text ?? '';
      if (this.#token?.type !== 'operator' || !ASSIGNING.has(operator)) return left;
      this.#at++;
      this.#lines();
      return { type: 'assign', to: toLvalue(left), operator, value: this.#expression() };
    });
  }

  #level(level: number): AwkExpression {
    const operators = LEVELS[level];
    if (operators === undefined) return this.#unary();
    let left = this.#level(level + 1);
    for (;;) {
      const token = this.#token;
      if (operators[0] === ' ') {
        if (!this.#isPrinting && this.#take('|')) {
          this.#expect('getline');
          return { type: 'getline', into: this.#readInto(), from: { kind: '|', name: left } };
        }
        if (token === undefined || !this.#startsValue(token)) return left;
        left = { type: 'binary', operator: ' ', left, right: this.#level(level + 1) };
        continue;
      }
      const operator = operators.find((o) => this.#is(o));
      if (operator === undefined || (operator === '>' && this.#isPrinting)) return left;
      this.#at++;
      if (operator === 'in') {
        left = { type: 'in', index: [left], name: this.#name() };
        continue;
      }
      this.#lines();
      left = { type: 'binary', operator, left, right: this.#level(level + 1) };
    }
  }

  /** Returns whether the token starts a concatenated operand. A sign here is a binary operator. */
  #startsValue(token: AwkToken): boolean {
    if (token.type === 'operator') return ['$', '(', '++', '--'].includes(token.text);
    return token.type !== 'name' || !KEYWORDS.has(token.text);
  }

  #unary(): AwkExpression {
    if (this.#take('!')) return { type: 'not', of: this.#unary() };
    if (this.#take('-')) return { type: 'minus', of: this.#unary() };
    if (this.#take('+')) return { type: 'plus', of: this.#unary() };
    const value = this.#stepped();
    return this.#take('^')
      ? { type: 'binary', operator: '^', left: value, right: this.#unary() }
      : value;
  }

  #stepped(): AwkExpression {
    for (const [operator, by] of [
      ['++', 1],
      ['--', -1],
    ] as const)
      if (this.#take(operator))
        return { type: 'step', to: toLvalue(this.#stepped()), by, before: true };
    const value = this.#primary();
    if (value.type !== 'variable' && value.type !== 'item' && value.type !== 'field') return value;
    for (const [operator, by] of [
      ['++', 1],
      ['--', -1],
    ] as const)
      if (this.#take(operator)) return { type: 'step', to: value, by, before: false };
    return value;
  }

  #primary(): AwkExpression {
    const token = this.#tokens[this.#at++];
    if (token === undefined) throw awkError('syntax error, the program ends too early');
    switch (token.type) {
      case 'number':
        return { type: 'number', value: Number(token.text) };
      case 'string':
        return { type: 'string', value: token.text };
      case 'match':
        return { type: 'match', source: token.text };
      case 'call':
        this.#expect('(');
        return { type: 'call', name: token.text, args: this.#list(')') };
      case 'name':
        if (token.text === 'getline') {
          const into = this.#readInto();
          return this.#take('<')
            ? { type: 'getline', into, from: { kind: '<', name: this.#primary() } }
            : { type: 'getline', into };
        }
        if (KEYWORDS.has(token.text)) throw awkError(`syntax error near ${token.text}`);
        if (token.text === 'length') return { type: 'call', name: 'length', args: [] };
        return this.#take('[')
          ? { type: 'item', name: token.text, index: this.#list(']') }
          : { type: 'variable', name: token.text };
      case 'operator':
        if (token.text === '$')
          return {
            type: 'field',
            at: this.#is('++') || this.#is('--') ? this.#stepped() : this.#signed(),
          };
        if (token.text === '(') return this.#group();
        throw awkError(
          `syntax error near ${token.text === '\n' ? 'the end of a line' : token.text}`,
        );
    }
  }

  #readInto(): AwkLvalue | undefined {
    return this.#token?.type === 'name' || this.#is('$') ? toLvalue(this.#primary()) : undefined;
  }

  /** Parses the operand of `$`. `$i++` increments the field, and `$-1` is an invalid field. */
  #signed(): AwkExpression {
    return this.#take('-') ? { type: 'minus', of: this.#primary() } : this.#primary();
  }

  /** Parses `(a)` or `(a, b) in c`. */
  #group(): AwkExpression {
    const values = this.#list(')');
    const [first] = values;
    if (values.length === 1 && first !== undefined && !this.#is('in')) return first;
    this.#expect('in');
    return { type: 'in', index: values, name: this.#name() };
  }
}

function toLvalue(value: AwkExpression): AwkLvalue {
  if (value.type === 'variable' || value.type === 'item' || value.type === 'field') return value;
  throw awkError('only a variable, an item of an array or a field can be assigned to');
}
