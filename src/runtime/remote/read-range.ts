/**
 * Serializable range reads from a real cluster. They are never sorted, because etcd would then read
 * every value.
 */

import type * as v from 'valibot';

import { base64 } from '#base/text/base64.ts';
import type { KeyRange, RangeQuery } from '#protocol/data/data.ts';
import type { GatewayFailure } from '#runtime/remote/gateway.ts';
import { rangeResponseSchema, parseGatewayResponse } from '#runtime/remote/gateway-schemas.ts';
import { readPermitted, type Failed } from '#runtime/remote/readable-ranges.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

type Found = v.InferOutput<typeof rangeResponseSchema>;
export type Kv = Found['kvs'][number];
type Wanted = Omit<RangeQuery, 'type'>;

const NOT_UNDERSTOOD: GatewayFailure = {
  type: 'trouble',
  kind: 'not-etcd',
  detail: 'the response is not from etcd',
};

/** Sends one Range request. A limit of 0 only counts. */
export async function readRangeOf(
  reader: RemoteClusterReader,
  wanted: Wanted,
): Promise<Found | Failed> {
  const { member, key, rangeEnd, revision, limit, keysOnly = false } = wanted;
  const answer = await reader.ask(member, '/v3/kv/range', {
    key: base64(key),
    range_end: base64(rangeEnd),
    revision: String(revision),
    limit: String(limit),
    serializable: true,
    keys_only: keysOnly,
    count_only: limit === 0,
  });
  // Keys and values may be a mebibyte each, and then fewer of them fit. A page needs two keys to
  // advance.
  if (answer.type === 'trouble' && answer.kind === 'too-large' && limit > 2)
    return readRangeOf(reader, { ...wanted, limit: Math.max(2, Math.ceil(limit / 10)) });
  if (answer.type === 'trouble') return { trouble: answer };
  return parseGatewayResponse(rangeResponseSchema, answer.text) ?? { trouble: NOT_UNDERSTOOD };
}

/** Reads ordered ranges as if they were one, at one revision. */
async function readParts(
  reader: RemoteClusterReader,
  wanted: Wanted,
  parts: readonly KeyRange[],
): Promise<Found | Failed> {
  let all: Found | undefined;
  for (const part of parts) {
    const { kvs = [], count = 0 } = all ?? {};
    const revision = wanted.revision || (all?.header.revision ?? 0);
    // After a part that was cut short, further keys would leave a gap.
    const limit = count > kvs.length ? 0 : wanted.limit - kvs.length;
    const found = await readRangeOf(reader, { ...wanted, ...part, revision, limit });
    if ('trouble' in found) return found;
    all = {
      header: all?.header ?? found.header,
      kvs: [...kvs, ...found.kvs],
      count: count + found.count,
    };
  }
  return all ?? { trouble: NOT_UNDERSTOOD };
}

/** Reads the keys of a range that the user may read. */
export const readPermittedRange = (
  reader: RemoteClusterReader,
  wanted: Wanted,
): ReturnType<typeof readPermitted<Found>> =>
  readPermitted(reader, wanted.member, { key: wanted.key, rangeEnd: wanted.rangeEnd }, (parts) =>
    readParts(reader, wanted, parts),
  );
