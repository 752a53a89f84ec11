/** Implements POSIX sed, except for `r`, `w` and `l`. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { type ExecContext, print } from '#terminal/shell/exec-context.ts';
import type { Match } from '#terminal/shell/regex/regex.ts';
import type { Task } from '#terminal/shell/task.ts';
import { readAll, readSome } from '#terminal/shell/streams.ts';
import { linesOf, openInputs, readLines, type Input } from '#terminal/shell/tools/inputs.ts';
import {
  parseSed,
  type Address,
  type SedCommand,
  type ReplacementPart,
} from '#terminal/shell/tools/text/sed-parse.ts';
import {
  encodeLossless,
  decodeLossless,
  concatBytes,
  EMPTY_BYTES,
  type Bytes,
} from '#base/bytes.ts';
import { overwriteFile } from '#terminal/shell/tools/whole-file.ts';

export function* sed<W>(
  frame: ExecContext<W>,
  args: readonly string[],
  _name: string,
): Task<number, W> {
  const { flags, all, rest } = readOptions(
    'sed',
    args,
    'nErsuzi::e:f:',
    'quiet=n silent=n unbuffered=u regexp-extended=E in-place=i expression=e file=f null-data=z',
  );
  const lists = flags.has('f')
    ? yield* openInputs(frame, 'sed', all('f'))
    : { inputs: [], missing: 0 };
  if (lists.missing > 0) return 1;
  const script = [...all('e'), ...(yield* readLines(lists.inputs))];
  const [first, ...others] = rest;
  const text = script.length > 0 ? script.join('\n') : first;
  if (text === undefined) throw new CommandError('sed: usage: sed [OPTION]... SCRIPT [FILE]...');
  const files = script.length > 0 ? rest : others;
  const commands = parseSed(text, flags.has('E') || flags.has('r'));
  const { inputs, missing } = yield* openInputs(frame, 'sed', files);
  const newEditor = (): Editor =>
    new Editor(commands, flags.has('n'), flags.has('z') ? '\0' : '\n');
  if (!flags.has('i')) {
    for (const some of flags.has('s') ? inputs.map((input) => [input]) : [inputs])
      yield* edit(some, newEditor(), (piece) => print(frame, piece));
    return missing > 0 ? 2 : 0;
  }
  const backup = flags.get('i') ?? '';
  for (const { name, pipe } of inputs) {
    const data: Bytes = yield* readAll(pipe);
    const editor = newEditor();
    editor.give(decodeLossless(data), true);
    editor.run().next();
    if (backup !== '') yield* overwriteFile(frame, 'sed', name + backup, data);
    yield* overwriteFile(frame, 'sed', name, encodeLossless(editor.take()));
  }
  return missing > 0 ? 2 : 0;
}

/** Edits lines as they arrive, since the output of a watch never ends. */
function* edit<W>(
  inputs: readonly Input[],
  editor: Editor,
  say: (text: string) => Task<void, W>,
): Task<void, W> {
  const steps = editor.run();
  const pipes = inputs.map(({ pipe }) => pipe);
  let begun: Bytes[] = [];
  for (let isDone = false; !isDone;) {
    const data: Bytes = pipes[0] === undefined ? EMPTY_BYTES : yield* readSome(pipes[0]);
    const end = data.lastIndexOf(editor.lineEnd.charCodeAt(0)) + 1;
    if (data.length === 0) pipes.shift();
    else if (end === 0) {
      begun.push(data);
      continue;
    }
    editor.give(decodeLossless(concatBytes([...begun, data.subarray(0, end)])), pipes.length === 0);
    begun = [data.subarray(end)];
    isDone = steps.next().done === true;
    const text = editor.take();
    if (text !== '') yield* say(text);
  }
}

/** Limit on jumps per line, since an infinite loop would block everything else. */
const JUMPS_MAX = 100_000;

/** Runs a sed script over input lines. */
class Editor {
  readonly lineEnd: string;
  /** Unread input lines, in reverse order. */
  #lines: string[] = [];
  #isEnded = false;
  #lacksNewline = false;
  readonly #commands: readonly SedCommand[];
  readonly #quiet: boolean;
  readonly #out: string[] = [];
  /** Active ranges and the line on which each started. */
  readonly #within = new Map<SedCommand, number>();
  /** Number of output lines that did not come from the current input line. */
  #printedBefore = 0;
  #next = 0;
  #space = '';
  #held = '';
  /** Text queued by `a` to print after the line. */
  #after: string[] = [];

  constructor(commands: readonly SedCommand[], quiet: boolean, lineEnd: string) {
    this.lineEnd = lineEnd;
    this.#commands = commands;
    this.#quiet = quiet;
  }

  give(text: string, isLast: boolean): void {
    this.#lines = [...linesOf(text, this.lineEnd).toReversed(), ...this.#lines];
    this.#isEnded = isLast;
    this.#lacksNewline = isLast && text !== '' && !text.endsWith(this.lineEnd);
  }

  /** Returns the output since the last call. A missing final newline is preserved. */
  take(): string {
    const count = this.#out.length;
    const text = this.#out
      .splice(0)
      .map((line) => line + this.lineEnd)
      .join('');
    const isOfLast = this.#lacksNewline && this.#lines.length === 0 && count > this.#printedBefore;
    this.#printedBefore = 0;
    return isOfLast ? text.slice(0, -1) : text;
  }

  *#hasLine(): Generator<void, boolean> {
    while (this.#lines.length === 0 && !this.#isEnded) yield;
    return this.#lines.length > 0;
  }

  #line(): string {
    this.#next++;
    this.#printedBefore = this.#out.length;
    return assertDefined(this.#lines.pop(), 'input line');
  }

  /** Runs the script, yielding when it needs more input. */
  *run(): Generator<void, void> {
    let keepsSpace = false;
    for (let goesOn = true; goesOn && (keepsSpace || (yield* this.#hasLine()));) {
      if (!keepsSpace) this.#space = this.#line();
      const end = yield* this.#cycle();
      if (end !== 'deleted' && end !== 'again' && !this.#quiet) this.#out.push(this.#space);
      this.#flush();
      keepsSpace = end === 'again';
      goesOn = end !== 'quit';
    }
  }

  #flush(): void {
    if (this.#after.length > 0) this.#printedBefore = this.#out.push(...this.#after);
    this.#after = [];
  }

  /** Returns the index of a label, or the end of the script for an empty label. */
  #placeOf(label: string): number {
    const at =
      label === ''
        ? this.#commands.length
        : this.#commands.findIndex((c) => c.type === ':' && c.label === label);
    if (at < 0) throw new CommandError(`sed: can't find label for jump to \`${label}'`);
    return at;
  }

  #endOfBlock(from: number): number {
    let depth = 0;
    for (let at = from; at < this.#commands.length; at++) {
      const type = this.#commands[at]?.type;
      if (type === '{') depth++;
      else if (type === '}' && --depth === 0) return at;
    }
    throw new CommandError("sed: unmatched `{'");
  }

  /** Runs one cycle on the pattern space. */
  *#cycle(): Generator<void, 'deleted' | 'quit' | 'again' | undefined> {
    let hasChanged = false;
    let jumps = 0;
    for (let at = 0; at < this.#commands.length; at++) {
      const command = this.#commands[at];
      if (command === undefined) break;
      const isLast =
        (command.from?.type === 'last' || command.to?.type === 'last') && !(yield* this.#hasLine());
      const applied = applies(command, this.#next, isLast, this.#space, this.#within);
      if (!applied) {
        if (command.type === '{') at = this.#endOfBlock(at);
        continue;
      }
      switch (command.type) {
        case 's': {
          const before = this.#space;
          const { text, count } = substitute(before, command);
          this.#space = text;
          hasChanged ||= count > 0;
          if (command.print && count > 0) this.#out.push(text);
          break;
        }
        case 'b':
        case 't':
        case 'T': {
          const jump = command.type === 'b' || hasChanged === (command.type === 't');
          if (command.type !== 'b') hasChanged = false;
          if (jump) at = this.#placeOf(command.label);
          if (++jumps > JUMPS_MAX)
            throw new CommandError(`sed: more than ${JUMPS_MAX} jumps in one line`);
          break;
        }
        case 'n':
        case 'N': {
          if (!(yield* this.#hasLine())) return 'quit';
          const line = this.#line();
          if (command.type === 'n' && !this.#quiet) this.#out.push(this.#space);
          this.#flush();
          this.#space = command.type === 'n' ? line : `${this.#space}\n${line}`;
          break;
        }
        case 'D': {
          const cut = this.#space.indexOf('\n');
          if (cut < 0) return 'deleted';
          this.#space = this.#space.slice(cut + 1);
          return 'again';
        }
        case 'c':
          if (!this.#within.has(command)) this.#out.push(command.text);
          return 'deleted';
        case 'd':
          return 'deleted';
        case 'q':
          return 'quit';
        default:
          this.#simple(command);
      }
    }
    return undefined;
  }

  #simple(command: SedCommand): void {
    const space = this.#space;
    if (command.type === 'y')
      this.#space = Array.from(space, (ch) => command.map.get(ch) ?? ch).join('');
    else if (command.type === 'p') this.#out.push(space);
    else if (command.type === 'P') this.#out.push(elementAt(space.split('\n'), 0));
    else if (command.type === '=') this.#out.push(String(this.#next));
    else if (command.type === 'i') this.#out.push(command.text);
    else if (command.type === 'a') this.#after.push(command.text);
    else if (command.type === 'h') this.#held = space;
    else if (command.type === 'H') this.#held += `\n${space}`;
    else if (command.type === 'g') this.#space = this.#held;
    else if (command.type === 'G') this.#space += `\n${this.#held}`;
    else if (command.type === 'x') [this.#space, this.#held] = [this.#held, space];
  }
}

const inCase = (text: string, letter: string): string =>
  /u/i.test(letter) ? text.toUpperCase() : /l/i.test(letter) ? text.toLowerCase() : text;

/**
 * Builds the replacement text. `\U` and `\L` last until the next uppercase escape, while `\u` and
 * `\l` affect one character.
 */
function replacementOf(pieces: readonly ReplacementPart[], groups: readonly string[]): string {
  let [out, lasting, once] = ['', '', ''];
  for (const piece of pieces) {
    if (typeof piece !== 'object') {
      const text = inCase(typeof piece === 'string' ? piece : (groups[piece] ?? ''), lasting);
      out += inCase(text.slice(0, 1), once) + text.slice(1);
      once = '';
    } else if (/[ul]/.test(piece.letter)) once = piece.letter;
    else lasting = piece.letter;
  }
  return out;
}

function substitute(
  text: string,
  command: Extract<SedCommand, { readonly type: 's' }>,
): { readonly text: string; readonly count: number } {
  let seen = 0;
  let count = 0;
  const by = (match: Match): string => {
    if (++seen < command.nth) return match.text;
    count++;
    return replacementOf(
      command.replacement,
      match.groups.map((group) => group?.text ?? ''),
    );
  };
  const changed = command.expression.replace(text, by, command.global ? Infinity : command.nth);
  return { text: changed, count };
}

function matches(address: Address, number: number, last: boolean, text: string): boolean {
  if (address.type === 'line') return number === address.line;
  if (address.type === 'step')
    return number >= address.first && (number - address.first) % address.step === 0;
  if (address.type === 'more') return false;
  if (address.type === 'last') return last;
  return address.expression.test(text);
}

function applies(
  command: SedCommand,
  number: number,
  last: boolean,
  text: string,
  within: Map<SedCommand, number>,
): boolean {
  const { from } = command;
  const to =
    command.to?.type === 'more'
      ? ({ type: 'line', line: (within.get(command) ?? number) + command.to.lines } as const)
      : command.to;
  let hit: boolean;
  if (from === undefined) hit = true;
  else if (to === undefined) hit = matches(from, number, last, text);
  else if (within.has(command) || (number === 1 && from.type === 'line' && from.line === 0)) {
    hit = true;
    if (number === 1) within.set(command, number);
    if (to.type === 'line' ? number >= to.line : matches(to, number, last, text))
      within.delete(command);
  } else {
    hit = matches(from, number, last, text);
    if (hit && !(to.type === 'line' && to.line <= number) && !(to.type === 'last' && last))
      within.set(command, number);
  }
  return hit !== command.negated;
}
