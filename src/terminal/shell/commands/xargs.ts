/** Implements `xargs`. Commands always run sequentially, regardless of `-P`. */

import { readOptions } from '#terminal/shell/commands/options.ts';
import { printError, type ExecContext } from '#terminal/shell/exec-context.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { readAll } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { unescape } from '#terminal/shell/tools/format.ts';
import { openInputs } from '#terminal/shell/tools/inputs.ts';
import { EMPTY_BYTES, decodeLossless } from '#base/bytes.ts';

const LONG =
  'null=0 no-run-if-empty=r max-args=n max-procs=P delimiter=d arg-file=a verbose=t replace=i';
const ARGUMENTS_MAX = 4096;
/** Any higher exit code stops xargs: a command exited with 255 or was not found. */
const SOME_FAILED = 123;

const unquoted = (word: string): string => word.replace(/"([^"]*)"|'([^']*)'|\\(.)/g, '$1$2$3');

export function* xargs<W>(frame: ExecContext<W>, args: readonly string[]): Task<number, W> {
  const { flags, all, rest } = readOptions('xargs', args, '+0rti::I:n:L:d:P:a:', LONG);
  const command = rest.length === 0 ? ['echo'] : rest;
  const per = Math.max(1, Number(flags.get('n') ?? flags.get('L') ?? ARGUMENTS_MAX) || 1);
  const lines = Number(flags.get('L') ?? 0);
  const replace = flags.get('i') === '' ? '{}' : (flags.get('i') ?? flags.get('I'));
  const escaped = flags.get('d');
  const delimiter = escaped === undefined ? undefined : decodeLossless(unescape(escaped));
  const [input] = (yield* openInputs(frame, 'xargs', all('a'))).inputs;
  if (input === undefined) return 1;
  const text = decodeLossless(yield* readAll(input.pipe));
  const quiet = {
    ...frame,
    streams: { ...frame.streams, stdin: Pipe.of(EMPTY_BYTES), typed: false },
  };
  // Only ASCII whitespace separates words: `\s` would also match a byte order mark or a no-break
  // space in a key.
  const wordsOf = (some: string): readonly string[] =>
    (some.match(/(?:"[^"\n]*"|'[^'\n]*'|\\.|[^ \t-\r])+/g) ?? []).map(unquoted);
  const separator = flags.has('0') ? '\0' : delimiter;
  const whole = text.split('\n').filter((line) => /[^ \t-\r]/.test(line));
  const items =
    separator !== undefined
      ? text.split(separator).filter((item, i, list) => item !== '' || i < list.length - 1)
      : replace !== undefined
        ? whole.map((line) => unquoted(line.replace(/^[ \t-\r]+/, '')))
        : wordsOf(text);
  let code = 0;
  const run = function* (argv: readonly string[]): Task<void, W> {
    if (code > SOME_FAILED) return;
    if (flags.has('t')) yield* printError(frame, `${argv.join(' ')}\n`);
    const ended = yield* frame.command(['command', ...argv], quiet);
    if (ended !== 0)
      code =
        ended === 255
          ? 124
          : ended === 127 && !(argv[0] ?? '').endsWith('sh')
            ? ended
            : SOME_FAILED;
  };
  if (replace !== undefined)
    for (const item of items)
      yield* run(command.map((word) => word.replaceAll(replace, () => item)));
  else if (lines > 0 && separator === undefined)
    for (let from = 0; from < whole.length; from += lines)
      yield* run([...command, ...wordsOf(whole.slice(from, from + lines).join(' '))]);
  else if (items.length > 0 || !flags.has('r'))
    for (let from = 0; from < Math.max(1, items.length); from += per)
      yield* run([...command, ...items.slice(from, from + per)]);
  return code;
}
