/** Formats a simulator command as the user would type it. */

import { launchArgv } from '#terminal/launch-line.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import { formatRecordedCommand } from '#terminal/recorded-command.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { formatFault } from '#sim/faults/registry.ts';
import { flattenSettings } from '#etcd/api/settings/values.ts';
import { formatFlag } from '#terminal/play/play-flags.ts';
import { START_SETTINGS } from '#terminal/play/play-settings.ts';

/**
 * Formats a script line that parses back to exactly the same command. It includes details that
 * users can omit: process, client, terminal width and input.
 */
export function formatScriptLine(command: SimCommand): string {
  switch (command.type) {
    case 'start':
    case 'stdin':
    case 'signal':
    case 'file':
    case 'launch':
      return formatRecordedCommand(command);
    default:
      return formatSimCommand(command) ?? '';
  }
}

/**
 * Formats a command as typed. Returns undefined for stdin and signals, which have no command line.
 */
export function formatSimCommand(command: SimCommand): string | undefined {
  switch (command.type) {
    case 'launch':
      return quoteWords(launchArgv(command.flags));
    case 'start-member':
      return startLine(command);
    case 'start':
      return quoteWords([
        ...Object.entries(command.env).map(([name, value]) => `${name}=${value}`),
        ...command.argv,
      ]);
    case 'file':
      return fileLine(command);
    case 'stdin':
    case 'signal':
      return undefined;
    default:
      return formatFault(command);
  }
}

function fileLine({
  action,
  path,
  text,
  base64,
}: Extract<SimCommand, { readonly type: 'file' }>): string {
  switch (action) {
    case 'write':
    case 'append': {
      const to = `${action === 'write' ? '>' : '>>'} ${quoteWords([path])}`;
      return base64
        ? `echo ${quoteWords([text])} | base64 -d ${to}`
        : `printf %s ${quoteWords([text])} ${to}`;
    }
    case 'remove':
      return `rm -r ${quoteWords([path])}`;
    case 'mkdir':
      return `mkdir -p ${quoteWords([path])}`;
    case 'rename':
      return `mv ${quoteWords([path, text])}`;
  }
}

function startLine({
  node,
  changes,
}: Extract<SimCommand, { readonly type: 'start-member' }>): string {
  const flags: string[] = [];
  if (changes.forceNewCluster !== undefined)
    flags.push(`--force-new-cluster${changes.forceNewCluster ? '' : '=false'}`);
  const values = flattenSettings(changes);
  for (const { field, playFlag, kind } of START_SETTINGS) {
    const value = values[field];
    if (typeof value === 'boolean') flags.push(`--${playFlag}=${value}`);
    if (typeof value === 'number') flags.push(formatFlag(playFlag, kind, value));
  }
  return [`play start ${node}`, ...flags].join(' ');
}
