/**
 * Generates a scenario that seeds a new cluster with a remote cluster's keys. Revisions and leases
 * are not preserved.
 */

import { base64 } from '#base/text/base64.ts';
import type { Bytes } from '#base/bytes.ts';
import { PROFILES } from '#base/etcd-version.ts';

/** Limits per transaction, below etcd's 128 operations and well below its request size limit. */
const PUTS_MAX = 100;
const PUTS_BYTES_MAX = 256 * 1024;
const MEMBERS = [1, 3, 5, 7];

export interface KeysToScenarioOptions {
  readonly keys: readonly { readonly key: Bytes; readonly value: Bytes }[];
  /** Maximum total size of keys and values. The remaining keys are omitted. */
  readonly bytesMax: number;
  /** Number of voters in the remote cluster. The new cluster matches it as closely as possible. */
  readonly voters: number;
  /** The etcd version, or empty if unknown. */
  readonly version: string;
}

export function keysToScenario({ keys, bytesMax, voters, version }: KeysToScenarioOptions): {
  readonly text: string;
  readonly copied: number;
} {
  const puts: string[] = [];
  let bytes = 0;
  for (const { key, value } of keys) {
    bytes += key.length + value.length;
    if (bytes > bytesMax) break;
    puts.push(JSON.stringify({ request_put: { key: base64(key), value: base64(value) } }));
  }
  const profile = PROFILES.find((each) =>
    version.startsWith(each.split('.').slice(0, 2).join('.')),
  );
  const lines = [
    `play new --nodes ${MEMBERS.find((count) => count >= voters) ?? 7}${profile === undefined ? '' : ` --profile ${profile}`}`,
    'play until leader',
    ...groupsOf(puts).flatMap((group) => [
      `curl -s http://127.0.0.1:2379/v3/kv/txn -d '{"success":[${group.join(',')}]}'`,
      '  expect succeeded',
    ]),
  ];
  return { text: `${lines.join('\n')}\n`, copied: puts.length };
}

function groupsOf(puts: readonly string[]): readonly (readonly string[])[] {
  const groups: string[][] = [];
  let size = Infinity;
  for (const put of puts) {
    const last = groups.at(-1);
    if (last === undefined || last.length === PUTS_MAX || size + put.length > PUTS_BYTES_MAX) {
      groups.push([put]);
      size = put.length;
    } else {
      last.push(put);
      size += put.length;
    }
  }
  return groups;
}
