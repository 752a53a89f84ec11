/** `set`: the shell's options and its arguments. */

import { CommandProblem } from '#ctl/shell/command-problem.ts';
import type { ShellCommand } from '#ctl/shell/commands/command.ts';
import { print } from '#ctl/shell/frame.ts';
import { quoteWord } from '#kernel/text/shell-quote.ts';

/** Names of `-o`, and what they are called here; those without a meaning of their own are accepted. */
const NAMES: Readonly<Record<string, string>> = {
  allexport: 'a',
  errexit: 'e',
  nounset: 'u',
  xtrace: 'x',
  pipefail: 'pipefail',
  errtrace: 'E',
  functrace: 'T',
  histexpand: 'H',
  monitor: 'm',
  noclobber: 'C',
  noglob: 'f',
  posix: 'posix',
  verbose: 'v',
  emacs: 'emacs',
  vi: 'vi',
  history: 'history',
};

export const setOptions: ShellCommand = function* (frame, args) {
  const { state } = frame;
  if (args.length === 0) {
    const lines = [...state.variables].map(([name, v]) => `${name}=${quoteWord(v.value)}\n`);
    yield* print(frame, lines.sort().join(''));
  }
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? '';
    const [, sign, letters = ''] = /^([-+])([A-Za-z]+)$/.exec(arg) ?? [];
    if (sign === undefined) {
      state.args = args.slice(arg === '--' ? i + 1 : i);
      return 0;
    }
    for (const letter of letters) {
      const name = letter === 'o' ? args[++i] : undefined;
      if (letter === 'o' && name === undefined) {
        for (const [long, short] of Object.entries(NAMES))
          yield* print(frame, `${long.padEnd(15)}\t${state.options.has(short) ? 'on' : 'off'}\n`);
        return 0;
      }
      const option = name === undefined ? letter : Object.hasOwn(NAMES, name) ? NAMES[name] : undefined;
      if (option === undefined) throw new CommandProblem(`set: ${name ?? ''}: invalid option name`, 2);
      if (sign === '-') state.options.add(option);
      else state.options.delete(option);
    }
  }
  return 0;
};
