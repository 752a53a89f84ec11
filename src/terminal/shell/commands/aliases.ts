/** The `alias` and `unalias` builtins. */

import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import type { Task } from '#terminal/shell/task.ts';
import { inSingleQuotes, quoteWords } from '#base/text/shell-quote.ts';

const line = (name: string, text: string): string => `alias ${name}=${inSingleQuotes(text)}\n`;

export const alias: ShellCommand = function* (frame, args) {
  const { aliases } = frame.state;
  let code = 0;
  const { rest } = readOptions('alias', args, '+p');
  if (rest.length === 0) for (const [name, text] of aliases) yield* print(frame, line(name, text));
  for (const arg of rest) {
    const [name = '', text] = arg.split(/=(.*)/s);
    const known = aliases.get(name);
    if (text !== undefined) aliases.set(name, text);
    else if (known !== undefined) yield* print(frame, line(name, known));
    else {
      yield* printError(frame, `sh: alias: ${name}: not found\n`);
      code = 1;
    }
  }
  return code;
};

/* eslint-disable-next-line require-yield -- it waits for nothing */
export const unalias: ShellCommand = function* (frame, args) {
  const { aliases } = frame.state;
  const { flags, rest } = readOptions('unalias', args, '+a');
  if (flags.has('a')) aliases.clear();
  return rest.filter((name) => !aliases.delete(name)).length > 0 ? 1 : 0;
};

/**
 * Runs a command after expanding its alias. The alias is disabled while it runs, so `alias
 * etcdctl='etcdctl -w table'` does not recurse.
 */
export function* runAlias<W>(
  name: string,
  text: string,
  args: readonly string[],
  frame: ExecContext<W>,
): Task<number, W> {
  const { aliases } = frame.state;
  aliases.delete(name);
  try {
    return yield* frame.script(
      args.length === 0 ? text : `${text} ${quoteWords(args)}`,
      frame,
      name,
    );
  } finally {
    aliases.set(name, text);
  }
}
