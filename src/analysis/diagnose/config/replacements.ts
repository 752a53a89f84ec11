/** Spells out the replacements for the flags that etcd 3.7 removed. */

import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { parseBool } from '#base/text/go-bool.ts';
import { variableOf } from '#terminal/etcd-flags/flag-values.ts';
import { REMOVED_FLAGS } from '#terminal/etcd-flags/removed-flags.ts';

export interface RemovedSetting {
  readonly name: string;
  /** etcd rejects an unknown flag, but ignores an unknown variable or key of a file. */
  readonly source: 'flag' | 'variable' | 'key';
  readonly value?: string | undefined;
}

/** Returns a member's settings that 3.7 no longer has. */
export function removedSettingsOf({ origins, flags, process }: ConfiguredMember): RemovedSetting[] {
  const sourceOf = (name: string): RemovedSetting['source'] => {
    if (process.configFile !== undefined) return 'key';
    const isFlag = process.args.some(({ text }) => /^--?([^=]+)/.exec(text)?.[1] === name);
    return isFlag ? 'flag' : 'variable';
  };
  return Object.keys(origins)
    .filter((name) => REMOVED_FLAGS.has(name))
    .map((name) => ({ name, source: sourceOf(name), value: flags[name] }));
}

const spell = (name: string, source: RemovedSetting['source']): string =>
  ({ flag: `--${name}`, variable: variableOf(name), key: name })[source];

const joined = (words: readonly string[]): string | undefined =>
  words.length === 0 ? undefined : words.join(', ');

/** Returns the values for the advice. They contain no text from the input. */
export function replacementValues(settings: readonly RemovedSetting[]): Values {
  const rows = settings.flatMap(({ name, source, value = '' }) => {
    const replacement = REMOVED_FLAGS.get(name);
    const isOn = parseBool(value) ?? true;
    return replacement === undefined
      ? []
      : { ...replacement, old: spell(name, source), source, isOn };
  });
  const oldNames = (type?: string): string | undefined =>
    joined(rows.filter((row) => row.type === (type ?? row.type)).map(({ old }) => old));
  const gates = rows.flatMap((row) => (row.type === 'gate' ? `${row.name}=${row.isOn}` : []));
  const source = rows.find(({ type }) => type === 'gate')?.source;
  return {
    removed: oldNames(),
    renamed: oldNames('flag'),
    newNames: joined(
      rows.flatMap((row) => (row.type === 'flag' ? spell(row.name, row.source) : [])),
    ),
    gated: oldNames('gate'),
    gates:
      source &&
      `${spell('feature-gates', source)}${source === 'key' ? ': ' : '='}${gates.join(',')}`,
    obsolete: oldNames('none'),
  };
}
