/**
 * Raft snapshots (server/etcdserver): taken every `--snapshot-count` applied entries, with the log compacted behind
 * them; sent to a follower whose entries are gone, always with the state as it is at that moment; installed by
 * replacing the whole state machine.
 */

import { logIndex, type EventId, type LogIndex, type NodeId } from '#base/brand.ts';
import { assert } from '#base/assert.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import type { Snapshot } from '#etcd/raft/state.ts';
import { saveSnapshotFile, purgeSnapshots } from '#etcd/wal/snapshot-files.ts';
import { reach } from '#etcd/server/contract/crash-points.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { encodeImage, installImage } from '#etcd/server/snapshot/image.ts';
import type { Parts } from '#etcd/server/state/parts.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

/** Takes a snapshot if enough was applied since the last one. */
export function snapshotIfDue(m: Parts): void {
  const { machine, loop, config } = m;
  if (machine.appliedIndex - loop.snapshotIndex <= config.snapshotCount && !loop.isSnapshotForced) return trimIfDue(m);
  // Entries may be applied before they are in the stable log here: the snapshot waits for them.
  if (m.log.lastIndex() >= machine.appliedIndex) takeSnapshot(m);
}

/**
 * Takes a snapshot at the applied index, which must be in the stable log.
 * @param kept how many applied entries stay in the log
 */
export function takeSnapshot(m: Parts, kept = m.config.snapshotCatchUpEntries): void {
  const { machine, loop, config } = m;
  const { appliedIndex: index } = machine;
  const cause = m.out.log('triggering-snapshot', {
    'local-member-id': formatId(m.self),
    'local-member-applied-index': index,
    'local-member-snapshot-index': loop.snapshotIndex,
    'local-member-snapshot-count': config.snapshotCount,
    ...(versionRules(config).hasStorageVersion ? { 'snapshot-forced': loop.isSnapshotForced } : {}),
  });
  loop.isSnapshotForced = false;
  const data = encodeImage(machine);
  const bytes = saveFile(m, { index, term: machine.appliedTerm, confState: machine.confState, data });
  // The copy in memory is only a mark: what is sent is made when it is sent.
  const created = m.log.createSnapshot(index, machine.confState, EMPTY_BYTES);
  // A forced one may come at the index at which the log was last shortened.
  const isMarked = !created.ok && created.error === 'snapshot-out-of-date' && versionRules(config).trimsLogInMemory;
  assert(created.ok || isMarked, () => `snapshot at ${index}: ${created.ok ? '' : created.error}`);
  loop.snapshotIndex = index;
  m.out.emit('snapshot-taken', { index, bytes }, cause);
  m.out.log(
    'saved-snapshot',
    { 'snapshot-index': index },
    cause,
    versionRules(config).logsBootstrap ? 'saved snapshot to disk' : undefined,
  );
  compactLog(m, index, cause, kept);
}

/** etcd's memorySnapshotCount. */
const TRIM_ENTRIES = 100;

/** Between two snapshot files 3.6 keeps only the entries that slow followers may need. */
function trimIfDue(m: Parts): void {
  if (!versionRules(m.config).trimsLogInMemory) return;
  const { appliedIndex: index, confState } = m.machine;
  if (index - m.config.snapshotCatchUpEntries - m.log.firstIndex() < TRIM_ENTRIES || m.log.lastIndex() < index) return;
  if (m.log.createSnapshot(index, confState, EMPTY_BYTES).ok) compactLog(m, index, m.out.cause);
}

function saveFile(m: Parts, { index, term, data }: Snapshot): number {
  const mark = { index, term };
  const bytes = saveSnapshotFile(m.disk, { mark, data });
  const markBytes = m.wal.saveSnapshotMark(mark);
  m.disk.flush();
  m.wal.release(index);
  purgeSnapshots(m.disk);
  return bytes + markBytes;
}

/** Drops the entries behind a snapshot but for those that slow followers may still need. */
function compactLog(m: Parts, index: LogIndex, cause: EventId, kept = m.config.snapshotCatchUpEntries): void {
  // etcd's first one drops at least the first entry, however many it keeps.
  const upTo = logIndex(Math.max(1, index - kept));
  if (upTo < m.log.firstIndex()) return;
  const error = m.log.compact(upTo);
  assert(error === undefined, () => `compaction of the log at ${upTo}: ${error}`);
  m.out.emit('log-compacted', { index: upTo }, cause);
  // At debug level in 3.6.
  if (!versionRules(m.config).logsBootstrap) m.out.log('compacted-raft-log', { 'compact-index': upTo }, cause);
}

/** What a follower that is too far behind gets instead of entries: everything applied until now. */
export function snapshotToSend(m: Parts, to: NodeId, cause: EventId): Snapshot {
  const { machine } = m;
  const data = encodeImage(machine);
  m.out.log(
    'sending-database-snapshot',
    { 'snapshot-index': machine.appliedIndex, 'remote-peer-id': formatId(to), bytes: data.length },
    cause,
  );
  return { index: machine.appliedIndex, term: machine.appliedTerm, confState: machine.confState, data };
}

/** Writes a snapshot that came from the leader; durable with the save that it belongs to. @returns bytes */
export function saveReceivedSnapshot(m: Parts, snapshot: Snapshot): number {
  const mark = { index: snapshot.index, term: snapshot.term };
  return saveSnapshotFile(m.disk, { mark, data: snapshot.data }) + m.wal.saveSnapshotMark(mark);
}

/** A received snapshot is durable: it replaces the state and the log. */
export function installSnapshot(m: Parts, snapshot: Snapshot, cause: EventId): void {
  const { index, term, confState } = snapshot;
  m.out.log(
    'applying-snapshot',
    {
      'current-snapshot-index': m.loop.snapshotIndex,
      'current-applied-index': m.machine.appliedIndex,
      'incoming-leader-snapshot-index': index,
    },
    cause,
  );
  reach(m, 'raftBeforeApplySnap');
  const error = m.log.applySnapshot({ index, term, confState, data: EMPTY_BYTES });
  assert(error === undefined, () => `snapshot at ${index}: ${error}`);
  reach(m, 'raftAfterApplySnap');
  m.wal.release(index);
  reach(m, 'raftAfterWALRelease');
  reach(m, 'applyBeforeOpenSnapshot');
  installImage(m, snapshot.data);
  m.loop.snapshotIndex = index;
  purgeSnapshots(m.disk);
  m.out.emit('snapshot-applied', { index, bytes: snapshot.data.length }, cause);
  m.out.log('applied-snapshot', { 'current-snapshot-index': index }, cause);
}
