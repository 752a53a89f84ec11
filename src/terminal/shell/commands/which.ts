/** `which`, `type`, `hash` and `command -v`. */

import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { printError, print } from '#terminal/shell/exec-context.ts';
import { resolvePath } from '#terminal/file-request.ts';

/** @param isOwn Returns whether the shell implements a command. */
export const whichCommand = (
  isOwn: (name: string) => boolean,
  isBuiltin: (name: string) => boolean,
): ShellCommand =>
  function* (frame, args, tool) {
    let code = 0;
    const { flags, rest } = readOptions(
      tool,
      args,
      { type: 'afpPt', hash: 'r', command: 'pvV' }[tool] ?? 'as',
    );
    const isVerbose =
      (tool === 'type' && !['p', 'P', 't'].some((letter) => flags.has(letter))) || flags.has('V');
    const wantsFile = tool === 'which' || flags.has('P');
    for (const name of rest) {
      const { functions, shared, cwd } = frame.state;
      const bare = name.slice(name.lastIndexOf('/') + 1);
      const kind = wantsFile
        ? 'file'
        : functions.has(name) && !flags.has('f')
          ? 'function'
          : isBuiltin(name)
            ? 'builtin'
            : 'file';
      const isScript =
        name !== bare &&
        (yield* shared.host.file({ type: 'list', path: resolvePath(name, cwd) })).type === 'names';
      if (kind === 'file' && !shared.host.programs.includes(bare) && !isOwn(bare) && !isScript) {
        code = 1;
        if (isVerbose || tool === 'hash') yield* printError(frame, `${tool}: ${name}: not found\n`);
      } else if (tool !== 'hash' && !flags.has('s')) {
        const path = kind === 'file' && name === bare ? `/usr/bin/${name}` : name;
        const what = { function: 'a function', builtin: 'a shell builtin', file: path }[kind];
        yield* print(frame, `${flags.has('t') ? kind : isVerbose ? `${name} is ${what}` : path}\n`);
      }
    }
    return code;
  };
