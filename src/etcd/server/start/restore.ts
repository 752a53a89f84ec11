/**
 * A data directory out of a snapshot file (etcdutl snapshot restore): the keys, leases, users and alarms of the
 * snapshot in a new cluster, whose members are those of `--initial-cluster`. Each member is restored from the same file
 * and starts with an equal state; nothing of the old cluster's log, members or ids is left, so that none of its members
 * can take part.
 */

import { logIndex, NO_NODE, term } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError } from '#base/codec.ts';
import { EMPTY_CONF_STATE } from '#etcd/raft/state.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import { saveSnapshotFile } from '#etcd/wal/snapshot-files.ts';
import { Wal } from '#etcd/wal/wal.ts';
import { bootstrapOf } from '#etcd/server/start/bootstrap.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { bootstrapMembers, type ClusterId } from '#etcd/server/contract/ids.ts';
import { decodeImage, encodeImage } from '#etcd/server/snapshot/image.ts';
import { Membership, type ClusterMember } from '#etcd/server/state/membership.ts';
import { OLDEST_STORAGE, type StateMachine } from '#etcd/server/state/server-state.ts';
import { decodeSnapshotFile, encodeDatabase } from '#etcd/server/snapshot/file.ts';
import { identityOfNew, StartError } from '#etcd/server/start/checks.ts';

export interface RestoreOptions {
  /** `--skip-hash-check`: a copy of a member's database has no hash. */
  readonly skipHashCheck: boolean;
  /**
   * `--bump-revision`: the newest revision is greater by so much than in the snapshot, so that no client sees a
   * revision twice; from 0.
   */
  readonly bumpRevision: number;
  /**
   * `--mark-compacted`: everything up to the newest revision counts as compacted, so that watchers do not go on over
   * the gap.
   */
  readonly markCompacted: boolean;
}

export type RestoredDirectory =
  | {
      readonly type: 'restored';
      /** Files of the data directory, by their names on a member's disk. */
      readonly files: readonly { readonly name: string; readonly bytes: Bytes }[];
      /** What the real one has as `snap/db`; a member reads `files` alone. */
      readonly database: Bytes;
      readonly clusterId: ClusterId;
      /** The new cluster's members, ascending by id. */
      readonly members: readonly ClusterMember[];
      /** The newest of the snapshot. */
      readonly revision: number;
    }
  /** `message` in etcd's words. */
  | { readonly type: 'error'; readonly message: string };

/**
 * Why the flags of a restore cannot be: it is asked before the snapshot is looked at.
 * @param config as for a member of a new cluster
 */
export function refuseRestore(config: MemberConfig): string | undefined {
  try {
    identityOfNew(config, undefined);
    return undefined;
  } catch (error) {
    if (error instanceof StartError) return error.message;
    throw error;
  }
}

/**
 * Makes a member's data directory out of a snapshot file.
 * @param file what `etcdctl snapshot save` keeps
 * @param config the member as it will be started: its name, its peer URLs, the initial cluster and its token
 */
export function restoreSnapshot(
  file: Bytes,
  config: MemberConfig,
  options: RestoreOptions,
): RestoredDirectory {
  const refusal = refuseRestore(config);
  if (refusal !== undefined) return { type: 'error', message: refusal };
  const { self, clusterId } = identityOfNew(config, undefined);
  const snapshot = decodeSnapshotFile(file, options.skipHashCheck);
  if (snapshot.type === 'error') return snapshot;
  const machine = imageOf(snapshot.image, config);
  if (machine === undefined) return { type: 'error', message: 'invalid database' };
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
  // The database keeps its storage version, while the new cluster has no version yet.
  if ((machine.cluster.version ?? '') > OLDEST_STORAGE) cluster.version = machine.cluster.version;
  const database = encodeDatabase(
    cluster.version === undefined ? data : encodeImage(restored),
    snapshot.databaseBytes,
  );
  return { type: 'restored', files, database, clusterId, members, revision };
}

function imageOf(image: Bytes, config: MemberConfig): StateMachine | undefined {
  try {
    return decodeImage(image, config);
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}

/** The keys stay what they are; only the count of revisions goes on further up. */
function bumpRevision(
  { kv }: StateMachine,
  { bumpRevision: by, markCompacted }: RestoreOptions,
): void {
  kv.state().currentRevision += by;
  if (!markCompacted) return;
  kv.compact(kv.currentRevision);
  kv.finishCompaction();
}
