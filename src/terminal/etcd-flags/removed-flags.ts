/** The flags that etcd 3.7 removed, and their replacements. Those already work in 3.6. */

import { flagKindOf, flagNames } from '#terminal/etcd-flags/flag-table.ts';
import { gateOf } from '#etcd/api/settings/gates.ts';

export type Replacement =
  | { readonly type: 'flag' | 'gate'; readonly name: string }
  /** The flags of v2 discovery. v3 discovery is a different service. */
  | { readonly type: 'none' };

function replacementFor(flag: string): Replacement {
  const gate = gateOf(flag);
  if (gate !== undefined) return { type: 'gate', name: gate };
  const name = flag.replace(/^experimental-/, '');
  return name === flag ? { type: 'none' } : { type: 'flag', name };
}

export const REMOVED_FLAGS: ReadonlyMap<string, Replacement> = new Map(
  flagNames('3.6')
    .filter((name) => flagKindOf(name, '3.7') === undefined)
    .map((name) => [name, replacementFor(name)]),
);
