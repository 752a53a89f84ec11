/** File comparison tools: diff, comm, join and cmp. */

// The package's entry point would add the word differ to the worker's bundle.
import { elementAt } from '#base/assert.ts';
import { diffArrays } from 'diff/lib/diff/array.js';
import { structuredPatch } from 'diff/lib/patch/create.js';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { printError, type ExecContext, print } from '#terminal/shell/exec-context.ts';
import { readAll } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { linesOf, openInputs } from '#terminal/shell/tools/inputs.ts';
import { exists } from '#terminal/shell/tools/whole-file.ts';
import { formatDate } from '#terminal/text/dates.ts';
import { decodeLossless } from '#base/bytes.ts';

interface TwoFiles {
  readonly names: readonly [string, string];
  readonly lines: readonly [readonly string[], readonly string[]];
}

/** Reads the lines of two files. Prints an error and returns undefined if either is unreadable. */
function* readBoth<W>(
  frame: ExecContext<W>,
  tool: string,
  rest: readonly string[],
  linesIn = linesOf,
): Task<TwoFiles | undefined, W> {
  const [left, right, ...more] = rest;
  if (left === undefined || right === undefined || more.length > 0)
    throw new CommandError(`${tool}: two files are needed`, 2);
  const { inputs, missing } = yield* openInputs(frame, tool, [left, right]);
  const [a, b] = inputs;
  if (missing > 0 || a === undefined || b === undefined) return undefined;
  return {
    names: [left, right],
    lines: [
      linesIn(decodeLossless(yield* readAll(a.pipe))),
      linesIn(decodeLossless(yield* readAll(b.pipe))),
    ],
  };
}

const NO_NEWLINE = '\n\\ No newline at end of file';

const markedLines = (text: string): readonly string[] =>
  linesOf(text).map((line, i, all) =>
    i === all.length - 1 && !text.endsWith('\n') ? line + NO_NEWLINE : line,
  );

/** Implements `diff`. `-u` adds context, and `-q` reports only whether the files differ. */
const diff: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions(
    'diff',
    args,
    'qsbwBiruNaU:',
    'brief=q ignore-all-space=w color unified=u recursive=r',
  );
  const names: string[] = [];
  for (const name of rest)
    names.push(
      flags.has('N') && !/^(?:-$|\/dev\/)/.test(name) && !(yield* exists(frame, name))
        ? '/dev/null'
        : name,
    );
  const both = yield* readBoth(
    frame,
    'diff',
    names,
    flags.has('w') || flags.has('b') ? linesOf : markedLines,
  );
  if (both === undefined) return 2;
  const plain = (line: string): string => {
    const text = flags.has('w')
      ? line.replace(/\s+/g, '')
      : flags.has('b')
        ? line.replace(/\s+/g, ' ').trimEnd()
        : line;
    return flags.has('i') ? text.toLowerCase() : text;
  };
  const changes = diffArrays([...both.lines[0]], [...both.lines[1]], {
    comparator: (a, b) => plain(a) === plain(b),
  });
  if (
    !changes.some(
      ({ added, removed, value }) =>
        (added || removed) && !(flags.has('B') && value.join('') === ''),
    )
  ) {
    if (flags.has('s')) yield* print(frame, `Files ${rest.join(' and ')} are identical\n`);
    return 0;
  }
  if (flags.has('q')) yield* print(frame, `Files ${rest.join(' and ')} differ\n`);
  else if (flags.has('u') || flags.has('U'))
    yield* print(frame, unified(frame, both, Number(flags.get('U') ?? 3)));
  else yield* print(frame, normal(changes));
  return 1;
};

type Changes = ReturnType<typeof diffArrays<string>>;

/** Formats changes in diff's default format. */
function normal(changes: Changes): string {
  let out = '';
  let [left, right] = [0, 0];
  const range = (from: number, count: number): string =>
    count < 2 ? String(from + count) : `${from + 1},${from + count}`;
  for (let i = 0; i < changes.length; i++) {
    const change = changes[i];
    if (change === undefined) continue;
    if (!change.added && !change.removed) {
      left += change.value.length;
      right += change.value.length;
      continue;
    }
    const next = changes[i + 1];
    const isPair = next !== undefined && (next.added || next.removed);
    const gone = change.removed ? change.value : isPair && next.removed ? next.value : [];
    const come = change.added ? change.value : isPair && next.added ? next.value : [];
    if (isPair) i++;
    const kind = gone.length === 0 ? 'a' : come.length === 0 ? 'd' : 'c';
    const between = kind === 'c' ? '---\n' : '';
    const [old, fresh] = [
      gone.map((line) => `< ${line}\n`).join(''),
      come.map((line) => `> ${line}\n`).join(''),
    ];
    out += `${range(left, gone.length)}${kind}${range(right, come.length)}\n${old}${between}${fresh}`;
    left += gone.length;
    right += come.length;
  }
  return out;
}

function unified<W>(frame: ExecContext<W>, { names, lines }: TwoFiles, context: number): string {
  const { host } = frame.state.shared;
  const time = formatDate(
    host.epochMillis() + Math.floor(host.now() / 1000),
    host.now(),
    '%F %T.%N +0000',
  );
  const [a, b] = lines.map((list) =>
    list.map((line) => `${line}\n`.replace(`${NO_NEWLINE}\n`, '')).join(''),
  );
  const { hunks } = structuredPatch(names[0], names[1], a ?? '', b ?? '', '', '', { context });
  const range = (from: number, count: number): string =>
    count === 1 ? String(from) : `${from},${count}`;
  const text = hunks.map(
    ({ oldStart, oldLines, newStart, newLines, lines: shown }) =>
      `@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@\n${shown.map((line) => `${line}\n`).join('')}`,
  );
  return `--- ${names[0]}\t${time}\n+++ ${names[1]}\t${time}\n${text.join('')}`;
}

/**
 * Implements `comm`, which lists the lines unique to each of two sorted files and those common to
 * both.
 */
const comm: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('comm', args, '123', 'nocheck-order');
  const both = yield* readBoth(frame, 'comm', rest);
  if (both === undefined) return 1;
  const [left, right] = both.lines;
  const indent = (column: '1' | '2' | '3'): string =>
    '\t'.repeat(['1', '2'].filter((one) => one < column && !flags.has(one)).length);
  let out = '';
  const say = (column: '1' | '2' | '3', line: string): void => {
    if (!flags.has(column)) out += `${indent(column)}${line}\n`;
  };
  for (let i = 0, k = 0; i < left.length || k < right.length;) {
    const [a, b] = [left[i], right[k]];
    if (b === undefined || (a !== undefined && a < b)) {
      say('1', elementAt(left, i));
      i++;
    } else if (a === undefined || b < a) {
      say('2', b);
      k++;
    } else {
      say('3', a);
      i++;
      k++;
    }
  }
  yield* print(frame, out);
  return 0;
};

/** Implements `join`, which merges the lines of two sorted files on a common field. */
const join: ShellCommand = function* (frame, args) {
  const { flags, all, rest } = readOptions('join', args, 't:1:2:j:a:v:', 'nocheck-order');
  const both = yield* readBoth(frame, 'join', rest);
  if (both === undefined) return 1;
  const separator = flags.get('t');
  const [left = [], right = []] = both.lines.map((lines, side) =>
    lines
      .map((line) => {
        const fields =
          separator === undefined ? line.trim().split(/[ \t]+/) : line.split(separator);
        const [key = ''] = fields.splice(
          Number(flags.get(String(side + 1)) ?? flags.get('j') ?? 1) - 1,
          1,
        );
        return { key, fields };
      })
      .toReversed(),
  );
  const say = (fields: readonly string[]) => print(frame, `${fields.join(separator ?? ' ')}\n`);
  const unpaired = new Set([...all('a'), ...all('v')]);
  while (left.length + right.length > 0) {
    const [key = ''] = [left, right].flatMap((rows) => rows.at(-1)?.key ?? []).sort();
    const [ours = [], theirs = []] = [left, right].map((rows) =>
      rows.splice(rows.findLastIndex((row) => row.key !== key) + 1).toReversed(),
    );
    if (!flags.has('v'))
      for (const a of ours) for (const b of theirs) yield* say([key, ...a.fields, ...b.fields]);
    if (unpaired.has(theirs.length === 0 ? '1' : ours.length === 0 ? '2' : ''))
      for (const { fields } of [...ours, ...theirs]) yield* say([key, ...fields]);
  }
  return 0;
};

/** Implements `cmp`, which reports the first differing byte. */
const cmp: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('cmp', args, 's', 'silent=s quiet=s');
  const [left = '', right = '-'] = rest;
  if (left === '') throw new CommandError("cmp: missing operand after 'cmp'", 2);
  const { inputs, missing } = yield* openInputs(frame, 'cmp', [left, right]);
  const [first, second] = inputs;
  if (missing > 0 || first === undefined || second === undefined) return 2;
  const a = yield* readAll(first.pipe);
  const b = yield* readAll(second.pipe);
  const shorter = Math.min(a.length, b.length);
  let at = 0;
  while (at < shorter && a[at] === b[at]) at++;
  if (at === a.length && at === b.length) return 0;
  const line = a.subarray(0, at).reduce((lines, byte) => lines + (byte === 10 ? 1 : 0), 1);
  if (flags.has('s')) return 1;
  if (at < shorter) yield* print(frame, `${left} ${right} differ: byte ${at + 1}, line ${line}\n`);
  else
    yield* printError(
      frame,
      `cmp: EOF on ${a.length < b.length ? left : right} after byte ${at}, in line ${line}\n`,
    );
  return 1;
};

export const COMPARE_TOOLS: Readonly<Record<string, ShellCommand>> = { diff, comm, join, cmp };
