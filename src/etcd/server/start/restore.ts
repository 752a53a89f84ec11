/**
 * Builds a data directory from a snapshot file (etcdutl snapshot restore). The snapshot's keys,
 * leases, users and alarms move to a new cluster defined by `--initial-cluster`. Every member is
 * restored from the same file and starts with the same state. The old log, membership and IDs are
 * discarded, so old members cannot participate.
 */

import { logIndex, NO_NODE, term } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { finish } from '#base/work.ts';
import { EMPTY_CONF_STATE } from '#etcd/raft/state.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import { saveSnapshotFile } from '#etcd/wal/snapshot-files.ts';
import { Wal } from '#etcd/wal/wal.ts';
import { bootstrapOf } from '#etcd/server/start/bootstrap.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { bootstrapMembers, type ClusterId } from '#etcd/server/contract/ids.ts';
import { encodeImage } from '#etcd/server/snapshot/image.ts';
import { Membership, type ClusterMember } from '#etcd/server/state/membership.ts';
import { OLDEST_STORAGE, type StateMachine } from '#etcd/server/state/server-state.ts';
import { encodeDatabase } from '#etcd/server/snapshot/file.ts';
import { decodeSnapshotFile } from '#etcd/server/snapshot/read-file.ts';
import { identityOfNew, StartError } from '#etcd/server/start/checks.ts';

export interface RestoreOptions {
  /** `--skip-hash-check`, needed for a copy of a member's database, which has no hash. */
  readonly skipHashCheck: boolean;
  /**
   * `--bump-revision`: a non-negative amount added to the snapshot's revision so that clients never
   * see a revision twice.
   */
  readonly bumpRevision: number;
  /**
   * `--mark-compacted`: marks everything up to the latest revision as compacted so that watchers
   * cannot resume across the gap.
   */
  readonly markCompacted: boolean;
}

export type RestoredDirectory =
  | {
      readonly type: 'restored';
      /** Files of the data directory, named as on a member's disk. */
      readonly files: readonly { readonly name: string; readonly bytes: Bytes }[];
      /** Contents of real etcd's `snap/db`. A simulated member only reads `files`. */
      readonly database: Bytes;
      readonly clusterId: ClusterId;
      /** The new cluster's members, sorted by ID. */
      readonly members: readonly ClusterMember[];
      /** The snapshot's latest revision. */
      readonly revision: number;
    }
  /** `message` matches etcd's error text. */
  | { readonly type: 'error'; readonly message: string };

/**
 * Validates the restore flags before the snapshot is read, returning an error message if they are
 * invalid.
 * @param config the configuration of a member of the new cluster
 */
export function validateRestoreConfig(config: MemberConfig): string | undefined {
  try {
    identityOfNew(config, undefined);
    return undefined;
  } catch (error) {
    if (error instanceof StartError) return error.message;
    throw error;
  }
}

/**
 * Builds a member's data directory from a snapshot file.
 * @param file the output of `etcdctl snapshot save`
 * @param config the member's startup configuration: name, peer URLs, initial cluster and token
 */
export function restoreSnapshot(
  file: Bytes,
  config: MemberConfig,
  options: RestoreOptions,
): RestoredDirectory {
  const refusal = validateRestoreConfig(config);
  if (refusal !== undefined) return { type: 'error', message: refusal };
  const { self, clusterId } = identityOfNew(config, undefined);
  const snapshot = decodeSnapshotFile(file, config, options.skipHashCheck);
  if (snapshot.type === 'error') return snapshot;
  const { machine } = snapshot;
  const members = bootstrapMembers(config.initialCluster, config.initialClusterToken).map(
    ({ id, member }): ClusterMember => ({
      id,
      name: '',
      peerUrls: member.peerUrls,
      clientUrls: [],
      isLearner: false,
    }),
  );
  const revision = machine.kv.currentRevision;
  bumpRevision(machine, options);
  const cluster = new Membership();
  for (const member of members) cluster.put(member);
  const mark = { index: logIndex(members.length), term: term(1) };
  const confState = { ...EMPTY_CONF_STATE, voters: members.map(({ id }) => id) };
  const restored = {
    ...machine,
    cluster,
    confState,
    appliedIndex: mark.index,
    appliedTerm: mark.term,
  };
  const data = encodeImage(restored);
  const disk = new MemoryDisk();
  const wal = Wal.create(disk, { nodeId: self, clusterId }, config.walSegmentBytes);
  const { entries, hardState } = bootstrapOf(config);
  wal.save({ ...hardState, vote: members[0]?.id ?? NO_NODE }, entries);
  saveSnapshotFile(disk, { mark, data });
  wal.saveSnapshotMark(mark);
  wal.sync();
  const files = disk.list().flatMap((name) => {
    const bytes = disk.read(name);
    return bytes === undefined ? [] : [{ name, bytes }];
  });
  // The database keeps its storage version, although the new cluster has no version yet.
  if ((machine.cluster.version ?? '') > OLDEST_STORAGE) cluster.version = machine.cluster.version;
  const database = finish(encodeDatabase(restored, config));
  return { type: 'restored', files, database, clusterId, members, revision };
}

/** Advances the revision counter without changing any keys. */
function bumpRevision(
  { kv }: StateMachine,
  { bumpRevision: by, markCompacted }: RestoreOptions,
): void {
  kv.state().currentRevision += by;
  if (!markCompacted) return;
  kv.compact(kv.currentRevision);
  kv.finishCompaction();
}
