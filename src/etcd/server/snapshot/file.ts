/**
 * Writes backend snapshot files, as streamed by Maintenance.Snapshot and saved by `etcdctl snapshot
 * save`. As in etcd, a file is a bbolt database followed by its SHA-256. A plain copy of the
 * database has no hash.
 */

import { sha256 } from '@noble/hashes/sha2.js';
import type { Bytes } from '#base/bytes.ts';
import { writeBolt } from '#base/files/bolt-writer.ts';
import { Writer } from '#base/codec.ts';
import { COST, piecesOf, workThrough, type Work } from '#base/work.ts';
import { allBuckets } from '#etcd/server/backend/buckets.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import type { StateMachine } from '#etcd/server/state/server-state.ts';

/**
 * Encodes a state machine as a database file. The file has the modeled database size, unless the
 * buckets that the model leaves out, such as leases, need more.
 */
export const encodeDatabase = (machine: StateMachine, config: MemberConfig): Work<Bytes> =>
  writeBolt(allBuckets(machine, config), machine.kv.size.bytes);

/** Appends the hash to a database to form a snapshot file. */
export function* encodeSnapshotFile(database: Bytes): Work<Bytes> {
  const hash = sha256.create();
  const file = new Writer(database.length + hash.outputLen);
  yield* workThrough(piecesOf(database), (piece) => {
    hash.update(piece);
    file.raw(piece);
    return piece.length * (COST.sha256Byte + COST.copyByte);
  });
  return file.raw(hash.digest()).view();
}
