/** Separates etcd's flags from the playground's own arguments. */

import { PROFILES } from '#base/etcd-version.ts';
import { ownValue } from '#base/text/own-value.ts';
import { flagKindOf } from '#terminal/etcd-flags/flag-table.ts';

/**
 * A flag that both have, such as `--auto-tls`, counts as etcd's only in the forms that the
 * playground's parser rejects: with one dash, or as a boolean with a value.
 */
export function splitEtcdFlags(
  args: readonly string[],
  options: Readonly<Record<string, { readonly type: string }>>,
): { readonly own: string[]; readonly flags: readonly string[] } {
  const own: string[] = [];
  const flags: string[] = [];
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, dashes, name = '', equals] = /^(--?)([^=]+)(=)?/.exec(word) ?? [];
    const type = dashes === '--' ? ownValue(options, name)?.type : undefined;
    const isPlaygroundFlag = type === 'string' || (type === 'boolean' && equals === undefined);
    const kind = isPlaygroundFlag
      ? undefined
      : PROFILES.map((profile) => flagKindOf(name, profile)).find(Boolean);
    const takesValue =
      kind === undefined ? type === 'string' : kind !== 'bool' && kind !== 'ignored';
    const value = takesValue && equals === undefined ? rest.splice(0, 1) : [];
    (kind === undefined ? own : flags).push(word, ...value);
  }
  return { own, flags };
}
