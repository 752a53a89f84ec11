/**
 * Creates or recovers a member's data directory at startup (bootstrap and recovery in
 * server/etcdserver).
 */

import { logIndex, term } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import type { Work } from '#base/work.ts';
import type { StoreState } from '#etcd/mvcc/store-state.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import { EMPTY_HARD_STATE, EMPTY_SNAPSHOT, type HardState } from '#etcd/raft/state.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import { openWal } from '#etcd/wal/open-wal.ts';
import {
  loadNewestSnapshot,
  markSnapshotBroken,
  type LoadedSnapshot,
} from '#etcd/wal/snapshot-files.ts';
import { Wal } from '#etcd/wal/wal.ts';
import { bootstrapOf, initialMachine } from '#etcd/server/start/bootstrap.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import type { MemberConfig, StartInfo } from '#etcd/server/contract/step.ts';
import { decodeImage } from '#etcd/server/snapshot/image.ts';
import type { Outbox } from '#etcd/server/state/outbox.ts';
import type { StateMachine } from '#etcd/server/state/server-state.ts';
import { logRecovered } from '#etcd/server/logging/start-log.ts';
import { standaloneEntries } from '#etcd/server/start/force-new-cluster.ts';
import { identityOfJoining, identityOfNew, StartError } from '#etcd/server/start/checks.ts';
import { scanWal, snapshotMarks, type ScannedSegment } from '#etcd/wal/scan-wal.ts';

/** State loaded from disk, or newly written to it. */
export interface DataDirState {
  readonly wal: Wal;
  readonly log: MemoryStorage;
  readonly machine: StateMachine;
  readonly isFresh: boolean;
  readonly entries: number;
}

/** Returns an empty log that starts with the state machine's configuration. */
const emptyLog = ({ confState }: StateMachine): MemoryStorage =>
  MemoryStorage.from({
    ...new MemoryStorage().state(),
    snapshot: { ...EMPTY_SNAPSHOT, confState },
  });

function storageOf(
  hardState: HardState,
  entries: readonly Entry[],
  log: MemoryStorage,
): MemoryStorage {
  log.append(entries);
  log.setHardState(hardState);
  return log;
}

/**
 * Creates a data directory, with bootstrap entries for a new cluster or an empty log when joining
 * an existing one.
 * @throws StartError
 */
export function createDataDir(
  config: MemberConfig,
  { remote }: StartInfo,
  disk: Disk,
): DataDirState {
  const isNew = config.initialClusterState === 'new';
  const { self, clusterId } = isNew
    ? identityOfNew(config, remote)
    : identityOfJoining(config, remote);
  const machine = initialMachine(config, clusterId);
  const needsBootstrap = isNew && machine.cluster.size === 0;
  const { entries, hardState } = needsBootstrap
    ? bootstrapOf(config)
    : { entries: [], hardState: EMPTY_HARD_STATE };
  const wal = Wal.create(disk, { nodeId: self, clusterId }, config.walSegmentBytes);
  if (needsBootstrap) wal.save(hardState, entries);
  wal.sync();
  return {
    wal,
    log: storageOf(hardState, entries, emptyLog(machine)),
    machine,
    isFresh: true,
    entries: entries.length,
  };
}

/** The decoded files of a data directory. */
export interface LoadedDataDir extends LoadedSnapshot {
  readonly scans: readonly ScannedSegment[];
  readonly image: StateMachine | undefined;
}

/**
 * Reads a data directory, which may be empty, without changing it.
 * @throws DecodeError
 */
export function* loadDataDir(config: MemberConfig, disk: Disk): Work<LoadedDataDir> {
  const scans = yield* scanWal(disk);
  const { file, broken } = yield* loadNewestSnapshot(disk, snapshotMarks(scans));
  const image = file === undefined ? undefined : yield* decodeImage(file.data, config);
  return { scans, file, broken, image };
}

/**
 * Repairs an existing data directory and recovers its state.
 * @throws StartError with the WAL's error message
 */
export function recoverDataDir(
  config: MemberConfig,
  disk: Disk,
  { scans, file, broken, image }: LoadedDataDir,
  out: Outbox,
): DataDirState {
  for (const name of broken) markSnapshotBroken(disk, name);
  const path = (name: string): string => `${config.dataDir}/member/${name}`;
  for (const name of broken)
    out.log('broken-snapshot', { path: path(name), error: 'snap: crc mismatch' });
  const mark = file?.mark ?? { index: logIndex(0), term: term(0) };
  const opened = openWal(disk, mark, config.walSegmentBytes, scans);
  if (opened.type === 'wal-failure') throw new StartError(opened.message);
  if (opened.tornFile !== undefined) {
    // etcd repairs the WAL, since a record torn by power loss was never acknowledged.
    out.log('repairing', { path: path(opened.tornFile) });
    out.log('repaired', { path: path(opened.tornFile), error: 'unexpected EOF' });
    out.log('repaired-wal', { error: 'unexpected EOF' });
  }
  // Deviation: etcd does not fsync recovered data. If a process dies between write and fsync, its
  // successor reads those bytes, treats them as durable and acknowledges them. A later power loss
  // then loses them (found by chaos testing, 5 members, seed 1018).
  disk.flush();
  const machine = image ?? initialMachine(config, opened.metadata.clusterId);
  if (isRuleDisabled(config, 'revision-regression')) forgetNewestRevision(machine.kv.state());
  const log = emptyLog(machine);
  if (file !== undefined)
    log.applySnapshot({ ...mark, confState: machine.confState, data: EMPTY_BYTES });
  // A snapshot only covers committed entries, even if the hard state was not rewritten to record
  // that.
  const state = { ...opened.state, commit: logIndex(Math.max(opened.state.commit, mark.index)) };
  logRecovered(config, out, machine, state.commit, file?.data.length);
  if (!config.forceNewCluster) {
    storageOf(state, opened.entries, log);
    return { wal: opened.wal, log, machine, isFresh: false, entries: opened.entries.length };
  }
  // A preset cluster is in term 0 until its first election, and no entry can have that term.
  const forced =
    state.term === 0 && config.presetCluster !== undefined ? { ...state, term: term(1) } : state;
  const { kept, added } = standaloneEntries(
    forced,
    opened.entries,
    machine,
    opened.metadata.nodeId,
    out,
  );
  opened.wal.save(forced === state ? undefined : forced, added);
  opened.wal.sync();
  storageOf({ ...forced, commit: logIndex(state.commit + added.length) }, [...kept, ...added], log);
  return { wal: opened.wal, log, machine, isFresh: false, entries: kept.length + added.length };
}

/**
 * Deliberately reintroduces etcd issue 17780: the revision is restored from the newest stored
 * change, although compaction may have removed a newer one.
 */
function forgetNewestRevision(kv: StoreState): void {
  kv.currentRevision =
    kv.log.between(1, kv.currentRevision).at(-1)?.modRevision ?? kv.currentRevision;
}
