import { logIndex, term } from '#base/brand.ts';
import { finish } from '#base/work.ts';
import { folderDisk } from '#etcd/wal/folder-disk.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import { NO_DISK_FAULTS } from '#etcd/wal/disk-faults.ts';
import { openWal } from '#etcd/wal/open-wal.ts';
import { loadNewestSnapshot } from '#etcd/wal/snapshot-files.ts';
import { scanWal, snapshotMarks } from '#etcd/wal/scan-wal.ts';

/**
 * Returns the Raft state that a member would recover after a power loss, or undefined if the folder
 * has no readable WAL. It works on a copy of the disk, because recovery repairs files.
 */
export function readDurableState(
  original: MemoryDisk,
  folder: string,
): { readonly term: number; readonly vote: bigint; readonly lastIndex: number } | undefined {
  const copy = MemoryDisk.restore(original.save());
  copy.losePower();
  copy.faults = NO_DISK_FAULTS;
  const disk = folderDisk(copy, folder);
  const scans = finish(scanWal(disk));
  const { file } = finish(loadNewestSnapshot(disk, snapshotMarks(scans)));
  const mark = file?.mark ?? { index: logIndex(0), term: term(0) };
  const opened = openWal(disk, mark, Number.MAX_SAFE_INTEGER, scans);
  if (opened.type === 'wal-failure') return undefined;
  const { state, entries } = opened;
  return { term: state.term, vote: state.vote, lastIndex: mark.index + entries.length };
}
