/** Tools that dump bytes: xxd, hexdump, od and strings. */

import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported, type Options } from '#terminal/shell/commands/options.ts';
import { print } from '#terminal/shell/exec-context.ts';
import { readAll } from '#terminal/shell/streams.ts';
import { openInputs } from '#terminal/shell/tools/inputs.ts';
import { decodeLossless, toHex, type Bytes } from '#base/bytes.ts';

type Show = (data: Bytes, flags: Options['flags']) => string | Bytes;

const ROW = 16;
const isPrintable = (byte: number): boolean => byte >= 32 && byte < 127;
const lettersOf = (row: Bytes): string =>
  Array.from(row, (byte) => (isPrintable(byte) ? String.fromCharCode(byte) : '.')).join('');
const pairsOf = (row: Bytes): string => toHex(row).replace(/../g, ' $&');
const hexPlace = (at: number): string => at.toString(16).padStart(8, '0');

/** @param showsAll If false, repeated rows are collapsed into a single `*`. */
function rows(
  data: Bytes,
  showsAll: boolean,
  place: (at: number) => string,
  show: (row: Bytes) => string,
  width = ROW,
): string {
  const lines: string[] = [];
  let before = '';
  for (let at = 0; at < data.length; at += width) {
    const text = show(data.subarray(at, at + width));
    if (showsAll || text !== before) lines.push(`${place(at)}${text}\n`);
    else if (lines.at(-1) !== '*\n') lines.push('*\n');
    before = text;
  }
  return lines.join('');
}

const xxd: Show = (data, flags) => {
  if (flags.has('r')) {
    const digits = flags.has('p')
      ? decodeLossless(data)
      : decodeLossless(data).replace(/^\w+:| {2}.*/gm, '');
    return Uint8Array.from(digits.match(/[0-9a-f]{2}/gi) ?? [], (pair) =>
      Number.parseInt(pair, 16),
    );
  }
  const width =
    Math.floor(Math.abs(Number(flags.get('c') ?? (flags.has('p') ? 30 : ROW)))) || data.length;
  if (flags.has('p')) return rows(data, true, () => '', toHex, width);
  const show = (row: Bytes): string =>
    `:${toHex(row)
      .replace(/.{1,4}/g, ' $&')
      .padEnd(Math.ceil(Math.min(width, 256) * 2.5))}  ${lettersOf(row)}`;
  return rows(data, true, hexPlace, show, width);
};

/**
 * Formats a row as little-endian integers.
 * @param type An od type, such as `x1`, `o2` or `u4`.
 */
function numbersOf(row: Bytes, type: string): string {
  const [size, radix] = [Number(type.slice(1) || 4), { x: 16, o: 8 }[type.charAt(0)] ?? 10];
  const digits = (256n ** BigInt(size) - 1n).toString(radix).length;
  const numbers = Array.from({ length: Math.ceil(row.length / size) }, (_, i) =>
    BigInt(`0x${toHex(row.subarray(i * size, (i + 1) * size).toReversed())}`),
  );
  return numbers
    .map((number) => ` ${number.toString(radix).padStart(digits, radix === 10 ? ' ' : '0')}`)
    .join('');
}

const hexdump: Show = (data, flags) => {
  if (data.length === 0) return '';
  if (!flags.has('C')) {
    const place = (at: number): string => hexPlace(at).slice(1);
    const words = (row: Bytes): string =>
      flags.has('x')
        ? numbersOf(row, 'x2').replaceAll(' ', '    ').padEnd(64)
        : numbersOf(row, 'x2').padEnd(40);
    return `${rows(data, flags.has('v'), place, flags.has('c') ? (row) => charactersIn(row).padEnd(64) : words)}${place(data.length)}\n`;
  }
  const show = (row: Bytes): string =>
    ` ${pairsOf(row.subarray(0, 8))} ${pairsOf(row.subarray(8))}`.padEnd(52) +
    `|${lettersOf(row)}|`;
  return `${rows(data, flags.has('v'), hexPlace, show)}${hexPlace(data.length)}\n`;
};

const ESCAPES: Readonly<Record<number, string>> = {
  0: '\\0',
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
};
const characterOf = (byte: number): string =>
  (
    ESCAPES[byte] ??
    (isPrintable(byte) ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0'))
  ).padStart(4);

const charactersIn = (row: Bytes): string => Array.from(row, characterOf).join('');

const OD_TYPES: Readonly<Record<string, string>> = { c: 'c', x: 'x2', b: 'o1', d: 'u2' };

const od: Show = (data, flags) => {
  const type =
    Array.from(flags)
      .flatMap(([letter, value]) => (letter === 't' ? value : (OD_TYPES[letter] ?? [])))
      .join(' ') || 'o2';
  if (!/^(?:c|[xou][1248]?)$/.test(type))
    throw unsupported('od', `the type ${type}`, 'use one of -c, -tx1, -to2, -tu4');
  const radix = flags.get('A');
  const place = (at: number): string =>
    radix === 'n'
      ? ''
      : radix === 'x'
        ? hexPlace(at).slice(2)
        : at.toString(radix === 'd' ? 10 : 8).padStart(7, '0');
  const text = rows(
    data,
    flags.has('v'),
    place,
    type === 'c' ? charactersIn : (row) => numbersOf(row, type),
  );
  return radix === 'n' ? text : `${text}${place(data.length)}\n`;
};

const strings: Show = (data, flags) =>
  decodeLossless(data)
    .split(/[^\t -~]+/)
    .flatMap((text) => (text.length >= Number(flags.get('n') ?? '4') ? [`${text}\n`] : []))
    .join('');

/** @param limit The option letter that limits the number of bytes shown. */
const dumping = (show: Show, letters: string, limit = ''): ShellCommand =>
  function* (frame, args, name) {
    const { flags, rest } = readOptions(
      name,
      args.map((arg) => arg.replace(/^-p(?:s|lain)$/, '-p')),
      letters,
    );
    const { inputs, missing } = yield* openInputs(frame, name, rest);
    for (const { pipe } of inputs) {
      const data: Bytes = yield* readAll(pipe);
      yield* print(frame, show(data.subarray(0, Number(flags.get(limit) ?? data.length)), flags));
    }
    return missing > 0 ? 1 : 0;
  };

export const DUMP_TOOLS: Readonly<Record<string, ShellCommand>> = {
  xxd: dumping(xxd, 'prc:l:', 'l'),
  hexdump: dumping(hexdump, 'Ccxvn:', 'n'),
  od: dumping(od, 'cxbdvA:t:N:', 'N'),
  strings: dumping(strings, 'an:'),
};
