/**
 * I/O for awk: the main input, files and commands. Commands run to completion rather than
 * concurrently.
 */

import type { AwkMemory } from '#terminal/shell/awk/memory.ts';
import type { AwkTarget } from '#terminal/shell/awk/parse.ts';
import { awkError } from '#terminal/shell/awk/tokens.ts';
import { numberOf, split, textOf } from '#terminal/shell/awk/values.ts';
import { print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { chargeIteration } from '#terminal/shell/loop.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { openSink } from '#terminal/shell/redirect.ts';
import { readAll, readLine, type Sink, type Streams } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { openInputs } from '#terminal/shell/tools/inputs.ts';
import { encodeLossless, decodeLossless } from '#base/bytes.ts';

/** Record reader. Streams lines, but reads the entire input first for any other separator. */
class Records {
  readonly #pipe: Pipe;
  /** Buffered records, in reverse order. */
  #ahead: string[] = [];

  constructor(pipe: Pipe) {
    this.#pipe = pipe;
  }

  *next<W>(separator: string): Task<string | undefined, W> {
    if (separator !== '\n' && this.#ahead.length === 0) {
      const text = decodeLossless(yield* readAll(this.#pipe));
      const records =
        separator === '' ? text.replace(/^\n+/, '').split(/\n{2,}|\n$/) : split(text, separator);
      this.#ahead = (records.at(-1) === '' ? records.slice(0, -1) : records).toReversed();
    }
    return this.#ahead.pop() ?? (yield* readLine(this.#pipe))?.text;
  }
}

/** Open streams for one run of a program. */
export class AwkStreams<W> {
  readonly #frame: ExecContext<W>;
  readonly #memory: AwkMemory;
  /** Remaining file and assignment operands. */
  readonly #operands: string[];
  #input: Records | undefined;
  readonly #read = new Map<string, { readonly records: Records; readonly code: number }>();
  readonly #files = new Map<string, Sink>();
  /** Buffered input for each command, delivered when the command is closed. */
  readonly #commands = new Map<string, string>();
  /**
   * Consecutive writes to one sink are merged, because each file write changes the simulator's
   * state.
   */
  #held: { readonly sink: Sink; text: string } | undefined;
  lacksInput = false;

  constructor(frame: ExecContext<W>, memory: AwkMemory, operands: readonly string[]) {
    this.#frame = frame;
    this.#memory = memory;
    this.#operands = operands.every((word) => /^\w+=/.test(word))
      ? [...operands, '-']
      : [...operands];
  }

  *nextRecord(): Task<string | undefined, W> {
    const memory = this.#memory;
    yield* this.flush();
    for (;;) {
      const text =
        this.#input === undefined
          ? undefined
          : yield* this.#input.next<W>(textOf(memory.plain('RS')));
      if (text !== undefined) {
        for (const name of ['NR', 'FNR'])
          memory.globals.set(name, numberOf(memory.plain(name)) + 1);
        return text;
      }
      const operand = this.#operands.shift();
      if (operand === undefined) return undefined;
      if (memory.define(operand)) continue;
      const [input] = (yield* openInputs(this.#frame, 'awk', [operand])).inputs;
      if (input === undefined) this.lacksInput = true;
      else this.#input = new Records(input.pipe);
      memory.globals.set('FILENAME', operand === '-' ? '' : operand).set('FNR', 0);
    }
  }

  /** Returns the next record of a file or command, or -1 if the file does not exist. */
  *read(kind: '<' | '|', name: string): Task<string | undefined | -1, W> {
    yield* this.flush();
    const opened = this.#read.get(name) ?? (yield* this.#open(kind, name));
    if (opened === undefined) return -1;
    this.#read.set(name, opened);
    return yield* opened.records.next<W>(textOf(this.#memory.plain('RS')));
  }

  *#open(
    kind: '<' | '|',
    name: string,
  ): Task<{ readonly records: Records; readonly code: number } | undefined, W> {
    if (kind === '<') {
      const [input] = (yield* openInputs(this.#with({ stderr: { type: 'nothing' } }), 'awk', [
        name,
      ])).inputs;
      return input === undefined ? undefined : { records: new Records(input.pipe), code: 0 };
    }
    const pipe = new Pipe();
    const code = yield* this.system(name, {
      stdout: { type: 'direct', terminal: false, write: (data) => pipe.write(data) },
    });
    if (pipe.overflowed) throw awkError(`${name} printed too much`);
    pipe.end();
    return { records: new Records(pipe), code };
  }

  #with(streams: Partial<Streams>): ExecContext<W> {
    return { ...this.#frame, streams: { ...this.#frame.streams, ...streams } };
  }

  *system(command: string, streams: Partial<Streams> = {}): Task<number, W> {
    yield* this.flush();
    yield* chargeIteration(this.#frame);
    return yield* this.#frame.command(['sh', '-c', command], this.#with(streams));
  }

  *write(kind: AwkTarget['kind'], name: string, text: string): Task<void, W> {
    if (kind === '|') {
      this.#commands.set(name, (this.#commands.get(name) ?? '') + text);
      return;
    }
    const sink = this.#files.get(name) ?? (yield* openSink(name, kind === '>>', this.#frame));
    this.#files.set(name, sink);
    if (this.#held?.sink !== sink) yield* this.flush();
    (this.#held ??= { sink, text: '' }).text += text;
  }

  *flush(): Task<void, W> {
    const held = this.#held;
    this.#held = undefined;
    if (held !== undefined) yield* print(this.#with({ stdout: held.sink }), held.text);
  }

  /**
   * Closes a stream and returns the command's exit code. A closed file is reopened on its next use.
   */
  *close(name: string): Task<number, W> {
    yield* this.flush();
    const [text, code] = [this.#commands.get(name), this.#read.get(name)?.code];
    for (const open of [this.#commands, this.#files, this.#read]) open.delete(name);
    return text === undefined
      ? (code ?? 0)
      : yield* this.system(name, { stdin: Pipe.of(encodeLossless(text)), typed: false });
  }

  *closeAll(): Task<void, W> {
    yield* this.flush();
    for (const command of this.#commands.keys()) yield* this.close(command);
  }
}
