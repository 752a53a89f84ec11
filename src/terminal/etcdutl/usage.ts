/**
 * etcdutl's usage text, with cobra's layout and our own wording. etcdctl uses a different layout
 * (`src/terminal/etcdctl/help.ts`).
 */

import { commandAt, type Command } from '#terminal/etcdctl/command.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import { alignedRows, typedFlagLine } from '#terminal/etcdctl/help.ts';

const flagList = (flags: readonly FlagSpec[]): string =>
  alignedRows(flags.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map(typedFlagLine), 3);

/** @param path The command path, or [] for etcdutl itself. */
export function usageOf(
  root: Command,
  path: readonly string[],
  globals: readonly FlagSpec[],
): string {
  const command = commandAt(root, path) ?? root;
  const name = [root.name, ...path].join(' ');
  const help: FlagSpec = {
    name: 'help',
    shorthand: 'h',
    type: 'bool',
    defaultValue: 'false',
    usage: `help for ${command.name}`,
  };
  const { children } = command;
  if (children === undefined)
    return `Usage:\n  ${[name, command.use, '[flags]'].filter((word) => word !== '').join(' ')}\n\nFlags:\n${flagList([...command.flags, help])}\nGlobal Flags:\n${flagList(globals)}`;
  const known: readonly (readonly [string, string])[] = children
    .filter(({ isHidden }) => isHidden !== true)
    .map((child) => [child.name, child.short]);
  const listed = path.length > 0 ? known : [...known, ['help', 'Explains a command'] as const];
  const width = Math.max(11, ...listed.map(([left]) => left.length));
  const commands = listed
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([left, right]) => `  ${left.padEnd(width)} ${right}\n`)
    .join('');
  const flags =
    path.length === 0
      ? `Flags:\n${flagList([...globals, help])}`
      : `Flags:\n${flagList([help])}\nGlobal Flags:\n${flagList(globals)}`;
  return `Usage:\n  ${name} [command]\n\nAvailable Commands:\n${commands}\n${flags}\nUse "${name} [command] --help" for more information about a command.\n`;
}
