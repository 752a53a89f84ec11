/** A streaming, line-by-line grep. */

import { elementAt } from '#base/assert.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { basicToExtended, regexOf, type Regex } from '#terminal/shell/regex/regex.ts';
import { matchesPattern } from '#terminal/shell/words/pattern.ts';
import { escapeRegExp } from '#base/text/escape-regexp.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import { type ExecContext, print } from '#terminal/shell/exec-context.ts';
import { readLine } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { openInputs, type Input, readLines } from '#terminal/shell/tools/inputs.ts';
import { walk } from '#terminal/shell/tools/file-tools.ts';

const LETTERS = 'EFGPivcolnqwxshrRA:B:C:m:e:f:aHL';
const LONG =
  'extended-regexp=E fixed-strings=F ignore-case=i invert-match=v perl-regexp=P regexp=e count=c recursive=r no-filename=h ' +
  'only-matching=o files-with-matches=l line-number=n quiet=q silent=q word-regexp=w line-regexp=x max-count=m after-context=A ' +
  'before-context=B context=C color colour line-buffered text=a include: exclude:';

interface Search {
  readonly expression: Regex;
  readonly has: (letter: string) => boolean;
  readonly max: number;
  readonly before: number;
  readonly after: number;
  readonly named: boolean;
}

export function* grep<W>(
  frame: ExecContext<W>,
  args: readonly string[],
  _name: string,
): Task<number, W> {
  const { flags, all, rest } = readOptions(
    'grep',
    args.map((arg, i) =>
      /^-(?:\w*e|-)$/.test(args[i - 1] ?? '') ? arg : arg.replace(/^-(?=\d+$)/, '-C'),
    ),
    LETTERS,
    LONG,
  );
  const isListed = flags.has('e') || flags.has('f');
  if (!isListed && rest.length === 0)
    throw new CommandError('grep: usage: grep [OPTION]... PATTERNS [FILE]...', 2);
  const lists = flags.has('f')
    ? yield* openInputs(frame, 'grep', all('f'))
    : { inputs: [], missing: 0 };
  if (lists.missing > 0) return 2;
  const patterns = isListed ? [...all('e'), ...(yield* readLines(lists.inputs))] : rest.slice(0, 1);
  const given = isListed ? rest : rest.slice(1);
  const isDeep = flags.has('r') || flags.has('R');
  const [included, excluded] = [all('include'), all('exclude')];
  const isNamedBy = (globs: readonly string[], name: string): boolean =>
    globs.some((text) => matchesPattern(name.replace(/^.*\//s, ''), [{ text, literal: false }]));
  const files = (isDeep ? yield* filesBelow(frame, given) : given).filter(
    (name) => (!flags.has('include') || isNamedBy(included, name)) && !isNamedBy(excluded, name),
  );
  if (files.length === 0 && (isDeep || given.length > 0)) return 1;
  const has = (letter: string): boolean => flags.has(letter);
  const alternatives = patterns
    .flatMap((p) => p.split('\n'))
    .map((p) => (has('F') ? escapeRegExp(p) : has('P') || has('E') ? p : basicToExtended(p)));
  const source =
    alternatives.length === 1
      ? elementAt(alternatives, 0)
      : alternatives.map((p) => `(?:${p})`).join('|') || '(?!)';
  const whole = has('x') ? `^(?:${source})$` : has('w') ? `(?<!\\w)(?:${source})(?!\\w)` : source;
  const context = Number(flags.get('C') ?? '0');
  const { inputs, missing } = yield* openInputs(
    has('s') ? { ...frame, streams: { ...frame.streams, stderr: { type: 'nothing' } } } : frame,
    'grep',
    files,
  );
  const search: Search = {
    expression: regexOf(whole, has('P') ? 'perl' : 'posix', has('i') ? 'i' : ''),
    has,
    max: Number(flags.get('m') ?? Infinity),
    before: Number(flags.get('B') ?? context),
    after: Number(flags.get('A') ?? context),
    named: (files.length > 1 || files[0] !== given[0] || has('H')) && !has('h'),
  };
  let found = false;
  for (const input of inputs) {
    const count = yield* searchOne(frame, input, search);
    found ||= count > 0;
    if (found && has('q')) return 0;
  }
  return missing > 0 ? 2 : found ? 0 : 1;
}

function* filesBelow<W>(
  frame: ExecContext<W>,
  roots: readonly string[],
): Task<readonly string[], W> {
  if (roots.length === 0) return (yield* filesBelow(frame, ['.'])).map((name) => name.slice(2));
  const files: string[] = [];
  for (const root of roots)
    for (const { name, entry } of yield* walk(frame, root)) if (!entry.folder) files.push(name);
  return files;
}

function* searchOne<W>(frame: ExecContext<W>, input: Input, search: Search): Task<number, W> {
  const { has } = search;
  const label = search.named ? `${input.name === '-' ? '(standard input)' : input.name}` : '';
  let count = 0;
  let number = 0;
  let owed = 0;
  let printed = 0;
  const held: { readonly text: string; readonly number: number }[] = [];
  const show = (text: string, at: number, mark: string): Task<void, W> =>
    print(frame, `${label === '' ? '' : label + mark}${has('n') ? at + mark : ''}${text}\n`);
  const quiet = has('c') || has('q') || has('l') || has('L');
  // With -m, stop at the last match instead of waiting for another line from a watch.
  while (count < search.max || owed > 0) {
    const line = yield* readLine(input.pipe);
    if (line === undefined) break;
    number++;
    const isHit = count < search.max && search.expression.test(line.text) !== has('v');
    if (isHit) {
      count++;
      if (has('q')) return count;
      if (!quiet && has('o')) {
        for (const { text } of search.expression.all(line.text))
          if (text !== '') yield* show(text, number, ':');
      } else if (!quiet) {
        if (printed > 0 && search.before + search.after > 0 && number - held.length > printed + 1)
          yield* print(frame, '--\n');
        for (const old of held) yield* show(old.text, old.number, '-');
        yield* show(line.text, number, ':');
        printed = number;
      }
      held.length = 0;
      owed = search.after;
    } else if (owed > 0 && !quiet) {
      owed--;
      yield* show(line.text, number, '-');
      printed = number;
    } else if (search.before > 0) {
      held.push({ text: line.text, number });
      if (held.length > search.before) held.shift();
    }
  }
  if (has(count > 0 ? 'l' : 'L')) yield* print(frame, `${input.name}\n`);
  else if (has('c')) yield* print(frame, `${label === '' ? '' : `${label}:`}${count}\n`);
  return count;
}
