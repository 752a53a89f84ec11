/** Arithmetic on already expanded text: `let`, array subscripts and the result of `$((…))`. */

import { CommandError, FatalShellError } from '#terminal/shell/command-error.ts';
import { parse, type ArithmeticExpression } from 'unbash';
import { ArithmeticError, evaluate } from '#terminal/shell/words/arithmetic.ts';
import { randomNumber } from '#terminal/shell/words/random.ts';
import type { ShellArray } from '#terminal/shell/words/arrays.ts';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import {
  arrayNamed,
  writableArray,
  setVariable,
  variable,
  unsetVariableExitCode,
} from '#terminal/shell/state.ts';

/** Evaluates an already expanded expression, such as an argument of `let`. */
export const evaluateNumber = <W>(frame: ExecContext<W>, text: string): number =>
  Number(evaluateInteger(frame, text));

/** Maximum nesting of subscripts and variables whose values are expressions. */
const NESTING_MAX = 5;

/** Like `numberIn`, but with full 64-bit precision. */
export function evaluateInteger<W>(frame: ExecContext<W>, text: string, nesting = 0): bigint {
  if (nesting > NESTING_MAX) throw new CommandError(`${text}: expression recursion level exceeded`);
  if (/^\s*[1-9]\d{0,15}\s*$/.test(text)) return BigInt(text);
  const { commands, errors = [] } = parse(`((${text}))`);
  const command = commands[0]?.command;
  if (text.trim() === '') return 0n;
  if (
    errors.length > 0 ||
    commands.length !== 1 ||
    command?.type !== 'ArithmeticCommand' ||
    command.expression === undefined
  )
    throw new CommandError(`${text}: syntax error in expression`);
  return evaluateArithmetic(frame, command.expression, new Map(), nesting);
}

export function evaluateArithmetic<W>(
  frame: ExecContext<W>,
  expression: ArithmeticExpression,
  words: ReadonlyMap<ArithmeticExpression, string>,
  nesting = 0,
): bigint {
  const { state } = frame;
  try {
    return evaluate(expression, {
      get: (name, index) => {
        if (index === undefined) {
          const value = name === 'RANDOM' ? String(randomNumber(state)) : variable(state, name);
          if (value === undefined && state.options.has('u'))
            throw new FatalShellError(`${name}: unbound variable`, unsetVariableExitCode(state));
          return value;
        }
        const array = arrayNamed(state, name);
        return array?.items.get(resolveSubscript(frame, name, index, array, nesting + 1));
      },
      set: (name, index, value) => {
        if (index === undefined) return setVariable(state, name, value);
        const array = writableArray(state, name);
        array.set(resolveSubscript(frame, name, index, array, nesting + 1), value);
      },
      worked: (text) => evaluateInteger(frame, text, nesting + 1),
      word: (node) => words.get(node),
    });
  } catch (error) {
    if (error instanceof ArithmeticError) throw new CommandError(error.message);
    throw error;
  }
}

/**
 * Resolves an already expanded subscript: arithmetically for an indexed array, and as a string
 * otherwise.
 */
export function resolveSubscript<W>(
  frame: ExecContext<W>,
  name: string,
  index: string,
  array: ShellArray | undefined,
  nesting = 0,
): string {
  if (array?.named === true) return index;
  const number = Number(evaluateInteger(frame, index, nesting));
  const key = array === undefined ? (number < 0 ? undefined : String(number)) : array.keyOf(number);
  if (key === undefined) throw new CommandError(`${name}[${index}]: bad array subscript`);
  return key;
}

/** Sets `a` or `a[1]`. */
export function assignTo<W>(frame: ExecContext<W>, place: string, value: string): void {
  const [, name, index = ''] = /^(\w+)\[(.+)\]$/s.exec(place) ?? [];
  if (name === undefined) return setVariable(frame.state, place, value);
  const array = writableArray(frame.state, name);
  array.set(resolveSubscript(frame, name, index, array), value);
}

/** Implements `unset 'a[1]'`. */
export function unsetItem<W>(frame: ExecContext<W>, name: string, index: string): void {
  if (arrayNamed(frame.state, name) === undefined) return;
  const array = writableArray(frame.state, name);
  array.delete(resolveSubscript(frame, name, index, array));
}
