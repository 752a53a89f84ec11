/**
 * Implements `sort`, with byte, numeric (-n, -g), size (-h) and version (-V) order, keys (-k, -t),
 * reversal (-r), deduplication (-u) and an output file (-o).
 */

import { elementAt } from '#base/assert.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, type Options } from '#terminal/shell/commands/options.ts';
import { print } from '#terminal/shell/exec-context.ts';
import { openInputs, readLines } from '#terminal/shell/tools/inputs.ts';
import { overwriteFile } from '#terminal/shell/tools/whole-file.ts';
import { MONTHS } from '#terminal/text/dates.ts';
import { encodeLossless, compareBytes } from '#base/bytes.ts';

const LONG =
  'numeric-sort=n human-numeric-sort=h version-sort=V reverse=r check=c unique=u stable=s key=k output=o field-separator=t parallel: ' +
  'general-numeric-sort=g month-sort=M ignore-leading-blanks=b ignore-case=f dictionary-order=d ignore-nonprinting=i buffer-size=S ' +
  'temporary-directory=T compress-program: random-source:';

type Order = (a: string, b: string) => number;

export const sort: ShellCommand = function* (frame, args) {
  const { flags, all, rest } = readOptions('sort', args, 'dinrufk:t:VMhbgszcCo:S:T:', LONG);
  const orders = (flags.has('k') ? all('k') : [undefined]).map((key) => orderOf(key, flags));
  const byKeys: Order = (a, b) => orders.reduce((found, order) => found || order(a, b), 0);
  // Break ties by comparing whole lines.
  const sign = flags.has('u') || flags.has('s') ? 0 : flags.has('r') ? -1 : 1;
  const { inputs, missing } = yield* openInputs(frame, 'sort', rest);
  const end = flags.has('z') ? '\0' : '\n';
  const read = yield* readLines(inputs);
  const lines = flags.has('z')
    ? read
        .join('\n')
        .split(end)
        .filter((item) => item !== '')
    : read;
  const sorted = lines.toSorted((a, b) => byKeys(a, b) || sign * byText(a, b));
  const kept = flags.has('u')
    ? sorted.filter((line, i) => i === 0 || byKeys(line, elementAt(sorted, i - 1)) !== 0)
    : sorted;
  if (flags.has('c') || flags.has('C')) return lines.every((line, i) => line === kept[i]) ? 0 : 1;
  const text = kept.map((line) => line + end).join('');
  const file = flags.get('o');
  if (file === undefined) yield* print(frame, text);
  else if (missing === 0) yield* overwriteFile(frame, 'sort', file, encodeLossless(text));
  return missing > 0 ? 2 : 0;
};

/**
 * @param key A key such as `2,3nr`, whose letters override the global options. If undefined, the
 * whole line is the key.
 */
function orderOf(key: string | undefined, flags: Options['flags']): Order {
  const [, from, offset = '1', to, until] =
    /^(\d+)(?:\.(\d+))?[bfghnrMV]*(?:,(\d+)(?:\.(\d+))?[bfghnrMV]*)?$/.exec(key ?? '') ?? [];
  if (key !== undefined && from === undefined)
    throw new CommandError(`sort: invalid field specification '${key}'`, 2);
  const letters =
    (key ?? '').replace(/[\d.,]/g, '') ||
    [...flags.keys()].filter((name) => name.length === 1).join('');
  const separator = flags.get('t');
  const keyOf = (line: string): string => {
    if (from === undefined && !letters.includes('b')) return line;
    // Without -t, a field includes its leading whitespace.
    const pieces = separator === undefined ? line.split(/(?<=\S)(?=\s)/) : line.split(separator);
    const chosen = pieces.slice(Number(from ?? 1) - 1, to === undefined ? undefined : Number(to));
    if (letters.includes('b')) chosen[0] = chosen[0]?.trimStart() ?? '';
    if (Number(until) > 0) chosen.push(chosen.pop()?.slice(0, Number(until)) ?? '');
    return chosen.join(separator ?? '').slice(Number(offset) - 1);
  };
  const compare: Order = (x, y) => {
    if (letters.includes('n')) return numberIn(x) - numberIn(y) || Number(wholeIn(x) - wholeIn(y));
    if (letters.includes('g')) return (Number.parseFloat(x) || 0) - (Number.parseFloat(y) || 0);
    if (letters.includes('h')) return unitIn(x) - unitIn(y) || numberIn(x) - numberIn(y);
    if (letters.includes('M')) return monthIn(x) - monthIn(y);
    if (letters.includes('V')) return byVersion(x, y);
    return letters.includes('f') ? byText(x.toUpperCase(), y.toUpperCase()) : byText(x, y);
  };
  const ignored = letters.includes('d')
    ? /[^A-Za-z\d \t]/g
    : letters.includes('i')
      ? /[^ -~]/g
      : undefined;
  const counted = (line: string): string =>
    ignored === undefined ? keyOf(line) : keyOf(line).replace(ignored, '');
  return (a, b) => (letters.includes('r') ? -1 : 1) * compare(counted(a), counted(b));
}

const monthIn = (text: string): number =>
  MONTHS.findIndex((name) => text.trim().toUpperCase().startsWith(name.slice(0, 3).toUpperCase()));

const unitIn = (text: string): number =>
  'KMGTP'.indexOf(/^\s*[\d.]+([kKMGTP])/.exec(text)?.[1]?.toUpperCase() ?? '-');
const numberIn = (text: string): number => Number(/^\s*-?\d*\.?\d*/.exec(text)?.[0] ?? '0') || 0;
/** etcd IDs need more precision than a float has. */
const wholeIn = (text: string): bigint => BigInt(/^\s*-?\d+/.exec(text)?.[0] ?? 0);

const byText = (a: string, b: string): number => compareBytes(encodeLossless(a), encodeLossless(b));

function byVersion(a: string, b: string): number {
  const x = a.match(/\d+|\D+/g) ?? [];
  const y = b.match(/\d+|\D+/g) ?? [];
  for (let i = 0; i < Math.max(x.length, y.length); i++) {
    const [p = '', q = ''] = [x[i], y[i]];
    const order = /^\d/.test(p) && /^\d/.test(q) ? Number(p) - Number(q) : byText(p, q);
    if (order !== 0) return order;
  }
  return 0;
}
