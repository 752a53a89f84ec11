/**
 * The jq command. Supports paths, iteration, pipes, select, map, objects, arrays, string
 * interpolation, comparisons, arithmetic, and the functions needed for etcd's JSON output.
 */

import { elementAt } from '#base/assert.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { loginEnvironment } from '#terminal/shell/state.ts';
import type { Task } from '#terminal/shell/task.ts';
import { openInputs, readLines } from '#terminal/shell/tools/inputs.ts';
import { evaluateJq, type JqScope } from '#terminal/shell/tools/jq/jq-eval.ts';
import { isTrue, JqHalt, JqError } from '#terminal/shell/tools/jq/jq-values.ts';
import { parseJq, type JqNode } from '#terminal/shell/tools/jq/jq-parse.ts';
import { readAll, readLine } from '#terminal/shell/streams.ts';
import {
  formatJqJson,
  InvalidJsonError,
  readJsonTexts,
  type JqValue,
} from '#terminal/shell/tools/jq/json-text.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { CommandError } from '#terminal/shell/command-error.ts';

interface JqOptions {
  readonly filter: JqNode;
  readonly raw: boolean;
  readonly joined: boolean;
  readonly indent: number | 'tab';
  readonly sorted: boolean;
  readonly ascii: boolean;
  readonly variables: ReadonlyMap<string, JqValue>;
  readonly inputs: JqValue[] | undefined;
  /**
   * For `-e`: whether the last output was neither false nor null. Undefined before the first
   * output.
   */
  readonly last: { isTrue: boolean | undefined } | undefined;
}

const LONG =
  'raw-input=R indent: monochrome-output=M color-output=C raw-output=r compact-output=c null-input=n slurp=s join-output=j ' +
  'sort-keys=S exit-status=e tab unbuffered ascii-output=a from-file=f';

const PROBLEM = 5;
const BAD_INPUT = 2;
const BAD_PROGRAM = 3;

export function* jq<W>(
  frame: ExecContext<W>,
  args: readonly string[],
  _name: string,
): Task<number, W> {
  const variables = new Map<string, JqValue>([
    ['ENV', new Map(Object.entries(loginEnvironment(frame.state)))],
  ]);
  const plain: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const arg = elementAt(args, i);
    if (arg === '--arg' || arg === '--argjson') {
      const [name = '', value = ''] = [args[++i], args[++i]];
      const read = arg === '--arg' ? value : tryRead(value)?.[0];
      if (read === undefined)
        throw new CommandError('jq: invalid JSON text passed to --argjson', BAD_INPUT);
      variables.set(name, read);
    } else if (arg === '--rawfile' || arg === '--slurpfile') {
      const [name = '', file = ''] = [args[++i], args[++i]];
      const [input] = (yield* openInputs(frame, 'jq', [file])).inputs;
      if (input === undefined) return BAD_INPUT;
      const text = fromUtf8(yield* readAll(input.pipe));
      const value = arg === '--rawfile' ? text : tryRead(text);
      if (value === undefined) throw new CommandError(`jq: ${file} is no JSON`, BAD_INPUT);
      variables.set(name, value);
    } else if (arg === '--version') {
      yield* print(frame, 'jq-1.7\n');
      return 0;
    } else plain.push(arg);
  }
  variables.set('ARGS', new Map([['named', new Map([...variables].slice(1))]]));
  const { flags, rest } = readOptions('jq', plain, 'rcnsjSeMCRfa', LONG);
  const [first = '.', ...files] = rest;
  const program = flags.has('f')
    ? (yield* readLines((yield* openInputs(frame, 'jq', [first])).inputs)).join('\n')
    : first;
  const withoutComments = program.replace(/("(?:[^"\\]|\\.)*"?)|(?<=^|\s)#.*/g, '$1');
  const filter = parseJq(withoutComments);
  if (typeof filter === 'string') {
    yield* printError(frame, `jq: error: ${filter}\njq: 1 compile error\n`);
    return BAD_PROGRAM;
  }
  const setting: JqOptions = {
    filter,
    raw: flags.has('r') || flags.has('j'),
    joined: flags.has('j'),
    indent: flags.has('c')
      ? 0
      : flags.has('tab')
        ? 'tab'
        : Math.min(8, Number(flags.get('indent') ?? '2') || 0),
    sorted: flags.has('S'),
    ascii: flags.has('a'),
    variables,
    inputs:
      flags.has('n') && /(?<![.$\w])inputs?\b(?!\s*:)/.test(program.replace(/"[^"\\]*"/g, ''))
        ? yield* readInputs(frame, files, flags.has('R'))
        : undefined,
    last: flags.has('e') ? { isTrue: undefined } : undefined,
  };
  try {
    const code = yield* filtered(frame, files, flags, setting);
    return code !== 0 || setting.last === undefined
      ? code
      : setting.last.isTrue === undefined
        ? 4
        : setting.last.isTrue
          ? 0
          : 1;
  } catch (error) {
    if (!(error instanceof JqHalt)) throw error;
    yield* printError(frame, error.message);
    return error.code;
  }
}

/** Combines exit codes. A filter error counts only if it occurs on the last input. */
const codeAfter = (before: number, last: number): number => (before === BAD_INPUT ? before : last);

function* filtered<W>(
  frame: ExecContext<W>,
  files: readonly string[],
  flags: ReadonlyMap<string, string>,
  setting: JqOptions,
): Task<number, W> {
  if (flags.has('n')) return yield* one(frame, null, setting);
  const { inputs, missing } = yield* openInputs(frame, 'jq', files);
  let code = missing > 0 ? BAD_INPUT : 0;
  if (flags.has('s') && !flags.has('R')) {
    const text = (yield* readLines(inputs)).join('\n');
    const values = tryRead(text);
    return Math.max(
      code,
      values === undefined ? yield* all(frame, text, setting) : yield* one(frame, values, setting),
    );
  }
  for (const { name, pipe } of inputs) {
    if (flags.has('R')) {
      // Each line is a string. With -s, the whole input is one string.
      if (flags.has('s'))
        code = codeAfter(code, yield* one(frame, fromUtf8(yield* readAll(pipe)), setting));
      else
        for (let line = yield* readLine(pipe); line !== undefined; line = yield* readLine(pipe))
          code = codeAfter(code, yield* one(frame, line.text, setting));
      continue;
    }
    // Filter stdin incrementally, because a watch through the gateway never ends.
    if (name === '-') {
      let held = '';
      for (let line = yield* readLine(pipe); line !== undefined; line = yield* readLine(pipe)) {
        held += `${line.text}\n`;
        const values = tryRead(held);
        if (values === undefined) continue;
        held = '';
        for (const value of values) code = codeAfter(code, yield* one(frame, value, setting));
      }
      if (held.trim() !== '') code = codeAfter(code, yield* all(frame, held, setting));
      continue;
    }
    code = codeAfter(code, yield* all(frame, fromUtf8(yield* readAll(pipe)), setting));
  }
  return code;
}

/**
 * Reads all input values up front, for filters that use `input` or `inputs`.
 * @throws CommandError
 */
function* readInputs<W>(
  frame: ExecContext<W>,
  files: readonly string[],
  isRaw: boolean,
): Task<JqValue[], W> {
  const lines = yield* readLines((yield* openInputs(frame, 'jq', files)).inputs);
  const values = isRaw ? lines : tryRead(lines.join('\n'));
  if (values === undefined)
    throw new CommandError('jq: parse error: the input is no JSON', BAD_INPUT);
  return [...values];
}

function tryRead(text: string): readonly JqValue[] | undefined {
  try {
    return readJsonTexts(text);
  } catch (error) {
    if (error instanceof InvalidJsonError) return undefined;
    throw error;
  }
}

function* all<W>(frame: ExecContext<W>, text: string, setting: JqOptions): Task<number, W> {
  try {
    let code = 0;
    for (const value of readJsonTexts(text))
      code = codeAfter(code, yield* one(frame, value, setting));
    return code;
  } catch (error) {
    if (!(error instanceof InvalidJsonError)) throw error;
    yield* printError(frame, `jq: parse error: ${error.message}\n`);
    return BAD_INPUT;
  }
}

const scope: JqScope = { variables: new Map(), functions: new Map(), inputs: undefined };

/** Each takes one filter, `f`. */
const TEXTS = {
  INDEX: 'map({key: (f | tostring), value: .}) | from_entries',
  isempty: '[first(f)] == []',
  recurse: '., (f | recurse(f))',
};

const FILTERS: JqScope['functions'] = new Map(
  Object.entries(TEXTS).map(([name, text]) => {
    const body = parseJq(text);
    if (typeof body === 'string') throw new TypeError(`${name}: ${body}`);
    return [`${name}/1`, { parameters: ['f'], body, scope }] as const;
  }),
);

/** @param now Unix time in seconds. */
const preludeFunctions = (now: number): JqScope['functions'] =>
  new Map([
    ...FILTERS,
    ['now/0', { parameters: [], body: { type: 'literal', value: now }, scope }],
  ]);

function* one<W>(frame: ExecContext<W>, input: JqValue, setting: JqOptions): Task<number, W> {
  const { host } = frame.state.shared;
  try {
    for (const value of evaluateJq(setting.filter, input, {
      variables: setting.variables,
      functions: preludeFunctions(host.epochMillis() / 1000 + host.now() / MICROS_PER_SECOND),
      inputs: setting.inputs,
    })) {
      const plain =
        setting.raw && typeof value === 'string'
          ? value
          : formatJqJson(value, setting.indent, setting.sorted);
      const text = setting.ascii
        ? plain.replace(
            /[\u0080-\uffff]/g,
            (ch) => `\\u${ch.charCodeAt(0).toString(16).padStart(4, '0')}`,
          )
        : plain;
      yield* print(frame, setting.joined ? text : `${text}\n`);
      if (setting.last !== undefined) setting.last.isTrue = isTrue(value);
    }
    return 0;
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
    yield* printError(frame, `jq: error: ${error.message}\n`);
    return PROBLEM;
  }
}
