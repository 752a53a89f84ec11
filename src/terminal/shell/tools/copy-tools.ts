/** Tools that copy or merge input: dd and paste. */

import { ownValue } from '#base/text/own-value.ts';
import { assertDefined } from '#base/assert.ts';
import { resolvePath } from '#terminal/file-request.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { openSink } from '#terminal/shell/redirect.ts';
import { readSome, type Sink } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { openInputs, readLines } from '#terminal/shell/tools/inputs.ts';
import { overwriteFile } from '#terminal/shell/tools/whole-file.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  K: 1024,
  k: 1024,
  kB: 1000,
  M: 1024 ** 2,
  MB: 1e6,
  G: 1024 ** 3,
};
const BYTES_MAX = 16 * 1024 * 1024;

function sizeOf(name: string, text: string): number {
  const [, digits, unit = ''] = /^(\d+)([a-zA-Z]*)$/.exec(text) ?? [];
  const factor = ownValue(UNITS, unit);
  if (digits === undefined || factor === undefined)
    throw new CommandError(`dd: invalid number: '${text}'`);
  if (name === 'bs' && Number(digits) * factor > BYTES_MAX)
    throw new CommandError(`dd: a block has at most ${BYTES_MAX} bytes here`);
  return Number(digits) * factor;
}

/** Formats sizes as ` (4.1 MB, 3.9 MiB)`. Scripts depend on the number of fields in this line. */
function roundSizes(bytes: number): string {
  const inUnit = (base: number, small: string, large: string): readonly string[] => {
    const [value, unit] = bytes < base ** 2 ? [bytes / base, small] : [bytes / base ** 2, large];
    return value < 1 ? [] : [`${value.toFixed(value < 10 ? 1 : 0)} ${unit}`];
  };
  return bytes < 1000
    ? ''
    : ` (${[...inUnit(1000, 'kB', 'MB'), ...inUnit(1024, 'KiB', 'MiB')].join(', ')})`;
}

/** @param keeps Whether to preserve the data after the written range. */
function* writeAt<W>(
  frame: ExecContext<W>,
  name: string,
  at: number,
  data: Bytes,
  keeps: boolean,
): Task<void, W> {
  if (at > BYTES_MAX) throw new CommandError(`dd: ${name}: No space left on device`);
  const answer = yield* frame.state.shared.host.file({
    type: 'read',
    path: resolvePath(name, frame.state.cwd),
  });
  const old =
    answer.type === 'data' ? answer.data.subarray(0, keeps ? undefined : at) : EMPTY_BYTES;
  const whole = new Uint8Array(Math.max(old.length, at + data.length));
  whole.set(old);
  whole.set(data, at);
  yield* overwriteFile(frame, 'dd', name, whole);
}

const dd: ShellCommand = function* (frame, args) {
  const given = new Map(
    args.map((arg) => arg.split(/=(.*)/s)).map(([name = '', value = '']) => [name, value]),
  );
  const strange = Array.from(given.keys()).find(
    (name) => !/^(if|of|bs|ibs|obs|count|skip|seek|conv|status|iflag|oflag)$/.test(name),
  );
  if (strange !== undefined) throw new CommandError(`dd: unrecognized operand '${strange}'`);
  const ways = ['conv', 'iflag', 'oflag'].flatMap(
    (name) =>
      given
        .get(name)
        ?.split(',')
        .map((way) => `${name}=${way}`) ?? [],
  );
  const lacking = ways.find(
    (way) =>
      !/=(?:notrunc|fsync|fdatasync|noerror|direct|dsync|fullblock|nocache)$|flag=sync/.test(way),
  );
  if (lacking !== undefined) throw unsupported('dd', lacking, 'use tr, head -c or >>');
  const size = (name: string, fallback: number): number =>
    given.has(name) ? sizeOf(name, assertDefined(given.get(name), name)) : fallback;
  const block = size('bs', size('ibs', 512));
  const source = given.get('if');
  const { inputs, missing } = yield* openInputs(frame, 'dd', source === undefined ? [] : [source]);
  const [input] = inputs;
  if (missing > 0 || input === undefined) return 1;
  const target = given.get('of');
  let sink: Sink = frame.streams.stdout;
  const keeps = ways.includes('conv=notrunc');
  const patch =
    target !== undefined && !target.startsWith('/dev/') && (keeps || given.has('seek'))
      ? new Pipe()
      : undefined;
  if (patch !== undefined)
    sink = { type: 'direct', terminal: false, write: (data) => patch.write(data) };
  else if (target !== undefined) sink = yield* openSink(target, false, frame);
  const out = { ...frame, streams: { ...frame.streams, stdout: sink } };
  const skipped = size('skip', 0) * block;
  const wanted = given.has('count') ? size('count', 0) * block : Infinity;
  let seen = 0;
  while (seen < skipped + wanted) {
    const data: Bytes = yield* readSome(input.pipe);
    if (data.length === 0) break;
    const rest = skipped + wanted - seen;
    if (data.length > rest) input.pipe.unread(data.subarray(rest));
    yield* print(out, data.subarray(Math.max(0, skipped - seen), rest));
    seen += Math.min(data.length, rest);
  }
  if (patch !== undefined)
    yield* writeAt(frame, target ?? '', size('seek', 0) * size('obs', block), patch.take(), keeps);
  const bytes = Math.max(0, seen - skipped);
  const records = `${Math.floor(bytes / block)}+${bytes % block > 0 ? 1 : 0}`;
  const copied =
    given.get('status') === 'noxfer'
      ? ''
      : `${bytes} bytes${roundSizes(bytes)} copied, 0.001 s, ${(bytes / 1000).toFixed(1)} MB/s\n`;
  if (given.get('status') !== 'none')
    yield* printError(frame, `${records} records in\n${records} records out\n${copied}`);
  return 0;
};

/**
 * Implements `paste`, which joins lines side by side, or each file into one line with `-s`.
 * Multiple `-` operands read stdin in turn.
 */
const paste: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('paste', args, 'sd:', 'serial=s delimiters=d');
  const marks = Array.from(
    (flags.get('d') ?? '\t')
      .replaceAll('\\n', '\n')
      .replaceAll('\\t', '\t')
      .replaceAll('\\0', '\0'),
  );
  const mark = (i: number): string => (marks[i % marks.length] ?? '').replace('\0', '');
  const joined = (pieces: readonly string[]): string =>
    `${pieces.map((piece, i) => (i === 0 ? piece : mark(i - 1) + piece)).join('')}\n`;
  const { inputs, missing } = yield* openInputs(frame, 'paste', rest);
  const columns: (readonly string[])[] = [];
  const typed = inputs.filter(({ name }) => name === '-');
  const lines = typed.length === 0 ? [] : yield* readLines(typed.slice(0, 1));
  for (const input of inputs)
    columns.push(
      input.name === '-'
        ? lines.filter((_, i) => i % typed.length === typed.indexOf(input))
        : yield* readLines([input]),
    );
  if (flags.has('s')) for (const column of columns) yield* print(frame, joined(column));
  else
    for (let row = 0; row < Math.max(0, ...columns.map((c) => c.length)); row++)
      yield* print(frame, joined(columns.map((column) => column[row] ?? '')));
  return missing > 0 ? 1 : 0;
};

export const COPY_TOOLS: Readonly<Record<string, ShellCommand>> = { dd, paste };
