/** Loads a student's solution into a sandbox, in Node or in a browser worker. */

import type { LoadError, Program } from '#protocol/build-raft/handler.ts';
import { ProblemError } from '#runtime/build-raft/answer/problem.ts';
import { Guest, SOLUTION_FILE, VARIABLES_EXPORT } from '#runtime/build-raft/guest.ts';
import { Machine } from '#runtime/build-raft/quickjs/machine.ts';
import {
  MAX_INTERRUPTS,
  notExported,
  SandboxedProgram,
  SYNCHRONOUS_ONLY,
} from '#runtime/build-raft/sandboxed-program.ts';
import { blameFullWidth } from '#runtime/build-raft/source/full-width.ts';
import { prepareSource, type PreparedSource } from '#runtime/build-raft/source/prepare-source.ts';

export type LoadResult =
  | {
      readonly type: 'ok';
      readonly program: Program;
      /** Returns the top-level variables that handlers have changed. */
      readonly changedVariables: () => readonly string[];
      /** Releases the sandbox's memory. The program cannot be called afterward. */
      readonly dispose: () => void;
    }
  | { readonly type: 'error'; readonly error: LoadError };

const REQUIRED_HANDLERS = ['onStart', 'onTimer', 'onMessage'];
const OPTIONAL_HANDLERS = ['onClientRequest', 'onPersisted'];

function checkExports(guest: Guest, source: string): LoadError | undefined {
  for (const name of [...REQUIRED_HANDLERS, ...OPTIONAL_HANDLERS]) {
    const kind = guest.kindOf(name);
    if (kind === 'function' || (kind === 'undefined' && OPTIONAL_HANDLERS.includes(name))) continue;
    let detail = `The export ${name} must be a function, but its type is ${kind}.`;
    if (kind === 'undefined') detail = notExported(name);
    else if (kind.endsWith('Function'))
      detail = `${name} must be an ordinary function. ${SYNCHRONOUS_ONLY}`;
    const declaration = new RegExp(`\\b(?:function|const|let|var)[ *]+${name}\\b`);
    const line = source.split('\n').findIndex((text) => declaration.test(text)) + 1;
    return { kind: 'missing-export', detail, line: line === 0 ? undefined : line };
  }
  return undefined;
}

export function evaluate(
  guest: Guest,
  { original, code, names }: PreparedSource,
): LoadError | undefined {
  const { machine } = guest;
  const pairs = names.map((name) => `['${name}', typeof ${name} === 'undefined' ? 0 : ${name}]`);
  const module = `${code}\n;export const ${VARIABLES_EXPORT} = () => [${pairs.join()}];`;
  try {
    return machine.run(MAX_INTERRUPTS, () => {
      const exports = machine.evaluateModule(module, SOLUTION_FILE);
      if (machine.isFull || machine.isInterrupted) throw new RangeError('limit exceeded');
      if (exports === undefined)
        throw new ProblemError('exception', 'A top-level await never finishes.');
      guest.adopt(exports);
      return checkExports(guest, original);
    });
  } catch (error) {
    const { kind, message: detail, line, column } = guest.explain(error);
    if (kind !== 'exception') return { kind: 'limit', detail, line };
    // Erasing types shifts the rest of a line.
    const prefix = (text: string) => text.split('\n')[(line ?? 0) - 1]?.slice(0, column);
    return blameFullWidth(original, {
      kind: detail.startsWith('SyntaxError') ? 'syntax' : 'exception',
      detail,
      line,
      column: prefix(code) === prefix(original) ? column : undefined,
    });
  }
}

/** @param onReady called once QuickJS has loaded, before any work on the solution */
export async function loadProgram(source: string, onReady?: () => void): Promise<LoadResult> {
  const machine = await Machine.create();
  onReady?.();
  const prepared = prepareSource(source);
  if (prepared.type === 'error') return prepared;
  const guest = new Guest(machine, prepared.original);
  const program = new SandboxedProgram(guest);
  const error = evaluate(guest, prepared);
  if (error !== undefined) return { type: 'error', error };
  const manualDisk = guest.hasManualDisk();
  guest.machine.saveSnapshot();
  return disposable(program, manualDisk);
}

/** Holds the only reference to the sandbox, which is garbage collected once that is dropped. */
function disposable(program: SandboxedProgram | undefined, manualDisk: boolean): LoadResult {
  const current = (): SandboxedProgram => {
    if (program === undefined) throw new Error('the program has been disposed');
    return program;
  };
  return {
    type: 'ok',
    program: {
      manualDisk,
      call: (call, isTraced) => current().call(call, isTraced),
      runawayCost: () => current().runawayCost(),
      reload: () => current().reload(),
    },
    changedVariables: () => current().changedVariables(),
    dispose: () => {
      program = undefined;
    },
  };
}
