/** etcdctl commands that belong to no group. */

import { clientRules } from '#etcd/api/releases/rules.ts';
import { checkCommand } from '#terminal/etcdctl/commands/check-command.ts';
import { completionCommand } from '#terminal/etcdctl/commands/completion.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { makeMirrorCommand } from '#terminal/etcdctl/commands/make-mirror.ts';
import { Exit, fail, type Script, type ScriptContext } from '#terminal/etcdctl/script.ts';

function* migrate(ctx: ScriptContext): Script {
  yield* [];
  ctx.stdout('using default transformer\n');
  return fail(Exit.Error, 'open member/snap: no such file or directory');
}

export const otherCommands = (profile: string): readonly Command[] => [
  makeMirrorCommand(profile),
  ...(clientRules(profile).hasMigrate
    ? [
        {
          name: 'migrate',
          use: '',
          short: 'Moves keys of the v2 store to v3',
          flags: [],
          run: migrate,
        },
      ]
    : []),
  checkCommand,
  completionCommand(profile),
];
