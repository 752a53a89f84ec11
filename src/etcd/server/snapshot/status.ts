/**
 * What `etcdctl snapshot status` says of a file (etcdutl/snapshot): a hash over every bucket, the newest revision, the
 * number of pairs, the size.
 */

import type { Bytes } from '#base/bytes.ts';
import { metaPairs, otherBuckets } from '#etcd/server/backend/buckets.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { decodeImage } from '#etcd/server/snapshot/image.ts';
import { decodeSnapshotFile } from '#etcd/server/snapshot/file.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { toApiError } from '#etcd/server/responses/kv-messages.ts';
import { OLDEST_STORAGE } from '#etcd/server/state/server-state.ts';

export type SnapshotStatus =
  | {
      readonly type: 'status';
      /** CRC-32C over names, keys and values of all buckets, unlike Hash with the consistent index. */
      readonly hash: number;
      readonly revision: number;
      /** Pairs in all buckets. */
      readonly totalKeys: number;
      /** Bytes of the database. */
      readonly totalSize: number;
      /** What 3.6 looks at besides. */
      readonly newer?: {
        readonly version: string;
        readonly keysHash:
          | { readonly hash: number; readonly revision: number; readonly compactRevision: number }
          | string;
      };
    }
  | { readonly type: 'error'; readonly message: string };

/**
 * Looks at a file, with or without its hash, which is not checked here.
 * @param config whose profile and timing the image is read with
 * @param at up to which revision 3.6 hashes the keys; 0: all
 */
export function snapshotStatus(file: Bytes, config: MemberConfig, at = 0): SnapshotStatus {
  const read = decodeSnapshotFile(file, true);
  if (read.type === 'error') return read;
  const machine = decodeImage(read.image, config);
  const { kv } = machine;
  const others = otherBuckets(machine, versionRules(config).backendHasRaftState);
  const meta = metaPairs(machine, versionRules(config).backendHasRaftState);
  const marks = (kv.finishedCompactRevision >= 0 ? 1 : 0) + (kv.compactRevision >= 0 ? 1 : 0);
  const pairs = others.reduce(
    (sum, bucket) => sum + bucket.pairs.length,
    meta.length + marks + kv.storedRevisions,
  );
  const revision = kv.currentRevision > 1 ? kv.currentRevision : 0;
  const status = {
    type: 'status',
    hash: kv.hashBackend(others, meta),
    revision,
    totalKeys: pairs,
    totalSize: read.databaseBytes,
  } as const;
  if (!versionRules(config).hasStorageVersion) return status;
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
  // 3.6 counts the keys that exist. A database of 3.5 does not say its version.
  const keys = kv.range({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), countOnly: true });
  return {
    ...status,
    totalKeys: keys.type === 'range' ? keys.count : 0,
    newer: { version: version > OLDEST_STORAGE ? version : '', keysHash },
  };
}
