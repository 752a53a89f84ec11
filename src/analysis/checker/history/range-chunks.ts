/** Merges the chunks of a KV.RangeStream call into the response of a range. */

import type { Bytes } from '#base/bytes.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { BinaryReader } from '#etcd/api/wire.ts';
import { bytesToKey } from '#etcd/mvcc/keys/byte-key.ts';
import { toVersion } from '#analysis/checker/history/decode.ts';
import type {
  KeyVersion,
  OperationResponse,
  StreamedKeys,
} from '#analysis/checker/history/operations.ts';

/** The size of the first keys and values of a stream that the live checks look at in full. */
export const LIVE_STREAM_BYTES_MAX = 1024 * 1024;
/** An estimate of a key's metadata, so that a limit on bytes also limits the number of keys. */
const OVERHEAD_BYTES = 100;

/** The chunks so far, as plain data. Mutable, and stored in checkpoints. */
export interface MergedChunks {
  readonly kvs: KeyVersion[];
  keptBytes: number;
  sent: number;
  lastKey: string;
  misplaced: StreamedKeys['misplaced'];
}

export const noChunks = (): MergedChunks => ({
  kvs: [],
  keptBytes: 0,
  sent: 0,
  lastKey: '',
  misplaced: undefined,
});

/**
 * Adds a chunk, and returns the response that the call has if this is its last one.
 * @param bytesMax keys after this many bytes are only counted and checked for their order
 * @throws WireError
 */
export function mergeChunk(merged: MergedChunks, body: Bytes, bytesMax: number): OperationResponse {
  const chunk = KVService.RangeStream.response.decode(new BinaryReader(body, 'view')).rangeResponse;
  for (const kv of chunk?.kvs ?? []) {
    const key = bytesToKey(kv.key);
    if (key <= merged.lastKey) merged.misplaced ??= { key, after: merged.lastKey };
    merged.lastKey = key;
    merged.sent++;
    if (merged.keptBytes >= bytesMax) continue;
    merged.kvs.push(toVersion(kv));
    merged.keptBytes += kv.key.length + kv.value.length + OVERHEAD_BYTES;
  }
  const { kvs, sent, misplaced } = merged;
  const [count, more] = [Number(chunk?.count ?? 0n), chunk?.more ?? false];
  return {
    type: 'txn',
    revision: Number(chunk?.header?.revision ?? 0n),
    succeeded: true,
    results: [{ type: 'range', kvs, count, more, streamed: { sent, misplaced } }],
  };
}
