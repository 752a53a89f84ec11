/** awk as POSIX has it; `getline` reads only the input. */

import { CommandProblem } from '#ctl/shell/command-problem.ts';
import { resolvePath } from '#ctl/file-request.ts';
import { AwkMachine, type AwkOutput } from '#ctl/shell/awk/machine.ts';
import { parseAwk } from '#ctl/shell/awk/parse.ts';
import { unescape } from '#ctl/shell/awk/tokens.ts';
import { type Frame, print } from '#ctl/shell/frame.ts';
import { Pipe } from '#ctl/shell/pipe.ts';
import { empty, openFile } from '#ctl/shell/redirect.ts';
import { loginEnvironment } from '#ctl/shell/state.ts';
import { readAll, readLine, writeTo, type OpenFile } from '#ctl/shell/streams.ts';
import type { Task } from '#ctl/shell/task.ts';
import { openInputs, type Input } from '#ctl/shell/tools/inputs.ts';
import { bytesOfText, textOfBytes } from '#kernel/bytes.ts';
import { split } from '#ctl/shell/awk/values.ts';

interface Asked {
  readonly program: string;
  readonly files: readonly string[];
  readonly separator: string;
  readonly variables: ReadonlyMap<string, string>;
}

function* readArguments<W>(frame: Frame<W>, args: readonly string[]): Task<Asked, W> {
  const variables = new Map<string, string>();
  let separator = ' ';
  let program: string | undefined;
  let i = 0;
  for (let arg = args[i]; arg?.startsWith('-') === true && arg !== '-'; arg = args[++i]) {
    const value = (flag: string): string => (arg === flag ? (args[++i] ?? '') : (arg ?? '').slice(2));
    if (arg === '--') {
      i++;
      break;
    }
    if (arg.startsWith('-F')) separator = unescape(value('-F'));
    else if (arg.startsWith('-v')) {
      const [name = '', text = ''] = value('-v').split(/=(.*)/s);
      variables.set(name, unescape(text));
    } else if (arg.startsWith('-f')) {
      const path = value('-f');
      const answer = yield* frame.state.shared.host.file({ type: 'read', path: resolvePath(path, frame.state.cwd) });
      if (answer.type !== 'data') throw new CommandProblem(`awk: can't open file ${path}`, 2);
      program = `${program ?? ''}${textOfBytes(answer.data)}\n`;
    } else throw new CommandProblem(`awk: option ${arg} is not supported here`, 2);
  }
  const rest = args.slice(i);
  if (program === undefined) program = rest.shift();
  if (program === undefined) throw new CommandProblem('awk: usage: awk [-F sep] PROGRAM [FILE]...', 2);
  return { program, files: rest, separator: separator === 't' ? '\t' : separator, variables };
}

/** Where a program's texts go besides standard output. */
class Outlets {
  readonly #files = new Map<string, OpenFile>();
  /** What commands get, once the program has ended. */
  readonly #commands = new Map<string, string>();

  *pass<W>(frame: Frame<W>, outputs: readonly AwkOutput[]): Task<void, W> {
    for (const { kind, name, text } of outputs) {
      if (kind === 'stdout' || name === '/dev/stdout') yield* print(frame, text);
      else if (name === '/dev/stderr') yield* print({ ...frame, streams: { ...frame.streams, stdout: frame.streams.stderr } }, text);
      else if (kind === 'system') yield* frame.script(name, frame, 'sh');
      else if (kind === 'close') yield* this.#end(frame, name);
      else if (kind === '|') this.#commands.set(name, (this.#commands.get(name) ?? '') + text);
      else {
        const file = this.#files.get(name) ?? (yield* openFile(name, kind === '>>', frame));
        this.#files.set(name, file);
        yield* empty(file, frame);
        yield* writeTo({ type: 'file', file }, text, (path, data, append) =>
          frame.state.shared.host.file({ type: 'write', path, data, append }),
        );
      }
    }
  }

  *close<W>(frame: Frame<W>): Task<void, W> {
    for (const command of this.#commands.keys()) yield* this.#end(frame, command);
  }

  /** The command gets what was printed to it; a file is begun anew by the next `>`. */
  *#end<W>(frame: Frame<W>, name: string): Task<void, W> {
    const text = this.#commands.get(name);
    this.#commands.delete(name);
    this.#files.delete(name);
    if (text === undefined) return;
    yield* frame.script(name, { ...frame, streams: { ...frame.streams, stdin: Pipe.of(bytesOfText(text)), typed: false } }, 'sh');
  }
}

const ASSIGNMENT = /^([A-Za-z_]\w*)=(.*)$/s;

/** Lines are worked on as they come, unless the program takes some itself or has other records. */
function* readInput<W>(frame: Frame<W>, machine: AwkMachine, outlets: Outlets, { name, pipe }: Input, takesLines: boolean): Task<void, W> {
  machine.file(name === '-' ? '' : name);
  const separator = machine.recordSeparator;
  if (takesLines || separator !== '\n') {
    const text = textOfBytes(yield* readAll(pipe));
    const records = separator === '' ? text.replace(/^\n+/, '').split(/\n{2,}|\n$/) : split(text, separator);
    machine.ahead = (records.at(-1) === '' ? records.slice(0, -1) : records).toReversed();
  }
  while (!machine.exited) {
    const text = machine.ahead.pop() ?? (yield* readLine(pipe))?.text;
    if (text === undefined) return;
    machine.line(text);
    yield* outlets.pass(frame, machine.take());
  }
}

export function* awk<W>(frame: Frame<W>, args: readonly string[], _name: string): Task<number, W> {
  const { program, files, separator, variables } = yield* readArguments(frame, args);
  const { host } = frame.state.shared;
  const seconds = (): number => Math.floor(host.epochMillis() / 1000 + host.now() / 1e6);
  const machine = new AwkMachine(parseAwk(program), separator, variables, loginEnvironment(frame.state), seconds);
  const outlets = new Outlets();
  machine.begin();
  yield* outlets.pass(frame, machine.take());
  let missing = 0;
  for (const operand of files.every((file) => ASSIGNMENT.test(file)) ? [...files, '-'] : files) {
    if (machine.onlyBegins || machine.exited) break;
    const [, name, value = ''] = ASSIGNMENT.exec(operand) ?? [];
    if (name !== undefined) {
      machine.define(name, unescape(value));
      continue;
    }
    const [input] = (yield* openInputs(frame, 'awk', [operand])).inputs;
    if (input === undefined) missing++;
    else yield* readInput(frame, machine, outlets, input, /\bgetline\b/.test(program));
  }
  machine.end();
  yield* outlets.pass(frame, machine.take());
  yield* outlets.close(frame);
  return missing > 0 ? 2 : machine.code;
}
