/** Usage text with cobra's standard layout and our own wording. */

import { commandAt, type Command } from '#terminal/etcdctl/command.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import { alignedRows, HELP_FLAG, typedFlagLine } from '#terminal/etcdctl/help.ts';

/** A heading in the list of a program's commands. */
export interface CommandGroup {
  readonly title: string;
  readonly names: readonly string[];
}

interface UsageOptions {
  /** The global flags to show. If they are hidden, so is the `--help` of the program itself. */
  readonly globals: readonly FlagSpec[] | 'hidden';
  /** Groups of the top-level commands. Commands in none of them are listed last. */
  readonly groups?: readonly CommandGroup[];
}

const byName = (a: { readonly name: string }, b: { readonly name: string }): number =>
  a.name < b.name ? -1 : 1;

export const flagUsages = (flags: readonly FlagSpec[]): string =>
  alignedRows(flags.toSorted(byName).map(typedFlagLine), 3);

const section = (title: string, body: string): readonly string[] =>
  body === '' ? [] : [`${title}\n${body}`];

function commandSections(
  commands: readonly Pick<Command, 'name' | 'short'>[],
  groups: readonly CommandGroup[],
): readonly string[] {
  const width = Math.max(11, ...commands.map(({ name }) => name.length));
  const list = (group: CommandGroup | undefined): string =>
    commands
      .filter(({ name }) => groups.find(({ names }) => names.includes(name)) === group)
      .toSorted(byName)
      .map(({ name, short }) => `  ${name.padEnd(width)} ${short}\n`)
      .join('');
  return [
    ...groups.flatMap((group) => section(group.title, list(group))),
    ...section(
      groups.length === 0 ? 'Available Commands:' : 'Additional Commands:',
      list(undefined),
    ),
  ];
}

/** @param path The command path, or [] for the program itself. */
export function cobraUsage(
  root: Command,
  path: readonly string[],
  { globals, groups = [] }: UsageOptions,
): string {
  const command = commandAt(root, path) ?? root;
  const name = [root.name, ...path].join(' ');
  const isRoot = path.length === 0;
  const own = [...command.flags, { ...HELP_FLAG, usage: `help for ${command.name}` }];
  const shown = globals === 'hidden' ? [] : globals;
  const flags = isRoot
    ? section('Flags:', globals === 'hidden' ? '' : flagUsages([...own, ...shown]))
    : [...section('Flags:', flagUsages(own)), ...section('Global Flags:', flagUsages(shown))];
  if (command.children === undefined) {
    const use = [name, command.use, '[flags]'].filter((word) => word !== '').join(' ');
    return [`Usage:\n  ${use}\n`, ...flags].join('\n');
  }
  const children = command.children.filter(({ isHidden }) => isHidden !== true);
  return [
    `Usage:\n  ${name} [command]\n`,
    ...(isRoot
      ? commandSections([...children, { name: 'help', short: 'Shows help for a command' }], groups)
      : commandSections(children, [])),
    ...flags,
    `Use "${name} [command] --help" for more information about a command.\n`,
  ].join('\n');
}
