/** Size-related tools: numfmt, truncate and split. */

import { elementAt } from '#base/assert.ts';
import { resolvePath } from '#terminal/file-request.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { print } from '#terminal/shell/exec-context.ts';
import { readAll } from '#terminal/shell/streams.ts';
import { openInputs, readLines } from '#terminal/shell/tools/inputs.ts';
import { overwriteFile } from '#terminal/shell/tools/whole-file.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';

const UNITS: Readonly<Record<string, number>> = {
  k: 1024,
  K: 1024,
  M: 1024 ** 2,
  G: 1024 ** 3,
  b: 512,
};

/**
 * Parses a size such as `10`, `-1` or `4K`.
 * @throws CommandError
 */
export function parseSizeArgument(text: string): number {
  const match = /^([+-]?\d+)([kKMGb]?)$/.exec(text);
  if (match === null) throw new CommandError(`invalid number: '${text}'`);
  return Number(match[1]) * (UNITS[elementAt(match, 2)] ?? 1);
}

const POWERS = ['', 'K', 'M', 'G', 'T', 'P', 'E'];

/** Formats a human-readable size, rounded up, with one decimal place below 10. */
export function formatHumanSize(value: number, scale: string, decimals?: number): string {
  const base = scale === 'si' ? 1000 : 1024;
  const power = POWERS.findIndex((_, i) => Math.ceil(value / base ** i) < base);
  if (power <= 0) return String(Math.ceil(value));
  const tenths = Math.ceil((value * 10) / base ** power);
  const places = decimals ?? (tenths < 100 ? 1 : 0);
  return `${(Math.ceil((value * 10 ** places) / base ** power) / 10 ** places).toFixed(places)}${POWERS[power] ?? ''}${scale === 'iec-i' ? 'i' : ''}`;
}

const numfmt: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('numfmt', args, '', 'format: to: from: suffix:');
  const [to, from] = [flags.get('to'), flags.get('from')];
  const [form, decimals] = /^%(?:\.(\d))?f$/.exec(flags.get('format') ?? '%f') ?? [];
  if (form === undefined)
    throw unsupported('numfmt', 'this --format', 'use %.2f, and printf for the rest');
  if (to !== undefined && !/^(?:si|iec|iec-i)$/.test(to))
    throw new CommandError(`numfmt: invalid argument '${to}' for '--to'`);
  for (const line of rest.length > 0
    ? rest
    : yield* readLines([{ name: '-', pipe: frame.streams.stdin }])) {
    const [, digits, unit = '', binary, after = ''] =
      /^\s*(\d+(?:\.\d+)?)(?:([KMGTPE])(i)?)?(\s.*)?$/.exec(line) ?? [];
    if (digits === undefined || (unit !== '' && from === undefined))
      throw new CommandError(`numfmt: invalid number: '${line}'`, 2);
    const value =
      Number(digits) *
      (from === 'iec' || binary !== undefined ? 1024 : 1000) ** POWERS.indexOf(unit);
    yield* print(
      frame,
      `${to === undefined ? Math.ceil(value) : formatHumanSize(value, to, decimals === undefined ? undefined : Number(decimals))}${flags.get('suffix') ?? ''}${after}\n`,
    );
  }
  return 0;
};

/** Exceeds the capacity of the simulated file system. */
const FILE_BYTES_MAX = 64 << 20;

const truncate: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('truncate', args, 's:c', 'size=s no-create=c');
  const size = flags.get('s');
  if (size === undefined || rest.length === 0)
    throw new CommandError('truncate: usage: truncate -s SIZE FILE...');
  for (const name of rest) {
    const answer = yield* frame.state.shared.host.file({
      type: 'read',
      path: resolvePath(name, frame.state.cwd),
    });
    if (answer.type !== 'data' && flags.has('c')) continue;
    const old = answer.type === 'data' ? answer.data : EMPTY_BYTES;
    const length = Math.max(0, parseSizeArgument(size) + (/^[+-]/.test(size) ? old.length : 0));
    if (length > FILE_BYTES_MAX)
      throw new CommandError(`truncate: ${name}: No space left on device`);
    const data = new Uint8Array(length);
    data.set(old.subarray(0, length));
    yield* overwriteFile(frame, 'truncate', name, data);
  }
  return 0;
};

const NEWLINE = 10;

function endOfLines(data: Bytes, from: number, count: number): number {
  let at = from;
  for (let n = 0; n < count && at < data.length; n++)
    at = data.indexOf(NEWLINE, at) + 1 || data.length;
  return at;
}

const split: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('split', args, 'l:b:d', 'lines=l bytes=b numeric-suffixes=d');
  const size = parseSizeArgument(flags.get('b') ?? flags.get('l') ?? '1000');
  if (size < 1) throw new CommandError(`split: invalid number: '${size}'`);
  const alphabet = flags.has('d') ? '0123456789' : 'abcdefghijklmnopqrstuvwxyz';
  const [input] = (yield* openInputs(frame, 'split', rest.slice(0, 1))).inputs;
  if (input === undefined) return 1;
  const data: Bytes = yield* readAll(input.pipe);
  for (let at = 0, n = 0; at < data.length; n++) {
    if (n >= alphabet.length ** 2) throw new CommandError('split: output file suffixes exhausted');
    const end = flags.has('b') ? at + size : endOfLines(data, at, size);
    const suffix =
      alphabet.charAt(Math.floor(n / alphabet.length)) + alphabet.charAt(n % alphabet.length);
    yield* overwriteFile(frame, 'split', `${rest[1] ?? 'x'}${suffix}`, data.slice(at, end));
    at = end;
  }
  return 0;
};

export const SIZE_TOOLS: Readonly<Record<string, ShellCommand>> = { numfmt, truncate, split };
