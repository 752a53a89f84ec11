/**
 * Keys of a real cluster as a scenario file: a new cluster begins with them, at revisions of its own and without their
 * leases.
 */

import { base64 } from '#base/text/base64.ts';
import type { Bytes } from '#base/bytes.ts';
import { PROFILES } from '#base/etcd-version.ts';

/** Of one transaction: fewer than etcd allows (128), and far below what a request may have. */
const PUTS_MAX = 100;
const PUTS_BYTES_MAX = 256 * 1024;
const MEMBERS = [1, 3, 5, 7];

export interface CopiedKeys {
  readonly keys: readonly { readonly key: Bytes; readonly value: Bytes }[];
  /** Of keys and values together: what comes behind is left out. */
  readonly bytesMax: number;
  /** Of the real cluster; the new one has as many, as near as there can be. */
  readonly voters: number;
  /** Of etcd; empty if it is not known. */
  readonly version: string;
}

export function copiedKeys({ keys, bytesMax, voters, version }: CopiedKeys): {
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
