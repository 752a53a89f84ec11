import { splitPrefix } from '#protocol/course/command-prefix.ts';

/** Matches simulator commands, which teach nothing about etcd, and a command's input. */
const HIDDEN = /^(?:(?:play|wait|expect)\b|<|$)/u;

/** Matches the one simulator command that stands for an etcd flag which the course teaches. */
const FORCED_START = /^play start (\S+) --force-new-cluster$/u;

/** Returns the shell commands to show under an action. */
export const commandsOfAction = (lines: readonly string[]): readonly string[] =>
  lines
    .map((line) =>
      splitPrefix(line.trim()).command.replace(
        FORCED_START,
        'etcd --name $1 … --force-new-cluster',
      ),
    )
    .filter((line) => !HIDDEN.test(line));

/** Returns the commands of each action, or none where a different action would show the same. */
export function distinctCommands(
  actions: readonly { readonly lines: readonly string[] }[],
): readonly (readonly string[])[] {
  const all = actions.map(({ lines }) => commandsOfAction(lines));
  return all.map((commands) =>
    all.filter((other) => other.join('\n') === commands.join('\n')).length > 1 ? [] : commands,
  );
}
