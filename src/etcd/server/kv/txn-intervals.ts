/**
 * Detects whether one branch of a transaction writes a key twice, through two puts or a put inside
 * a deleted range (checkIntervals in v3rpc/key.go). The two branches of a nested transaction may
 * put the same key, since only one runs. Deletes may overlap.
 */

import type { RequestOp } from '#etcd/api/gen/rpc.ts';
import type { Bytes } from '#base/bytes.ts';
import { bytesToKey, isInRange, keyRange, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';

interface Writes {
  readonly puts: Set<string>;
  readonly deletes: ByteKeyRange[];
}

export const hasOverlappingWrites = (ops: readonly RequestOp[]): boolean =>
  writesOf(ops) === undefined;

/**
 * A range end of one zero byte means "all keys from here", but etcd's interval tree treats it as
 * ending before the key, so the interval is empty (confirmed by recording).
 */
const isFromKey = (rangeEnd: Bytes): boolean => rangeEnd.length === 1 && rangeEnd[0] === 0;

/** Collects the operations' writes. Returns undefined if they overlap. */
function writesOf(ops: readonly RequestOp[]): Writes | undefined {
  const deletes: ByteKeyRange[] = [];
  for (const { request } of ops) {
    if (request?.type === 'requestDeleteRange' && !isFromKey(request.value.rangeEnd))
      deletes.push(keyRange(request.value.key, request.value.rangeEnd));
  }
  const puts = new Set<string>();
  const isDeleted = (key: string): boolean => deletes.some((range) => isInRange(key, range));

  for (const { request } of ops) {
    if (request?.type !== 'requestTxn') continue;
    const then = writesOf(request.value.success);
    const otherwise = writesOf(request.value.failure);
    if (then === undefined || otherwise === undefined) return undefined;
    for (const key of then.puts) {
      if (puts.has(key) || isDeleted(key)) return undefined;
      puts.add(key);
    }
    for (const key of otherwise.puts) {
      if ((puts.has(key) && !then.puts.has(key)) || isDeleted(key)) return undefined;
      puts.add(key);
    }
    deletes.push(...then.deletes, ...otherwise.deletes);
  }

  for (const { request } of ops) {
    if (request?.type !== 'requestPut') continue;
    const key = bytesToKey(request.value.key);
    if (puts.has(key) || isDeleted(key)) return undefined;
    puts.add(key);
  }
  return { puts, deletes };
}
