/** Help output with etcdctl's layout and our own wording. */

import { elementAt } from '#base/assert.ts';
import { commandAt, type Command } from '#terminal/etcdctl/command.ts';
import { formatFlagDefault, type FlagSpec } from '#terminal/etcdctl/flags.ts';

const flagLine = (f: FlagSpec): readonly [string, string] => [
  `${f.shorthand === undefined ? '      ' : `  -${f.shorthand}, `}--${f.name}${f.type === 'bool' ? formatFlagDefault(f) : `=${formatFlagDefault(f)}`}`,
  f.usage,
];

/** Formats rows as two aligned columns. */
export function alignedRows(rows: readonly (readonly [string, string])[], gap = 4): string {
  const width = Math.max(0, ...rows.map(([left]) => left.length));
  return rows.map(([left, right]) => `${left.padEnd(width + gap)}${right}\n`).join('');
}

/** Lists all commands under a group by full name. */
function listed(command: Command, path: readonly string[]): readonly (readonly [string, string])[] {
  return (command.children ?? [])
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((c): readonly (readonly [string, string])[] => {
      const full = [...path, c.name];
      return c.children === undefined ? [[`\t${full.join(' ')}`, c.short]] : listed(c, full);
    });
}

export const HELP_FLAG: FlagSpec = {
  name: 'help',
  shorthand: 'h',
  type: 'bool',
  defaultValue: 'false',
  usage: 'print this help',
};

/** Formats a flag as 3.5 does, with its type and any non-zero default. */
export function typedFlagLine(f: FlagSpec): readonly [string, string] {
  const left = `${f.shorthand === undefined ? '      ' : `  -${f.shorthand}, `}--${f.name}${f.type === 'bool' ? '' : ` ${f.type === 'int64' ? 'int' : f.type}`}`;
  const isNothing =
    ['', '0', 'false'].includes(f.defaultValue) && !(f.type === 'string' && f.defaultValue !== '');
  const shown = f.type === 'bool' ? f.defaultValue : formatFlagDefault(f);
  return [left, isNothing ? f.usage : `${f.usage} (default ${shown})`];
}

/** Formats the usage of a request inside a transaction, shown when one of its flags is invalid. */
export function usageText(use: string, flags: readonly FlagSpec[], isDetailed: boolean): string {
  const all = [
    ...flags,
    isDetailed ? { ...HELP_FLAG, usage: `help for ${elementAt(use.split(' '), 0)}` } : HELP_FLAG,
  ];
  const rows = all
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(isDetailed ? typedFlagLine : flagLine);
  return `Usage:\n   ${use} [flags]\n\nFlags:\n${alignedRows(rows, isDetailed ? 3 : 4)}\n`;
}

/** @param path The command path, or [] for etcdctl itself. */
export function helpText(
  root: Command,
  path: readonly string[],
  globals: readonly FlagSpec[],
  version: string,
  api: string,
): string {
  const command = commandAt(root, path) ?? root;
  const name = [root.name, ...path].join(' ');
  const out = [`NAME:\n\t${path.length === 0 ? root.name : path.join(' ')} - ${command.short}\n`];
  if (command.children === undefined) out.push(`USAGE:\n\t${name} ${command.use} [flags]\n`);
  else out.push(`USAGE:\n\t${name} ${path.length === 0 ? '[flags]' : command.use}\n`);
  if (path.length === 0) out.push(`VERSION:\n\t${version}\n`, `API VERSION:\n\t${api}\n`);
  if (command.children !== undefined)
    out.push(
      `COMMANDS:\n${alignedRows(listed(command, path).map(([n, s]) => [path.length === 0 ? n : `\t${n.trim().slice(path.join(' ').length + 1)}`, s] as const))}`,
    );
  const own = [...command.flags, HELP_FLAG].toSorted((a, b) => (a.name < b.name ? -1 : 1));
  if (path.length === 0)
    out.push(
      `OPTIONS:\n${alignedRows([...globals, HELP_FLAG].toSorted((a, b) => (a.name < b.name ? -1 : 1)).map(flagLine))}`,
    );
  else
    out.push(
      `OPTIONS:\n${alignedRows(own.map(flagLine))}`,
      `GLOBAL OPTIONS:\n${alignedRows(globals.map(flagLine))}`,
    );
  return `${out.join('\n')}\n`;
}
