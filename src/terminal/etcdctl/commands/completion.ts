/**
 * `completion SHELL`. The playground's terminal has built-in completion, so the printed script does
 * nothing when sourced.
 */

import type { Command } from '#terminal/etcdctl/command.ts';
import { exit, type Script, type ScriptContext } from '#terminal/etcdctl/script.ts';

function* completion(ctx: ScriptContext): Script {
  yield* [];
  ctx.stdout(
    '# Nothing to source: this terminal completes commands, flags and keys by itself. Press Tab.\n',
  );
  return exit();
}

export const completionCommand: Command = {
  name: 'completion',
  use: '',
  short: 'Prints completions for a shell',
  flags: [],
  children: ['bash', 'fish', 'powershell', 'zsh'].map((shell) => ({
    name: shell,
    use: '',
    short: `Prints completions for ${shell}`,
    flags: [],
    run: completion,
    takesNone: true as const,
  })),
};
