/** The part of the harness that runs inside QuickJS, and the host's access to it. */

import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import { misplacedField } from '#runtime/build-raft/answer/check-state.ts';
import { ProblemError } from '#runtime/build-raft/answer/problem.ts';
import type { Repair } from '#runtime/build-raft/quickjs/data-reader.ts';
import {
  GuestError,
  type HostFunction,
  type Machine,
  type Value,
} from '#runtime/build-raft/quickjs/machine.ts';
import type { StackFrame } from '#protocol/build-raft/trace.ts';
import { shorten } from '#base/text/shorten.ts';

export const SOLUTION_FILE = 'solution.js';

/** The export that the loader adds to a solution, which returns its top-level variables. */
export const VARIABLES_EXPORT = '__topLevelVariables';

/** The global function that an instrumented solution calls. It exists only in a tracing sandbox. */
export const PROBE = '__traceProbe';

/** Only forwards calls, because the host does any real work faster. */
const SOURCE = `'use strict';
(() => {
  const { parse, stringify } = JSON;
  const host = {};
  let handlers, current, initialVariables;

  function show(value) {
    if (typeof value === 'string') return value;
    let budget = 10000;
    const expand = (_, part) => {
      if (budget-- === 0 || ArrayBuffer.isView(part)) throw new RangeError('too big to show');
      return part instanceof Map || part instanceof Set ? [...part] : part;
    };
    try {
      const isData = typeof value === 'object' && !(value instanceof Error);
      return isData ? stringify(value, expand) : String(value);
    } catch {
      return '[object]';
    }
  }

  const send = (to, message) => host.send(to, message);
  const setTimer = (name, ms) => host.setTimer(name, ms);
  const cancelTimer = (name) => host.cancelTimer(name);
  const random = () => host.random();
  const read = (key) => parse(host.read(key));
  const debug = (...parts) => host.debug(parts.map(show).join(' ').slice(0, 4096));
  function apply(index) {
    const { log, snapshot } = current.persistent;
    const offset = snapshot?.index ?? 0;
    return parse(host.apply(index, log.length, log[index - offset], offset));
  }
  const dump = () => parse(host.dump());
  const restore = (snapshot) => host.restore(snapshot);
  const persist = () => host.persist();
  const persistLater = (tag) => host.persistLater(tag, typeof handlers.onPersisted);
  function reply(request, answer) {
    const isObject = typeof answer === 'object' && answer !== null;
    const fields = isObject
      ? { ok: answer.ok, value: answer.value, leaderId: answer.leaderId }
      : answer;
    host.reply(request?.clientId, request?.seq, fields);
  }

  for (const name of ['Date', 'performance', 'WeakRef', 'FinalizationRegistry'])
    delete globalThis[name];
  Math.random = () => {
    throw new TypeError('Math.random is not available. Use ctx.random() instead.');
  };
  globalThis.console = { log: debug, info: debug, warn: debug, error: debug, debug };

  const variables = () =>
    handlers.${VARIABLES_EXPORT}().map(([name, value]) => [name, show(value)]);

  return {
    parse,
    connect(name, implementation) {
      host[name] = implementation;
      if (name === 'probe') globalThis.${PROBE} = (index) => implementation(index, current);
    },
    adopt(exports) {
      handlers = exports;
      initialVariables = variables();
    },
    kindOf(name) {
      const handler = handlers[name];
      if (typeof handler !== 'function') return typeof handler;
      return handler[Symbol.toStringTag] ?? 'function';
    },
    manualDisk: () => handlers.manualDisk === true,
    dispatch(state, input) {
      const call = parse(input);
      const ctx = {
        id: call[0], peers: call[1], send, setTimer, cancelTimer, random, apply, read, reply, debug,
        maxLog: call[2], dump, restore, persist, persistLater,
      };
      const type = call[3];
      current = state;
      if (type === 'message') handlers.onMessage(state, ctx, call[4], call[5]);
      else if (type === 'timer') handlers.onTimer(state, ctx, call[4]);
      else if (type === 'start') handlers.onStart(state, ctx);
      else if (type === 'persisted') handlers.onPersisted(state, ctx, call[4]);
      else handlers.onClientRequest?.(state, ctx, call[4]);
      current = undefined;
    },
    repair(parent, input) {
      const change = parse(input);
      parent[change[0]] = change[1];
    },
    changedVariables: () =>
      variables()
        .filter(([, text], at) => text !== initialVariables[at][1])
        .map(([name]) => name)
        .join(),
    stack: () => new Error().stack,
    textOf: (error) => show(error).slice(0, 4096),
    stackOf: (error) => (error instanceof Error ? String(error.stack) : ''),
  };
})()`;

const USE_TIMER = "Use ctx.setTimer('name', ms) and handle it in onTimer.";
const NO_CLOCK = 'There is no clock to read. Use ctx.setTimer to wait.';
const USE_EXPORT = 'A solution is an ES module: write "export function onStart(state, ctx) {…}".';

/** Advice for globals that other JavaScript environments have. */
const REPLACEMENTS = new Map([
  ['Date', NO_CLOCK],
  ['performance', NO_CLOCK],
  ['setTimeout', USE_TIMER],
  ['setInterval', USE_TIMER],
  ['setImmediate', USE_TIMER],
  ['clearTimeout', 'Use ctx.cancelTimer.'],
  ['clearInterval', 'Use ctx.cancelTimer.'],
  ['crypto', 'Use ctx.random().'],
  ['fetch', 'There is no I/O. Use ctx.send to reach other members.'],
  ['structuredClone', 'Use JSON.parse(JSON.stringify(value)). ctx.send copies its message anyway.'],
  ['require', 'A solution is a single file and cannot load other modules.'],
  ['module', USE_EXPORT],
  ['exports', USE_EXPORT],
]);

const METHODS = [
  'send',
  'setTimer',
  'cancelTimer',
  'random',
  'apply',
  'read',
  'reply',
  'debug',
  'dump',
  'restore',
  'persist',
  'persistLater',
];

/** Finds the cause of a TypeError in its line of code, because QuickJS does not name it. */
function lineAdvice(error: string, line: string): string | undefined {
  if (error === 'TypeError: not a function') {
    const called = [...line.matchAll(/(?<=\bctx\.)\w+(?=\s*\()/g)].map(([name]) => name);
    const name = called.find((each) => !METHODS.includes(each));
    return name && `ctx has no method ${name}. Its methods are: ${METHODS.join(', ')}.`;
  }
  if (!/^TypeError: .* of undefined$/.test(error)) return undefined;
  const paths = line.match(/(?<![\w.])state\.(?:persistent\.|volatile\.)?\w+/g) ?? [];
  return paths.map(misplacedField).find((advice) => advice !== undefined);
}

function withAdvice(text: string, line: string): string {
  if (text === 'InternalError: stack overflow') return LIMIT_DETAILS.stack;
  const name = /^ReferenceError: '?(\w+)'? is not defined$/.exec(text)?.[1];
  const advice = name === undefined ? lineAdvice(text, line) : REPLACEMENTS.get(name);
  return advice === undefined ? shorten(text, 1000) : `${text}. ${advice}`;
}

/** Returns the innermost position of a stack trace that is in the student's code. */
function positionIn(stack: string): { line?: number; column?: number } {
  const found = /solution\.js:(\d+):(\d+)/.exec(stack);
  return found === null ? {} : { line: Number(found[1]), column: Number(found[2]) };
}

const MAX_FRAMES = 12;

function framesIn(stack: string): StackFrame[] {
  return [...stack.matchAll(/at (.{1,200}) \(solution\.js:(\d+)/g)]
    .slice(0, MAX_FRAMES)
    .map(([, name = '', line]) => ({
      name: name === '<anonymous>' ? '' : name,
      line: Number(line),
    }));
}

type Entry =
  | 'parse'
  | 'connect'
  | 'adopt'
  | 'kindOf'
  | 'manualDisk'
  | 'dispatch'
  | 'repair'
  | 'changedVariables'
  | 'stack'
  | 'textOf'
  | 'stackOf';

export class Guest {
  readonly machine: Machine;
  private readonly source: string;
  readonly #entries: Readonly<Record<Entry, Value>>;

  constructor(machine: Machine, source: string) {
    this.machine = machine;
    this.source = source;
    const entries = machine.evaluate(SOURCE);
    const entry = (name: Entry) => machine.property(entries, name);
    this.#entries = {
      parse: entry('parse'),
      connect: entry('connect'),
      adopt: entry('adopt'),
      kindOf: entry('kindOf'),
      manualDisk: entry('manualDisk'),
      dispatch: entry('dispatch'),
      repair: entry('repair'),
      changedVariables: entry('changedVariables'),
      stack: entry('stack'),
      textOf: entry('textOf'),
      stackOf: entry('stackOf'),
    };
  }

  /** Provides the functions behind `ctx`. */
  connect(functions: Readonly<Record<string, HostFunction>>): void {
    const { machine } = this;
    for (const [name, run] of Object.entries(functions))
      machine.call(this.#entries.connect, machine.newString(name), machine.newFunction(run));
  }

  adopt(exports: Value): void {
    this.machine.call(this.#entries.adopt, exports);
  }

  /** Returns an export's `typeof`, or a name such as "AsyncFunction". */
  kindOf(name: string): string {
    return this.#text('kindOf', this.machine.newString(name));
  }

  hasManualDisk(): boolean {
    return this.machine.run(10, () => this.#text('manualDisk')) === 'true';
  }

  /** Copies plain data into QuickJS. The caller frees the result. */
  copyIn(data: unknown): Value {
    const { machine } = this;
    const json = machine.newString(JSON.stringify(data));
    const value = machine.call(this.#entries.parse, json);
    machine.free(json);
    return value;
  }

  /** @param input the member's ID, its peers, `maxLog`, and the event's type and fields */
  dispatch(state: Value, input: readonly unknown[]): void {
    this.#callWithData('dispatch', state, input);
  }

  repair({ parent, key, copy }: Repair): void {
    this.#callWithData('repair', parent, [key, copy]);
  }

  #callWithData(entry: Entry, value: Value, data: unknown): void {
    const { machine } = this;
    const json = machine.newString(JSON.stringify(data));
    machine.free(machine.call(this.#entries[entry], value, json));
    machine.free(json);
  }

  changedVariables(): string[] {
    const names = this.#text('changedVariables');
    return names === '' ? [] : names.split(',');
  }

  /** Returns the line of the student's code that is calling the host. */
  currentLine(): number | undefined {
    return positionIn(this.#text('stack')).line;
  }

  currentFrames(): StackFrame[] {
    return framesIn(this.#text('stack'));
  }

  /** Explains an error that came out of `Machine.run`. */
  explain(error: unknown): ProblemError {
    const { isFull, isInterrupted } = this.machine;
    const thrown = error instanceof GuestError ? this.#inspect(error.thrown) : undefined;
    const position = positionIn(thrown?.stack ?? '');
    let problem: ProblemError;
    if (isFull) {
      problem = new ProblemError('out-of-memory', LIMIT_DETAILS.memory);
    } else if (isInterrupted) {
      problem = new ProblemError('too-slow', LIMIT_DETAILS.time);
    } else if (error instanceof ProblemError) {
      return error;
    } else if (error instanceof GuestError) {
      const line = this.source.split('\n')[(position.line ?? 0) - 1] ?? '';
      problem = new ProblemError('exception', withAdvice(thrown?.text ?? 'Unknown error', line));
    } else if (error instanceof Error && /call stack|recursion/i.test(error.message)) {
      // Some recursion inside QuickJS, such as in its parser, exhausts the host's stack first.
      problem = new ProblemError('exception', LIMIT_DETAILS.stack);
    } else {
      throw error;
    }
    if (position.line !== undefined) problem.frames = framesIn(thrown?.stack ?? '');
    return Object.assign(problem, position);
  }

  #inspect(thrown: Value): { readonly text: string; readonly stack: string } | undefined {
    try {
      return this.machine.run(10, () => ({
        stack: this.#text('stackOf', thrown),
        text: this.#text('textOf', thrown),
      }));
    } catch {
      // Memory may be full, and the value's own methods may throw or never return.
      return undefined;
    }
  }

  #text(entry: Entry, ...args: Value[]): string {
    const { machine } = this;
    const value = machine.call(this.#entries[entry], ...args);
    const text = String(machine.reader.read(value, entry, 'invalid-argument'));
    machine.free(value);
    return text;
  }
}
