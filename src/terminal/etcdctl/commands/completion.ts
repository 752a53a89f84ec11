/**
 * `completion SHELL`. The playground's terminal has built-in completion, so the printed script does
 * nothing when sourced.
 */

import { clientRules } from '#etcd/api/releases/rules.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { exit, type Script, type ScriptContext } from '#terminal/etcdctl/script.ts';

function* completion(ctx: ScriptContext): Script {
  yield* [];
  ctx.stdout(
    '# Nothing to source: this terminal completes commands, flags and keys by itself. Press Tab.\n',
  );
  return exit();
}

const SHELLS = ['bash', 'fish', 'powershell', 'zsh'];

/** Returns the command. The shell is an argument in 3.6, and a subcommand before. */
export const completionCommand = (profile: string): Command => ({
  name: 'completion',
  short: 'Prints completions for a shell',
  flags: [],
  ...(clientRules(profile).completionTakesShell
    ? { use: '[bash|zsh|fish|powershell]', run: completion, takesOne: SHELLS }
    : {
        use: '',
        children: SHELLS.map((shell) => ({
          name: shell,
          use: '',
          short: `Prints completions for ${shell}`,
          flags: [],
          run: completion,
          takesNone: true as const,
        })),
      }),
});
