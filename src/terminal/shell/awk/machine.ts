/** The awk interpreter. */

import { gensub, PURE_FUNCTIONS, awkSubstitute } from '#terminal/shell/awk/functions.ts';
import type { AwkArray, AwkMemory } from '#terminal/shell/awk/memory.ts';
import type {
  AwkExpression,
  AwkLvalue,
  AwkProgram,
  AwkRule,
  AwkStatement,
} from '#terminal/shell/awk/parse.ts';
import type { AwkStreams } from '#terminal/shell/awk/streams.ts';
import { awkError } from '#terminal/shell/awk/tokens.ts';
import {
  calculate,
  compare,
  awkSprintf,
  fromExternal,
  isTrue,
  numberOf,
  split,
  textOf,
  type AwkValue,
} from '#terminal/shell/awk/values.ts';
import { regexOf } from '#terminal/shell/regex/regex.ts';
import type { Task } from '#terminal/shell/task.ts';
import { formatDate } from '#terminal/text/dates.ts';

/** Control flow that exits a loop, a function or the rules for the current record. */
type ControlFlow =
  | { readonly type: 'next' | 'break' | 'continue' }
  | { readonly type: 'return'; readonly value: AwkValue }
  | undefined;

/** Thrown because `exit` can occur in a function called from inside an expression. */
class AwkExit extends Error {}

/** Limit on loop iterations and function calls, since a running program blocks everything else. */
const STEPS_MAX = 5_000_000;
const DEPTH_MAX = 200;
const SECONDS_MAX = 1e12;

/** Interpreter state for one run of a program. */
export class AwkMachine<W> {
  readonly #program: AwkProgram;
  /** Returns the current Unix time. */
  readonly #seconds: () => number;
  readonly #memory: AwkMemory;
  readonly #streams: AwkStreams<W>;

  readonly #within = new Set<AwkRule>();
  #steps = 0;
  #depth = 0;
  #random = 1;
  #code = 0;

  constructor(
    program: AwkProgram,
    memory: AwkMemory,
    streams: AwkStreams<W>,
    seconds: () => number,
  ) {
    this.#program = program;
    this.#memory = memory;
    this.#streams = streams;
    this.#seconds = seconds;
  }

  /** Runs the program and returns its exit code. */
  *run(): Task<number, W> {
    const { rules } = this.#program;
    let goesOn = (yield* this.#rules('BEGIN')) && rules.some((rule) => rule.when !== 'BEGIN');
    while (goesOn) {
      const text = yield* this.#streams.nextRecord();
      if (text !== undefined) this.#memory.setLine(text);
      goesOn = text !== undefined && (yield* this.#rules(undefined));
    }
    yield* this.#rules('END');
    return this.#code;
  }

  /**
   * Runs the `special` rules, or the per-record rules if it is undefined. Returns false after
   * `exit`.
   */
  *#rules(special: 'BEGIN' | 'END' | undefined): Task<boolean, W> {
    try {
      for (const rule of this.#program.rules) {
        if (special === undefined ? !(yield* this.#applies(rule)) : rule.when !== special) continue;
        if (
          (yield* this.#run(rule.body ?? { type: 'print', args: [], to: undefined })) !== undefined
        )
          break;
      }
      return true;
    } catch (error) {
      if (error instanceof AwkExit) return false;
      throw error;
    }
  }

  *#applies(rule: AwkRule): Task<boolean, W> {
    const { when, until } = rule;
    if (when === 'BEGIN' || when === 'END') return false;
    if (when === undefined) return true;
    if (until === undefined) return isTrue(yield* this.#value(when));
    if (!this.#within.has(rule) && !isTrue(yield* this.#value(when))) return false;
    this.#within.add(rule);
    if (isTrue(yield* this.#value(until))) this.#within.delete(rule);
    return true;
  }

  #spend(): void {
    if (++this.#steps > STEPS_MAX) throw awkError(`more than ${STEPS_MAX} rounds and calls`);
  }

  *#run(statement: AwkStatement): Task<ControlFlow, W> {
    switch (statement.type) {
      case 'block':
        for (const inner of statement.body) {
          const leave = yield* this.#run(inner);
          if (leave !== undefined) return leave;
        }
        return undefined;
      case 'print':
      case 'printf':
        return yield* this.#print(statement);
      case 'expression':
        yield* this.#value(statement.of);
        return undefined;
      case 'if':
        if (isTrue(yield* this.#value(statement.test))) return yield* this.#run(statement.yes);
        return statement.no === undefined ? undefined : yield* this.#run(statement.no);
      case 'while':
        return yield* this.#loop(statement);
      case 'each':
        for (const key of Array.from(this.#memory.array(statement.name).keys())) {
          yield* this.#assign({ type: 'variable', name: statement.variable }, fromExternal(key));
          const leave = yield* this.#run(statement.body);
          if (leave?.type === 'break') break;
          if (leave !== undefined && leave.type !== 'continue') return leave;
        }
        return undefined;
      case 'delete':
        if (statement.index === undefined) this.#memory.array(statement.name).clear();
        else this.#memory.array(statement.name).delete(yield* this.#key(statement.index));
        return undefined;
      case 'exit':
        if (statement.value !== undefined)
          this.#code = numberOf(yield* this.#value(statement.value)) & 255;
        throw new AwkExit();
      case 'return':
        return {
          type: 'return',
          value: statement.value === undefined ? undefined : yield* this.#value(statement.value),
        };
      case 'next':
      case 'break':
      case 'continue':
        return { type: statement.type };
    }
  }

  *#loop({
    test,
    body,
    update,
    first,
  }: Extract<AwkStatement, { readonly type: 'while' }>): Task<ControlFlow, W> {
    for (let isFirst = first; isFirst || isTrue(yield* this.#value(test)); isFirst = false) {
      this.#spend();
      const leave = yield* this.#run(body);
      if (leave?.type === 'break') break;
      if (leave !== undefined && leave.type !== 'continue') return leave;
      if (update !== undefined) yield* this.#run(update);
    }
    return undefined;
  }

  *#print({
    type,
    args,
    to,
  }: Extract<AwkStatement, { readonly type: 'print' | 'printf' }>): Task<undefined, W> {
    const values = yield* this.#values(args);
    const words =
      values.length === 0
        ? [this.#memory.line]
        : values.map((value) => this.#memory.text(value, 'OFMT'));
    const text =
      type === 'printf'
        ? awkSprintf(values)
        : words.join(textOf(this.#memory.plain('OFS'))) + textOf(this.#memory.plain('ORS'));
    yield* this.#streams.write(
      to?.kind ?? '>',
      to === undefined ? '/dev/stdout' : textOf(yield* this.#value(to.name)),
      text,
    );
  }

  *#key(index: readonly AwkExpression[]): Task<string, W> {
    return (yield* this.#values(index))
      .map((part) => this.#memory.text(part))
      .join(textOf(this.#memory.plain('SUBSEP')));
  }

  *#values(nodes: readonly AwkExpression[]): Task<readonly AwkValue[], W> {
    const values: AwkValue[] = [];
    for (const node of nodes) values.push(yield* this.#value(node));
    return values;
  }

  *#value(node: AwkExpression | undefined): Task<AwkValue, W> {
    if (node === undefined) return undefined;
    switch (node.type) {
      case 'number':
      case 'string':
        return node.value;
      case 'match':
        return regexOf(node.source, 'awk').test(this.#memory.line) ? 1 : 0;
      case 'variable':
        return this.#memory.plain(node.name);
      case 'item': {
        const array = this.#memory.array(node.name);
        const key = yield* this.#key(node.index);
        // Reading an element creates it, which `in` can observe.
        if (!array.has(key)) array.set(key, undefined);
        return array.get(key);
      }
      case 'field': {
        const at = Math.trunc(numberOf(yield* this.#value(node.at)));
        if (at < 0) throw awkError(`there is no field ${at}`);
        return at === 0 ? fromExternal(this.#memory.line) : (this.#memory.fields[at - 1] ?? '');
      }
      case 'not':
        return isTrue(yield* this.#value(node.of)) ? 0 : 1;
      case 'minus':
        return -numberOf(yield* this.#value(node.of));
      case 'plus':
        return numberOf(yield* this.#value(node.of));
      case 'choice':
        return yield* this.#value(isTrue(yield* this.#value(node.test)) ? node.yes : node.no);
      case 'in':
        return this.#memory.array(node.name).has(yield* this.#key(node.index)) ? 1 : 0;
      case 'assign': {
        const operator = node.operator.slice(0, -1);
        const given = yield* this.#value(node.value);
        const to = yield* this.#resolveLvalue(node.to);
        return yield* this.#assign(
          to,
          operator === ''
            ? given
            : calculate(operator, numberOf(yield* this.#value(to)), numberOf(given)),
        );
      }
      case 'step': {
        const to = yield* this.#resolveLvalue(node.to);
        const before = numberOf(yield* this.#value(to));
        yield* this.#assign(to, before + node.by);
        return node.before ? before + node.by : before;
      }
      case 'binary':
        return yield* this.#binary(node);
      case 'getline': {
        const { from, into } = node;
        const text = yield* from === undefined
          ? this.#streams.nextRecord()
          : this.#streams.read(from.kind, textOf(yield* this.#value(from.name)));
        if (typeof text !== 'string') return text ?? 0;
        if (into === undefined) this.#memory.setLine(text);
        else yield* this.#assign(into, fromExternal(text));
        return 1;
      }
      case 'call':
        return yield* this.#call(node.name, node.args);
    }
  }

  /** Resolves the index up front, so that `a[i++] += 1` evaluates it only once. */
  *#resolveLvalue(to: AwkLvalue): Task<AwkLvalue, W> {
    return to.type === 'item'
      ? { ...to, index: [{ type: 'string', value: yield* this.#key(to.index) }] }
      : to;
  }

  *#assign(to: AwkLvalue, value: AwkValue): Task<AwkValue, W> {
    if (to.type === 'item') this.#memory.array(to.name).set(yield* this.#key(to.index), value);
    else if (to.type === 'variable') {
      this.#memory.plain(to.name);
      this.#memory.scope(to.name).set(to.name, value);
      if (to.name === 'NF') this.#memory.resize(numberOf(value));
    } else {
      const at = numberOf(yield* this.#value(to.at));
      if (at === 0) this.#memory.setLine(textOf(value));
      else {
        this.#memory.resize(Math.max(at, this.#memory.fields.length));
        this.#memory.fields[at - 1] = value;
        this.#memory.resize(this.#memory.fields.length);
      }
    }
    return value;
  }

  *#binary({
    operator,
    left,
    right,
  }: Extract<AwkExpression, { readonly type: 'binary' }>): Task<AwkValue, W> {
    const a = yield* this.#value(left);
    if (operator === '&&') return isTrue(a) && isTrue(yield* this.#value(right)) ? 1 : 0;
    if (operator === '||') return isTrue(a) || isTrue(yield* this.#value(right)) ? 1 : 0;
    if (operator === '~' || operator === '!~')
      return regexOf(yield* this.#source(right), 'awk').test(textOf(a)) === (operator === '~')
        ? 1
        : 0;
    const b = yield* this.#value(right);
    if (operator === ' ') return this.#memory.text(a) + this.#memory.text(b);
    if ('+-*/%^'.includes(operator)) return calculate(operator, numberOf(a), numberOf(b));
    const order = compare(a, b);
    const holds = {
      '<': order < 0,
      '<=': order <= 0,
      '>': order > 0,
      '>=': order >= 0,
      '==': order === 0,
      '!=': order !== 0,
    }[operator];
    return holds === true ? 1 : 0;
  }

  /** Returns the pattern source of a regex literal or a string expression. */
  *#source(node: AwkExpression | undefined): Task<string, W> {
    if (node === undefined) return '';
    return node.type === 'match' ? node.source : textOf(yield* this.#value(node));
  }

  *#call(name: string, args: readonly AwkExpression[]): Task<AwkValue, W> {
    const own = this.#program.functions.get(name);
    if (own !== undefined) return yield* this.#callUserFunction(own, args);
    const [first, second, third] = args;
    switch (name) {
      case 'length':
        if (
          first?.type === 'variable' &&
          this.#memory.scope(first.name).get(first.name) instanceof Map
        )
          return this.#memory.array(first.name).size;
        return Array.from(
          first === undefined ? this.#memory.line : textOf(yield* this.#value(first)),
        ).length;
      case 'split': {
        if (second?.type !== 'variable') throw awkError('split needs an array');
        const text = textOf(yield* this.#value(first));
        const separator =
          third === undefined ? textOf(this.#memory.plain('FS')) : yield* this.#source(third);
        // In a regex literal, even a single character is a pattern.
        const pieces = split(
          text,
          third?.type === 'match' && /^[. ]$/.test(separator) ? `(${separator})` : separator,
        );
        const array = this.#memory.array(second.name);
        array.clear();
        for (const [i, piece] of pieces.entries()) array.set(String(i + 1), fromExternal(piece));
        return pieces.length;
      }
      case 'sub':
      case 'gsub': {
        const place: AwkExpression = third ?? { type: 'field', at: { type: 'number', value: 0 } };
        const { text, count } = awkSubstitute(
          yield* this.#source(first),
          textOf(yield* this.#value(second)),
          textOf(yield* this.#value(place)),
          name === 'gsub',
        );
        if (
          count > 0 &&
          (place.type === 'variable' || place.type === 'item' || place.type === 'field')
        )
          yield* this.#assign(place, text);
        return count;
      }
      case 'match': {
        const found = regexOf(yield* this.#source(second), 'awk').find(
          textOf(yield* this.#value(first)),
        );
        this.#memory.globals.set('RSTART', (found?.at ?? -1) + 1);
        this.#memory.globals.set('RLENGTH', found?.text.length ?? -1);
        if (third?.type === 'variable') {
          const array = this.#memory.array(third.name);
          array.clear();
          for (const [i, group] of (found?.groups ?? []).entries())
            array.set(String(i), fromExternal(group?.text ?? ''));
        }
        return (found?.at ?? -1) + 1;
      }
      case 'gensub': {
        const [by, how, text = this.#memory.line] = (yield* this.#values(args.slice(1))).map(
          textOf,
        );
        return gensub(yield* this.#source(first), by ?? '', how ?? '', text);
      }
      case 'systime':
        return this.#seconds();
      case 'strftime': {
        const seconds = numberOf((yield* this.#value(second)) ?? this.#seconds());
        if (!(Math.abs(seconds) < SECONDS_MAX)) throw awkError(`${seconds} is no time`);
        return formatDate(
          seconds * 1000,
          0,
          textOf((yield* this.#value(first)) ?? '%a %b %e %T UTC %Y'),
        );
      }
      case 'sprintf':
        return awkSprintf(yield* this.#values(args));
      case 'system':
        return yield* this.#streams.system(textOf(yield* this.#value(first)));
      case 'close':
        return yield* this.#streams.close(textOf(yield* this.#value(first)));
      case 'fflush':
        return 0;
      case 'srand':
        this.#random = Math.trunc(numberOf((yield* this.#value(first)) ?? this.#seconds())) || 1;
        return 0;
      case 'rand': // deterministic, so that runs are reproducible
        this.#random = (this.#random * 1_103_515_245 + 12_345) % 2_147_483_648;
        return this.#random / 2_147_483_648;
      default: {
        const plain = Object.hasOwn(PURE_FUNCTIONS, name) ? PURE_FUNCTIONS[name] : undefined;
        if (plain === undefined) throw awkError(`${name}() is not supported here`);
        return plain(
          yield* this.#value(first),
          yield* this.#value(second),
          yield* this.#value(third),
        );
      }
    }
  }

  *#callUserFunction(
    { parameters, body }: NonNullable<ReturnType<AwkProgram['functions']['get']>>,
    args: readonly AwkExpression[],
  ): Task<AwkValue, W> {
    this.#spend();
    if (++this.#depth > DEPTH_MAX) throw awkError(`more than ${DEPTH_MAX} calls within each other`);
    const locals = new Map<string, AwkValue | AwkArray>();
    for (const [i, name] of parameters.entries()) {
      const arg = args[i];
      const array =
        arg?.type === 'variable' ? this.#memory.scope(arg.name).get(arg.name) : undefined;
      locals.set(
        name,
        array instanceof Map ? array : arg === undefined ? undefined : yield* this.#value(arg),
      );
    }
    const before = this.#memory.locals;
    this.#memory.locals = locals;
    try {
      const leave = yield* this.#run(body);
      return leave?.type === 'return' ? leave.value : undefined;
    } finally {
      this.#memory.locals = before;
      // An unset variable passed as an argument becomes an array if the function used it as one.
      for (const [i, arg] of args.entries()) {
        const made = locals.get(parameters[i] ?? '');
        if (arg.type === 'variable' && made instanceof Map)
          this.#memory.scope(arg.name).set(arg.name, made);
      }
      this.#depth--;
    }
  }
}
