/** Registry of the commands that the shell implements. */

import { resolvePath } from '#terminal/file-request.ts';
import { BUILTINS } from '#terminal/shell/commands/builtins.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions } from '#terminal/shell/commands/options.ts';
import { STUB_COMMANDS } from '#terminal/shell/commands/stub-commands.ts';
import { PROCESS_COMMANDS } from '#terminal/shell/commands/process-commands.ts';
import { JOB_COMMANDS } from '#terminal/shell/commands/job-commands.ts';
import { awk } from '#terminal/shell/awk/awk.ts';
import { CONTAINER_COMMANDS } from '#terminal/shell/commands/containers.ts';
import { printError, print } from '#terminal/shell/exec-context.ts';
import { ARCHIVE_TOOLS } from '#terminal/shell/tools/archive-tools.ts';
import { BYTE_TOOLS } from '#terminal/shell/tools/byte-tools.ts';
import { CALCULATORS } from '#terminal/shell/tools/calculator.ts';
import { COMPARE_TOOLS } from '#terminal/shell/tools/compare-tools.ts';
import { COPY_TOOLS } from '#terminal/shell/tools/copy-tools.ts';
import { FILE_TOOLS } from '#terminal/shell/tools/file-tools.ts';
import { find } from '#terminal/shell/tools/find.ts';
import { jq } from '#terminal/shell/tools/jq/jq.ts';
import { LISTING_TOOLS } from '#terminal/shell/tools/listing-tools.ts';
import { MOVE_TOOLS } from '#terminal/shell/tools/move-tools.ts';
import { LINE_TOOLS } from '#terminal/shell/tools/text/line-tools.ts';
import { MACHINE_TOOLS } from '#terminal/shell/tools/machine-tools.ts';
import { openssl } from '#terminal/shell/tools/openssl.ts';
import { grep } from '#terminal/shell/tools/text/grep.ts';
import { sed } from '#terminal/shell/tools/text/sed.ts';
import { etcdCommand } from '#terminal/shell/commands/server-command.ts';
import { WRAPPERS } from '#terminal/shell/commands/wrappers.ts';
import { DUMP_TOOLS } from '#terminal/shell/tools/dump-tools.ts';
import { SIZE_TOOLS } from '#terminal/shell/tools/size-tools.ts';
import { getopt } from '#terminal/shell/commands/getopt.ts';
import { xargs } from '#terminal/shell/commands/xargs.ts';
import { INSTALL_TOOLS } from '#terminal/shell/tools/install-tools.ts';
import { USAGE_TOOLS } from '#terminal/shell/tools/disk-usage.ts';
import { wget } from '#terminal/shell/tools/wget.ts';

/**
 * Implements `which`, `type`, `hash` and `command -v`.
 * @param isShellCommand Returns whether the shell implements a command.
 */
const whichCommand = (
  isShellCommand: (name: string) => boolean,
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
      if (
        kind === 'file' &&
        !shared.host.programs.includes(bare) &&
        !isShellCommand(bare) &&
        !isScript
      ) {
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

const which = whichCommand(
  (name) => findCommand(name) !== undefined,
  (name) => Object.hasOwn(BUILTINS, name),
);

/**
 * Text tools and wrappers. They can also run as standalone programs when a simulated program spawns
 * one.
 */
export const TOOLS: Readonly<Record<string, ShellCommand>> = {
  ...LINE_TOOLS,
  ...BYTE_TOOLS,
  ...DUMP_TOOLS,
  ...SIZE_TOOLS,
  ...FILE_TOOLS,
  ...MOVE_TOOLS,
  ...LISTING_TOOLS,
  ...MACHINE_TOOLS,
  find,
  ...CALCULATORS,
  ...COPY_TOOLS,
  ...COMPARE_TOOLS,
  ...ARCHIVE_TOOLS,
  ...WRAPPERS,
  ...CONTAINER_COMMANDS,
  ...PROCESS_COMMANDS,
  ...STUB_COMMANDS,
  grep,
  egrep: (frame, args, name) => grep(frame, ['-E', ...args], name),
  fgrep: (frame, args, name) => grep(frame, ['-F', ...args], name),
  sed,
  awk,
  gawk: awk,
  jq,
  openssl,
  which,
  type: which,
  hash: which,
  // `command NAME` is handled in simple.ts.
  command: (frame, args, name) =>
    args[0] === '-p' || args[0] === '--'
      ? frame.command(['command', ...args.slice(1)], frame)
      : which(frame, args, name),
  getopt,
  wget,
  ...INSTALL_TOOLS,
  ...USAGE_TOOLS,
  xargs,
};

/** Builtins that modify the shell, plus `etcd`, since only the terminal can start members. */
export const SHELL_COMMANDS: Readonly<Record<string, ShellCommand>> = {
  ...BUILTINS,
  ...JOB_COMMANDS,
  etcd: etcdCommand,
};

export function findCommand(name: string): ShellCommand | undefined {
  if (Object.hasOwn(SHELL_COMMANDS, name)) return SHELL_COMMANDS[name];
  return Object.hasOwn(TOOLS, name) ? TOOLS[name] : undefined;
}
