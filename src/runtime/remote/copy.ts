/** Copies a remote cluster's keys to seed a simulated cluster. */

import { keysToScenario } from '#sim/scenario/keys-to-scenario.ts';
import type { CopyResponse, CopyQuery } from '#protocol/remote.ts';
import { keyAfter, prefixRange } from '#protocol/data/key-range.ts';
import { COPY_BYTES_MAX, COPY_KEYS_MAX } from '#protocol/data/snapshot.ts';
import type { GatewayFailure } from '#runtime/remote/gateway.ts';
import { readPermittedRange, type Kv } from '#runtime/remote/read-range.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';

/**
 * Values per request. Reading stops once the copy is full, so at most this many are read in vain.
 */
const BATCH = 20;

const failed = ({ detail }: GatewayFailure): CopyResponse => ({
  text: '',
  copied: 0,
  count: 0,
  error: detail,
});

export async function copyKeys(
  reader: RemoteClusterReader,
  { member, prefix }: CopyQuery,
): Promise<CopyResponse> {
  const wanted = {
    member,
    ...prefixRange(prefix),
    revision: 0,
    limit: COPY_KEYS_MAX,
    keysOnly: true,
  };
  const { result: listed } = await readPermittedRange(reader, wanted);
  if ('trouble' in listed) return failed(listed.trouble);
  const { revision } = listed.header;
  const keys: Kv[] = [];
  for (let bytes = 0; bytes <= COPY_BYTES_MAX;) {
    const batch = listed.kvs.slice(keys.length, keys.length + BATCH);
    const [first, last] = [batch[0], batch.at(-1)];
    if (first === undefined || last === undefined) break;
    const { result } = await readPermittedRange(reader, {
      member,
      key: first.key,
      rangeEnd: keyAfter(last.key),
      revision,
      limit: BATCH,
    });
    if ('trouble' in result) return failed(result.trouble);
    if (result.kvs.length === 0) break;
    keys.push(...result.kvs);
    for (const { key, value } of result.kvs) bytes += key.length + value.length;
  }
  const { members } = await reader.look();
  const voters = members.filter(({ isLearner }) => !isLearner).length;
  const version = members.find(({ id }) => id === member)?.status?.version ?? '';
  const { text, copied } = keysToScenario({ keys, bytesMax: COPY_BYTES_MAX, voters, version });
  return { text, copied, count: listed.count, error: undefined };
}
