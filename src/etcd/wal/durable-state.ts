import { logIndex, term } from '#base/brand.ts';
import { finish } from '#base/work.ts';
import type { WalEntry } from '#etcd/wal/record.ts';
import { folderDisk } from '#etcd/wal/folder-disk.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import { NO_DISK_FAULTS } from '#etcd/wal/disk-faults.ts';
import { openWal } from '#etcd/wal/open-wal.ts';
import { loadNewestSnapshot } from '#etcd/wal/snapshot-files.ts';
import { scanWal, snapshotMarks } from '#etcd/wal/scan-wal.ts';

export interface DurableState {
  readonly term: number;
  readonly vote: bigint;
  readonly commit: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The newest entries, as many as were requested. */
  readonly tail: readonly WalEntry[];
}

export interface DurableQuery {
  readonly folder: string;
  /** The unsynced bytes that survive. Defaults to none. */
  readonly keepBytes?: number | 'all';
  /** The number of entries to return. Defaults to none. */
  readonly tail?: number;
}

/**
 * Returns the Raft state that a member would recover after a power loss, or undefined if the folder
 * has no readable WAL. It works on a copy of the disk, because recovery repairs files.
 */
export function readDurableState(
  original: MemoryDisk,
  { folder, keepBytes = 0, tail = 0 }: DurableQuery,
): DurableState | undefined {
  const copy = MemoryDisk.restore(original.save());
  if (keepBytes !== 'all') copy.losePower(keepBytes);
  copy.faults = NO_DISK_FAULTS;
  const disk = folderDisk(copy, folder);
  const scans = finish(scanWal(disk));
  const { file } = finish(loadNewestSnapshot(disk, snapshotMarks(scans)));
  const mark = file?.mark ?? { index: logIndex(0), term: term(0) };
  const opened = openWal(disk, mark, Number.MAX_SAFE_INTEGER, scans);
  if (opened.type === 'wal-failure') return undefined;
  const { state, entries } = opened;
  return {
    term: state.term,
    vote: state.vote,
    commit: Math.max(state.commit, mark.index),
    firstIndex: mark.index + 1,
    lastIndex: mark.index + entries.length,
    lastTerm: (entries.at(-1) ?? mark).term,
    tail: entries.slice(Math.max(0, entries.length - tail)),
  };
}
