/**
 * Named points at which a member can be killed (`play kill NODE --at POINT`), modeled on the gofail
 * failpoints used by etcd's robustness tests. Messages and writes issued before the point take
 * effect, and nothing after it runs.
 *
 * Each point is a call to {@link hitCrashPoint} and costs one comparison. Names that start with
 * `play` have no matching etcd failpoint.
 */

/** Category of a crash point, for the documentation and the coverage table. */
type CrashArea =
  | 'wal'
  | 'send'
  | 'snapshot'
  | 'apply'
  | 'membership'
  | 'backend'
  | 'compaction'
  | 'defragmentation';

interface CrashPointInfo {
  readonly area: CrashArea;
  /** The etcd function that contains the failpoint. */
  readonly where: string;
}

/** All crash points, in documentation order. Used by chaos runs and coverage reports. */
export const CRASH_POINTS = {
  // Saving hard state and entries: in memory only, written to the OS, then fsynced.
  raftBeforeSave: { area: 'wal', where: 'etcdserver.(*raftNode).start' },
  walBeforeSync: { area: 'wal', where: 'wal.(*WAL).sync' },
  walAfterSync: { area: 'wal', where: 'wal.(*WAL).sync' },
  raftAfterSave: { area: 'wal', where: 'etcdserver.(*raftNode).start' },
  raftBeforeLeaderSend: { area: 'send', where: 'etcdserver.(*raftNode).start' },
  raftBeforeFollowerSend: { area: 'send', where: 'etcdserver.(*raftNode).start' },
  // Receiving a snapshot from the leader.
  raftBeforeSaveSnap: { area: 'snapshot', where: 'etcdserver.(*raftNode).start' },
  raftAfterSaveSnap: { area: 'snapshot', where: 'etcdserver.(*raftNode).start' },
  raftBeforeApplySnap: { area: 'snapshot', where: 'etcdserver.(*raftNode).start' },
  raftAfterApplySnap: { area: 'snapshot', where: 'etcdserver.(*raftNode).start' },
  applyBeforeOpenSnapshot: { area: 'snapshot', where: 'etcdserver.(*EtcdServer).applySnapshot' },
  raftAfterWALRelease: { area: 'snapshot', where: 'etcdserver.(*raftNode).start' },
  // Applying entries to the state machine.
  playBeforeApply: { area: 'apply', where: 'etcdserver.(*EtcdServer).applyEntries' },
  playAfterApply: { area: 'apply', where: 'etcdserver.(*EtcdServer).applyEntries' },
  beforeApplyOneConfChange: {
    area: 'membership',
    where: 'etcdserver.(*EtcdServer).applyConfChange',
  },
  playAfterApplyOneConfChange: {
    area: 'membership',
    where: 'etcdserver.(*EtcdServer).applyConfChange',
  },
  beforeCommit: { area: 'backend', where: 'backend.(*batchTx).commit' },
  afterCommit: { area: 'backend', where: 'backend.(*batchTx).commit' },
  compactBeforeCommitScheduledCompact: {
    area: 'compaction',
    where: 'mvcc.(*store).updateCompactRev',
  },
  compactBeforeCommitBatch: { area: 'compaction', where: 'mvcc.(*store).scheduleCompaction' },
  compactAfterCommitBatch: { area: 'compaction', where: 'mvcc.(*store).scheduleCompaction' },
  compactBeforeSetFinishedCompact: {
    area: 'compaction',
    where: 'mvcc.(*store).scheduleCompaction',
  },
  compactAfterSetFinishedCompact: { area: 'compaction', where: 'mvcc.(*store).scheduleCompaction' },
  defragBeforeCopy: { area: 'defragmentation', where: 'backend.(*backend).defrag' },
  defragBeforeRename: { area: 'defragmentation', where: 'backend.(*backend).defrag' },
} as const satisfies Readonly<Record<string, CrashPointInfo>>;

export type CrashPoint = keyof typeof CRASH_POINTS;

/** Crash point names in table order. */
// `Object.keys` loses the key type.
export const CRASH_POINT_NAMES = Object.keys(CRASH_POINTS) as readonly CrashPoint[];

export const isCrashPoint = (text: string): text is CrashPoint => Object.hasOwn(CRASH_POINTS, text);

/** Thrown to kill the process at a crash point. This is an injected fault, not a bug. */
export class CrashPointReached extends Error {
  override readonly name = 'CrashPointReached';
  readonly point: CrashPoint;

  constructor(point: CrashPoint) {
    super(`killed at ${point} (${CRASH_POINTS[point].where})`);
    this.point = point;
  }
}

/**
 * Marks a crash point.
 * @throws CrashPointReached if the member is armed to crash here
 */
export function hitCrashPoint(
  { loop }: { readonly loop: { readonly armed: CrashPoint | undefined } },
  point: CrashPoint,
): void {
  if (loop.armed === point) throw new CrashPointReached(point);
}

/** Parses a crash point name. Returns undefined for anything else, including `''`. */
export const parseCrashPoint = (text: string): CrashPoint | undefined =>
  isCrashPoint(text) ? text : undefined;
