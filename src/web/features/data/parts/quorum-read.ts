/** The result of a linearizable `etcdctl get --prefix … -w json`. */

import { fromBase64 } from '#base/text/base64.ts';
import { fieldsOf } from '#base/serializable.ts';
import type { Bytes } from '#base/bytes.ts';
import type { StoredKey } from '#protocol/data/data.ts';

export interface QuorumRead {
  readonly revision: number;
  readonly keys: readonly StoredKey[];
}

const number = (value: unknown): number => (typeof value === 'number' ? value : 0);
const text = (value: unknown): string => (typeof value === 'string' ? value : '');

function bytesOf(value: unknown): Bytes {
  const read = fromBase64(text(value));
  return read.type === 'ok' ? read.bytes : new Uint8Array(0);
}

/** etcdctl prints 64-bit lease IDs as numbers, which `JSON.parse` would round. */
const quoteLeaseIds = (json: string): string => json.replaceAll(/"lease":(-?\d+)/g, '"lease":"$1"');
const leaseOf = (value: unknown): string =>
  typeof value === 'string' && value !== '0' ? BigInt(value).toString(16) : '';

/** Parses the output, or returns undefined if it is not valid. */
export function parseQuorumRead(output: string): QuorumRead | undefined {
  try {
    const answer = fieldsOf(JSON.parse(quoteLeaseIds(output)));
    const kvs: readonly unknown[] = Array.isArray(answer['kvs']) ? answer['kvs'] : [];
    return {
      revision: number(fieldsOf(answer['header'])['revision']),
      keys: kvs.map((each) => {
        const kv = fieldsOf(each);
        const value = bytesOf(kv['value']);
        return {
          key: bytesOf(kv['key']),
          value,
          size: value.length,
          createRevision: number(kv['create_revision']),
          modRevision: number(kv['mod_revision']),
          version: number(kv['version']),
          lease: leaseOf(kv['lease']),
        };
      }),
    };
  } catch {
    return undefined;
  }
}
