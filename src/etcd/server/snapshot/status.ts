/**
 * Result of `etcdctl snapshot status` (etcdutl/snapshot): a hash of all buckets, the latest
 * revision, the key count and the size.
 */

import type { Bytes } from '#base/bytes.ts';
import { finish } from '#base/work.ts';
import { hashBuckets } from '#etcd/mvcc/hash.ts';
import { counterAt } from '#etcd/server/snapshot/load-buckets.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { decodeSnapshotFile } from '#etcd/server/snapshot/read-file.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { toApiError } from '#etcd/server/responses/kv-messages.ts';
import { OLDEST_STORAGE } from '#etcd/server/state/server-state.ts';

export type SnapshotStatus =
  | {
      readonly type: 'status';
      /**
       * CRC-32C of the names, keys and values of all buckets. Unlike Hash, it includes the
       * consistent index.
       */
      readonly hash: number;
      readonly revision: number;
      /** Number of key-value pairs in all buckets. */
      readonly totalKeys: number;
      /** Database size in bytes. */
      readonly totalSize: number;
      /** Fields added in 3.6. */
      readonly newer?: {
        readonly version: string;
        readonly keysHash:
          | { readonly hash: number; readonly revision: number; readonly compactRevision: number }
          | string;
      };
    }
  | { readonly type: 'error'; readonly message: string };

/**
 * Computes the status of a snapshot file. A trailing hash is optional and is not verified.
 * @param config supplies the profile and timing used to read the file
 * @param at the revision up to which 3.6 hashes keys, or 0 for all
 */
export function snapshotStatus(file: Bytes, config: MemberConfig, at = 0): SnapshotStatus {
  const read = decodeSnapshotFile(file, config, true);
  if (read.type === 'error') return read;
  const { machine, buckets } = read;
  const { kv } = machine;
  const newest = buckets.find(({ name }) => name === 'key')?.pairs.at(-1);
  const status = {
    type: 'status',
    hash: finish(hashBuckets(buckets)),
    revision: newest === undefined ? 0 : counterAt(newest.key),
    totalKeys: buckets.reduce((sum, { pairs }) => sum + pairs.length, 0),
    totalSize: read.databaseBytes,
  } as const;
  if (!versionRules(config).inspectsSnapshotKeys) return status;
  const hashed = kv.hashKv(at);
  const keysHash =
    hashed.type === 'hash'
      ? {
          hash: hashed.hash,
          revision: at === 0 ? kv.currentRevision : at,
          compactRevision: hashed.compactRevision,
        }
      : toApiError(hashed).message;
  const { version = '' } = machine.cluster;
  // 3.6 counts live keys. A 3.5 database does not record its version.
  const keys = kv.range({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), countOnly: true });
  return {
    ...status,
    totalKeys: keys.type === 'range' ? keys.count : 0,
    newer: { version: version > OLDEST_STORAGE ? version : '', keysHash },
  };
}
