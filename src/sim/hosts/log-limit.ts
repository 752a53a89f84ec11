/**
 * Limits the logs of a headless cluster by size. etcd keeps up to 100,000 entries and five WAL
 * segments of 64 MB, and here all of that is in memory, once for each member.
 */

import type { Simulator } from '#sim/simulator/simulator.ts';
import { isStartingUp } from '#sim/state/sim-member.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import { folderDisk } from '#etcd/wal/folder-disk.ts';
import { parseSnapshotName } from '#etcd/wal/segment-name.ts';
import { listSegments } from '#etcd/wal/wal.ts';

const WAL_BYTES_MAX = 16 * 1024 * 1024;

/** Returns the names of the members that are due for `play trim`. */
export function membersToTrim(
  sim: Simulator,
  host: { disk(actor: number): Disk },
  walBytesMax = WAL_BYTES_MAX,
): readonly string[] {
  return sim.core.slots
    .filter(
      (slot) =>
        slot.life === 'up' &&
        !isStartingUp(slot) &&
        isDue(
          folderDisk(host.disk(slot.actor), slot.config.folder ?? ''),
          slot.status?.applied ?? 0,
          walBytesMax,
        ),
    )
    .map(({ name }) => name);
}

function isDue(disk: Disk, applied: number, walBytesMax: number): boolean {
  const sizeOf = (name: string): number => disk.size(name) ?? 0;
  const segments = listSegments(disk);
  const walBytes = segments.reduce((sum, { name }) => sum + sizeOf(name), 0);
  // Trimming starts a new segment. The older ones can be deleted only once an entry of the new one
  // is applied.
  if (walBytes <= walBytesMax || applied < (segments.at(-1)?.index ?? 0)) return false;
  // A large database is not copied for every few megabytes of log.
  return disk
    .list()
    .every((name) => parseSnapshotName(name) === undefined || sizeOf(name) < walBytes);
}
