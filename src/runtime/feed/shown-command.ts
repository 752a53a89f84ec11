/** Formats a recorded command for people to read. The result is not meant to be replayed. */

import { shorten } from '#base/text/shorten.ts';
import { WAIT_FOR_LEADER } from '#base/text/wait-for-leader.ts';
import { maskLine, maskPasswords, maskText, maskVariable } from '#base/text/mask-passwords.ts';
import { formatSimCommand } from '#sim/commands/sim-command-line.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';

export const SHORT_LINE_MAX = 200;

/**
 * Hides passwords, and leaves out the variable that waits for a leader, which means nothing to real
 * etcdctl.
 */
export function formatShownCommand(command: SimCommand): string | undefined {
  // A file's content is no command, and can be megabytes long.
  if (command.type === 'file')
    return formatSimCommand({ ...command, text: maskText(command.text) });
  if (command.type !== 'start') {
    const line = formatSimCommand(command);
    return line && maskLine(line);
  }
  const env = Object.entries(command.env).filter(([name]) => name !== WAIT_FOR_LEADER);
  return formatSimCommand({
    ...command,
    argv: maskPasswords(command.argv),
    env: Object.fromEntries(env.map(([name, value]) => [name, maskVariable(name, value)])),
  });
}

/** Returns the line that identifies a command in a list, or undefined if it has none. */
export function shortCommandLine(command: SimCommand): string | undefined {
  const line = formatShownCommand(command);
  return line === undefined ? undefined : shorten(line, SHORT_LINE_MAX);
}
