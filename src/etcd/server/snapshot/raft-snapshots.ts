/**
 * Raft snapshots (server/etcdserver). A member takes one every `--snapshot-count` applied entries
 * and then compacts its log. A follower whose missing entries were compacted is sent the current
 * state, which replaces its entire state machine.
 */

import { logIndex, simTime, type EventId, type LogIndex } from '#base/brand.ts';
import { assert } from '#base/assert.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { copyDeferred } from '#base/deferred-bytes.ts';
import { COST, mapWork } from '#base/work.ts';
import { THRESHOLDS } from '#base/thresholds.ts';
import type { Snapshot } from '#etcd/raft/state.ts';
import { saveSnapshotFile, purgeSnapshots } from '#etcd/wal/snapshot-files.ts';
import { hitCrashPoint } from '#etcd/server/contract/crash-points.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { captureMachine, decodeImage, installImage } from '#etcd/server/snapshot/image.ts';
import type { ServerState, StateMachine } from '#etcd/server/state/server-state.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import type { ResultOf } from '#etcd/server/state/jobs.ts';
import type { Message } from '#etcd/raft/message.ts';
import { sealSnapshotMessage } from '#etcd/server/contract/envelope.ts';
import { PacedWork } from '#etcd/server/state/paced-work.ts';

/** Takes a snapshot if enough entries were applied since the last one. */
export function snapshotIfDue(server: ServerState): void {
  const { machine, loop, config } = server;
  if (machine.appliedIndex - loop.snapshotIndex <= config.snapshotCount && !loop.isSnapshotForced)
    return trimIfDue(server);
  // Entries can be applied before they reach the local stable log, so wait for them.
  if (server.log.lastIndex() >= machine.appliedIndex) takeSnapshot(server);
}

/**
 * Takes a snapshot at the applied index, which must be in the stable log.
 * @param kept how many applied entries stay in the log
 */
export function takeSnapshot(
  server: ServerState,
  kept = server.config.snapshotCatchUpEntries,
): void {
  const { machine, loop, config } = server;
  const { appliedIndex: index } = machine;
  const cause = server.out.log('triggering-snapshot', {
    'local-member-id': formatId(server.self),
    'local-member-applied-index': index,
    'local-member-snapshot-index': loop.snapshotIndex,
    'local-member-snapshot-count': config.snapshotCount,
    ...(versionRules(config).logsForcedSnapshots
      ? { 'snapshot-forced': loop.isSnapshotForced }
      : {}),
  });
  loop.isSnapshotForced = false;
  const bytes = saveFile(server);
  // The in-memory snapshot is only a marker. The data is generated when it is sent.
  const created = server.log.createSnapshot(index, machine.confState, EMPTY_BYTES);
  // A forced snapshot can have the same index as the last in-memory trim.
  const isMarked =
    !created.ok &&
    created.error === 'snapshot-out-of-date' &&
    versionRules(config).trimsLogInMemory;
  assert(created.ok || isMarked, () => `snapshot at ${index}: ${created.ok ? '' : created.error}`);
  loop.snapshotIndex = index;
  server.out.emit('snapshot-taken', { index, bytes }, cause);
  server.out.log(
    'saved-snapshot',
    { 'snapshot-index': index },
    cause,
    versionRules(config).trimsLogInMemory ? 'saved snapshot to disk' : undefined,
  );
  compactLog(server, index, cause, kept);
}

/** etcd's memorySnapshotCount. */
const TRIM_ENTRIES = 100;

/**
 * Trims the in-memory log between snapshot files. 3.6 keeps only the entries that slow followers
 * may need.
 */
function trimIfDue(server: ServerState): void {
  if (!versionRules(server.config).trimsLogInMemory) return;
  const { appliedIndex: index, confState } = server.machine;
  if (
    index - server.config.snapshotCatchUpEntries - server.log.firstIndex() < TRIM_ENTRIES ||
    server.log.lastIndex() < index
  )
    return;
  if (server.log.createSnapshot(index, confState, EMPTY_BYTES).ok)
    compactLog(server, index, server.out.cause);
}

/** Saves the applied state. As in etcd, the keys are not copied. */
function saveFile(server: ServerState): number {
  const { appliedIndex: index, appliedTerm: term } = server.machine;
  const mark = { index, term };
  const data = captureMachine(server.machine, 'replicated');
  const bytes = saveSnapshotFile(server.disk, { mark, data });
  const markBytes = server.wal.saveSnapshotMark(mark);
  server.disk.flush();
  server.wal.release(index);
  purgeSnapshots(server.disk);
  return bytes + markBytes;
}

/** Drops the entries covered by a snapshot, except those that slow followers may still need. */
function compactLog(
  server: ServerState,
  index: LogIndex,
  cause: EventId,
  kept = server.config.snapshotCatchUpEntries,
): void {
  // etcd's first compaction drops at least the first entry, however many it retains.
  const upTo = logIndex(Math.max(1, index - kept));
  if (upTo < server.log.firstIndex() || isNeededAfterSnapshot(server, upTo)) return;
  const error = server.log.compact(upTo);
  assert(error === undefined, () => `compaction of the log at ${upTo}: ${error}`);
  server.out.emit('log-compacted', { index: upTo }, cause);
  // 3.6 logs this at debug level.
  if (!versionRules(server.config).trimsLogInMemory)
    server.out.log('compacted-raft-log', { 'compact-index': upTo }, cause);
}

/** etcd's releaseDelayAfterSnapshot. */
const CATCH_UP_MICROS = 30_000_000;

/**
 * Reports whether a compaction would drop entries that follow a large snapshot in transit. Under
 * load, its recipient would then need one snapshot after another.
 */
const isNeededAfterSnapshot = (server: ServerState, upTo: number): boolean =>
  server.out.now < server.loop.keepsLogUntil && lowestMatch(server) < upTo;

/** Returns the last index that all followers have, or Infinity unless this member leads. */
export const lowestMatch = (server: ServerState): number =>
  Math.min(...Array.from(server.raft.basicStatus().progressById.values(), ({ match }) => match));

/**
 * Starts encoding everything applied so far, for a follower that is too far behind.
 * @returns the message, if that took no time
 */
export function encodeSnapshotMessage(
  server: ServerState,
  message: Extract<Message, { readonly type: 'MsgSnap' }>,
  cause: EventId,
): ResultOf<'snapshot-message'> | undefined {
  const { machine, out } = server;
  const { appliedIndex: index, appliedTerm: term, confState } = machine;
  const data = captureMachine(machine, 'replicated');
  out.log(
    'sending-database-snapshot',
    { 'snapshot-index': index, 'remote-peer-id': formatId(message.to), bytes: data.length },
    cause,
  );
  const snapshot = { index, term, confState, data: EMPTY_BYTES };
  const work = copyDeferred(sealSnapshotMessage(out.clusterId, { ...message, snapshot }, data));
  const done = server.jobs.start(
    `snapshot for ${message.to}`,
    mapWork(work, (sealed) => ({ type: 'snapshot-message', cause, sealed })),
  );
  if (done === undefined || machine.kv.storedRevisions * COST.indexKey > THRESHOLDS.instantNanos)
    server.loop.keepsLogUntil = simTime(out.now + CATCH_UP_MICROS);
  return done;
}

/**
 * Writes a snapshot received from the leader. It becomes durable with the enclosing save.
 * @returns the number of bytes written
 */
export function saveReceivedSnapshot(server: ServerState, snapshot: Snapshot): number {
  const mark = { index: snapshot.index, term: snapshot.term };
  return (
    saveSnapshotFile(server.disk, { mark, data: snapshot.data }) + server.wal.saveSnapshotMark(mark)
  );
}

/**
 * Starts decoding the oldest save's snapshot if necessary.
 * @returns the image once it is decoded. The decoding ends here and not after the installation,
 * because a member can stop in between, and a checkpoint cannot restore it without its save.
 */
export function takeReceivedImage(
  { loop, config }: ServerState,
  { data }: Snapshot,
): StateMachine | undefined {
  const { result } = (loop.incoming ??= new PacedWork(decodeImage(data, config)));
  if (result !== undefined) loop.incoming = undefined;
  return result;
}

/** Replaces the state machine and log once a received snapshot is durable and decoded. */
export function installSnapshot(
  server: ServerState,
  snapshot: Snapshot,
  image: StateMachine,
  cause: EventId,
): void {
  const { index, term, confState } = snapshot;
  server.out.log(
    'applying-snapshot',
    {
      'current-snapshot-index': server.loop.snapshotIndex,
      'current-applied-index': server.machine.appliedIndex,
      'incoming-leader-snapshot-index': index,
    },
    cause,
  );
  hitCrashPoint(server, 'raftBeforeApplySnap');
  const error = server.log.applySnapshot({ index, term, confState, data: EMPTY_BYTES });
  assert(error === undefined, () => `snapshot at ${index}: ${error}`);
  hitCrashPoint(server, 'raftAfterApplySnap');
  server.wal.release(index);
  hitCrashPoint(server, 'raftAfterWALRelease');
  hitCrashPoint(server, 'applyBeforeOpenSnapshot');
  installImage(server, image);
  server.loop.snapshotIndex = index;
  purgeSnapshots(server.disk);
  server.out.emit('snapshot-applied', { index, bytes: snapshot.data.length }, cause);
  server.out.log('applied-snapshot', { 'current-snapshot-index': index }, cause);
}
