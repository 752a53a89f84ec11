/** The `read` builtin, which splits a line of input into variables. */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { NAME } from '#terminal/shell/commands/declare.ts';
import { readOptions, unsupported, type Options } from '#terminal/shell/commands/options.ts';
import { print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { putArray, setVariable, variable } from '#terminal/shell/state.ts';
import { readLine } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { parseIntervalMicros } from '#terminal/shell/tools/interval.ts';
import { ShellArray } from '#terminal/shell/words/arrays.ts';
import { encodeLossless } from '#base/bytes.ts';

const TIMED_OUT = 142;
const INPUT_POLL_MICROS = 50_000;

function* waitForInput<W>(
  { state }: ExecContext<W>,
  input: Pipe,
  micros: number,
): Task<boolean, W> {
  for (let left = micros; left > 0 && !input.isReadable; left -= INPUT_POLL_MICROS)
    yield* state.shared.host.sleep(Math.min(left, INPUT_POLL_MICROS));
  return input.isReadable;
}

export const read: ShellCommand = function* (frame, args) {
  const options = readOptions('read', args, 'ersa:d:i:n:N:p:t:u:');
  const { stdin } = frame.streams;
  if (!options.flags.has('s') || stdin.isEchoOff) return yield* readFields(frame, options);
  stdin.isEchoOff = true;
  try {
    return yield* readFields(frame, options);
  } finally {
    stdin.isEchoOff = false;
  }
};

function* readFields<W>(frame: ExecContext<W>, { flags, rest }: Options): Task<number, W> {
  const arrayName = flags.get('a');
  const names = arrayName === undefined ? rest : [arrayName, ...rest];
  const prompt = flags.get('p') ?? '';
  if (prompt !== '' && frame.streams.typed) yield* print(frame, prompt);
  const number = Number(flags.get('u') ?? '0');
  const input = number === 0 ? frame.streams.stdin : frame.streams.more?.get(number);
  if (!(input instanceof Pipe))
    throw new CommandError(`read: ${number}: invalid file descriptor: Bad file descriptor`);
  const timeout = flags.get('t');
  if (timeout === '0') return input.isReadable ? 0 : 1;
  if (
    timeout !== undefined &&
    !(yield* waitForInput(frame, input, parseIntervalMicros(timeout) ?? 0))
  )
    return TIMED_OUT;
  const delimiter = flags.get('d');
  if (flags.has('N')) throw unsupported('read', '-N', 'use -n, or head -c');
  let line = yield* readLine(
    input,
    delimiter === undefined ? undefined : (encodeLossless(delimiter)[0] ?? 0),
  );
  const goesOn = (part: string): boolean =>
    !flags.has('r') && delimiter === undefined && part.replaceAll('\\\\', '').endsWith('\\');
  while (line?.complete === true && goesOn(line.text)) {
    const next = yield* readLine(input);
    line = { text: line.text.slice(0, -1) + (next?.text ?? ''), complete: next?.complete === true };
  }
  const whole = line?.text ?? '';
  const taken = flags.has('n')
    ? Array.from(whole)
        .slice(0, Number(flags.get('n')))
        .join('')
    : whole;
  // The terminal delivers whole lines, so typed input beyond the requested characters is dropped.
  const isCut = taken.length < whole.length;
  if (isCut && !frame.streams.typed)
    input.unread(
      encodeLossless(
        whole.slice(taken.length) + (line?.complete === true ? (delimiter ?? '\n') : ''),
      ),
    );
  const wanted = names.length === 0 ? ['REPLY'] : names;
  const separators = names.length === 0 ? '' : (variable(frame.state, 'IFS') ?? ' \t\n');
  const isArray = flags.has('a');
  const pieces = fieldsOf(
    taken.match(flags.has('r') ? /[^]/g : /\\?[^]/g) ?? [],
    separators,
    isArray ? Infinity : wanted.length,
  );
  for (const [i, name] of wanted.entries()) {
    if (!NAME.test(name)) throw new CommandError(`read: ${name}: not a valid identifier`);
    if (isArray) {
      const array = new ShellArray(false);
      array.append(pieces);
      putArray(frame.state, name, array);
      break;
    }
    setVariable(frame.state, name, pieces[i] ?? '');
  }
  return isCut || line?.complete === true ? 0 : 1;
}

/**
 * Splits a line into fields, with the remainder in the last one. A run of `IFS` whitespace is one
 * separator, while other `IFS` characters each count separately.
 * @param line The characters of the line, each including its escaping backslash, if any.
 */
function fieldsOf(line: readonly string[], separators: string, count: number): readonly string[] {
  const separates = (at: number): boolean =>
    at < line.length && separators.includes(line[at] ?? '');
  const isBlank = (at: number): boolean => separates(at) && ' \t\n'.includes(line[at] ?? '');
  const textOf = (from: number, to: number): string =>
    line
      .slice(from, to)
      .map((ch) => ch.slice(-1))
      .join('');
  let [at, end] = [0, line.length];
  while (isBlank(at)) at++;
  while (end > at && isBlank(end - 1)) end--;
  const fields: string[] = [];
  while (at < end) {
    const from = at;
    while (at < end && !separates(at)) at++;
    const field = textOf(from, at);
    while (isBlank(at)) at++;
    if (separates(at)) at++;
    while (isBlank(at)) at++;
    if (fields.length === count - 1 && at < end) return [...fields, textOf(from, end)];
    fields.push(field);
  }
  return fields;
}
