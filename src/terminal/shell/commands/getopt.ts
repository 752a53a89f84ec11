/** Implements util-linux `getopt`, which reorders and quotes arguments for `eval set --`. */

import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { printError, print } from '#terminal/shell/exec-context.ts';
import { inSingleQuotes } from '#base/text/shell-quote.ts';

export const getopt: ShellCommand = function* (frame, args) {
  const { flags, all, rest } = readOptions(
    'getopt',
    args,
    '+aqTo:l:n:u',
    'options=o long=l longoptions=l name=n test=T alternative=a quiet=q unquoted=u',
  );
  if (flags.has('T')) return 4;
  const words = [...rest];
  const quote = flags.size === 0 || flags.has('u') ? String : inSingleQuotes;
  const letters = (flags.get('o') ?? words.shift() ?? '').match(/\w:*/g) ?? [];
  const known = [
    ...letters.map((letter) => `-${letter}`),
    ...all('l').flatMap((names) => names.split(/[,\s]+/).map((name) => `--${name}`)),
  ];
  const options: string[] = [];
  const others: string[] = [];
  const problems: string[] = [];
  for (let word = words.shift(); word !== undefined && word !== '--'; word = words.shift()) {
    if (
      flags.has('a') &&
      known.some((one) => one.replace(/(?<!:):+$/, '') === `-${word?.split('=')[0] ?? ''}`)
    )
      word = `-${word}`;
    const [, name, glued] = /^(--[^=]+)(?:=(.*))?$/s.exec(word) ?? /^(-.)(.+)?$/s.exec(word) ?? [];
    const form = known.find((one) => one.replace(/(?<!:):+$/, '') === name);
    if (name === undefined) others.push(word);
    else if (form === undefined) problems.push(`unrecognized option '${name}'`);
    else if (form === name) {
      options.push(name);
      if (glued !== undefined) words.unshift(`-${glued}`);
    } else {
      const value = glued ?? (form.endsWith('::') ? '' : words.shift());
      if (value === undefined) problems.push(`option '${name}' requires an argument`);
      else options.push(name, quote(value));
    }
  }
  if (!flags.has('q'))
    for (const problem of problems)
      yield* printError(frame, `${flags.get('n') ?? 'getopt'}: ${problem}\n`);
  yield* print(
    frame,
    ` ${[...options, '--', ...[...others, ...words].map((word) => quote(word))].join(' ')}\n`,
  );
  return problems.length === 0 ? 0 : 1;
};
