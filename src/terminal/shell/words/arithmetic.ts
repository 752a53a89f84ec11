/** Evaluates `$(( … ))` with 64-bit integers, matching bash and the size of etcd IDs. */

import type { ArithmeticExpression } from 'unbash';

export class ArithmeticError extends Error {
  override readonly name = 'ArithmeticError';
}

export interface NumberVariables {
  /** @param index The subscript, for an array element. */
  readonly get: (name: string, index: string | undefined) => string | undefined;
  readonly set: (name: string, index: string | undefined, value: string) => void;
  /** Evaluates a variable's value, which may itself be an expression. */
  readonly worked: (text: string) => bigint;
  /** Returns the already expanded text of a word such as `$x` or `$(…)`. */
  readonly word: (node: ArithmeticExpression) => string | undefined;
}

const DEPTH_MAX = 200;

/** @throws ArithmeticError */
export function evaluate(
  node: ArithmeticExpression,
  variables: NumberVariables,
  depth = 0,
): bigint {
  if (depth > DEPTH_MAX) throw new ArithmeticError('expression nested too deeply');
  const of = (inner: ArithmeticExpression): bigint => evaluate(inner, variables, depth + 1);
  switch (node.type) {
    case 'ArithmeticWord':
    case 'ArithmeticCommandExpansion':
      return numberOf(
        variables.word(node) ?? (node.type === 'ArithmeticWord' ? node.value : ''),
        variables,
        0,
      );
    case 'ArithmeticGroup':
      return of(node.expression);
    case 'ArithmeticTernary':
      return of(node.test) !== 0n ? of(node.consequent) : of(node.alternate);
    case 'ArithmeticUnary':
      return wrapped(unary(node, variables, of));
    case 'ArithmeticBinary':
      return wrapped(binary(node, variables, of));
  }
}

/** Formats an expression as text, substituting its expanded words. */
export function formatArithmetic(
  node: ArithmeticExpression,
  words: ReadonlyMap<ArithmeticExpression, string>,
): string {
  const of = (inner: ArithmeticExpression): string => formatArithmetic(inner, words);
  switch (node.type) {
    case 'ArithmeticWord':
    case 'ArithmeticCommandExpansion':
      return words.get(node) ?? (node.type === 'ArithmeticWord' ? node.value : '');
    case 'ArithmeticGroup':
      return `(${of(node.expression)})`;
    case 'ArithmeticTernary':
      return `${of(node.test)} ? ${of(node.consequent)} : ${of(node.alternate)}`;
    case 'ArithmeticUnary':
      return node.prefix
        ? `${node.operator} ${of(node.operand)}`
        : of(node.operand) + node.operator;
    case 'ArithmeticBinary':
      return `${of(node.left)} ${node.operator} ${of(node.right)}`;
  }
}

const wrapped = (value: bigint): bigint => BigInt.asIntN(64, value);

function inBase(digits: string, base: number): bigint {
  let value = 0n;
  for (const ch of digits) {
    const digit = Number.parseInt(ch, base);
    if (Number.isNaN(digit)) throw new ArithmeticError(`${digits}: value too great for base`);
    value = wrapped(value * BigInt(base) + BigInt(digit));
  }
  return value;
}

/** Uses exponentiation by squaring, wrapping each step to 64 bits. */
function power(base: bigint, exponent: bigint): bigint {
  if (exponent < 0n) throw new ArithmeticError('exponent less than 0');
  return exponent === 0n
    ? 1n
    : wrapped(power(wrapped(base * base), exponent / 2n) * (exponent % 2n === 1n ? base : 1n));
}

function numberOf(text: string, variables: NumberVariables, hops: number): bigint {
  const trimmed = text.trim();
  if (trimmed === '') return 0n;
  if (/^[+-]\d/.test(trimmed))
    return (trimmed.startsWith('-') ? -1n : 1n) * numberOf(trimmed.slice(1), variables, hops);
  if (/^\d+$/.test(trimmed)) return inBase(trimmed, trimmed.startsWith('0') ? 8 : 10);
  const [, base = '16', digits] = /^(?:(\d{1,2})#|0[xX])([0-9a-zA-Z]+)$/.exec(trimmed) ?? [];
  if (digits !== undefined) return inBase(digits, Number(base));
  const [, name, index] = PLACE.exec(trimmed) ?? [];
  if (name === undefined && hops > 0) return variables.worked(trimmed);
  if (name === undefined || hops > 10) throw new ArithmeticError(`${trimmed}: no number`);
  return numberOf(variables.get(name, index) ?? '', variables, hops + 1);
}

/** A variable or an array element. */
const PLACE = /^([A-Za-z_]\w*)(?:\[(.+)\])?$/s;

function assignTo(node: ArithmeticExpression, value: bigint, variables: NumberVariables): void {
  const text = node.type === 'ArithmeticWord' ? (variables.word(node) ?? node.value) : '';
  const [, name, index] = PLACE.exec(text.trim()) ?? [];
  if (name === undefined) throw new ArithmeticError('only a variable can be assigned to');
  variables.set(name, index, String(wrapped(value)));
}

type Of = (inner: ArithmeticExpression) => bigint;

function unary(
  node: Extract<ArithmeticExpression, { readonly type: 'ArithmeticUnary' }>,
  variables: NumberVariables,
  of: Of,
): bigint {
  switch (node.operator) {
    case '-':
      return -of(node.operand);
    case '+':
      return of(node.operand);
    case '!':
      return of(node.operand) === 0n ? 1n : 0n;
    case '~':
      return -of(node.operand) - 1n;
    case '++':
    case '--': {
      const before = of(node.operand);
      const after = node.operator === '++' ? before + 1n : before - 1n;
      assignTo(node.operand, after, variables);
      return node.prefix ? after : before;
    }
    default:
      throw new ArithmeticError(`${node.operator} is not supported`);
  }
}

const truth = (value: boolean): bigint => (value ? 1n : 0n);

function binary(
  node: Extract<ArithmeticExpression, { readonly type: 'ArithmeticBinary' }>,
  variables: NumberVariables,
  of: Of,
): bigint {
  const { operator } = node;
  if (operator === '&&') return truth(of(node.left) !== 0n && of(node.right) !== 0n);
  if (operator === '||') return truth(of(node.left) !== 0n || of(node.right) !== 0n);
  if (operator === '=') {
    const value = of(node.right);
    assignTo(node.left, value, variables);
    return value;
  }
  if (/^([-+*/%&|^]|<<|>>)=$/.test(operator)) {
    const value = combine(operator.slice(0, -1), of(node.left), of(node.right));
    assignTo(node.left, value, variables);
    return value;
  }
  return combine(operator, of(node.left), of(node.right));
}

function combine(operator: string, a: bigint, b: bigint): bigint {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
    case '%':
      if (b === 0n) throw new ArithmeticError('division by 0');
      return operator === '/' ? a / b : a % b;
    case '**':
      return power(a, b);
    case '<':
      return truth(a < b);
    case '<=':
      return truth(a <= b);
    case '>':
      return truth(a > b);
    case '>=':
      return truth(a >= b);
    case '==':
      return truth(a === b);
    case '!=':
      return truth(a !== b);
    case ',':
      return b;
    case '&':
      return a & b;
    case '|':
      return a | b;
    case '^':
      return a ^ b;
    case '<<':
      return a << (b & 63n);
    case '>>':
      return a >> (b & 63n);
    default:
      throw new ArithmeticError(`${operator} is not supported`);
  }
}
