/** Applies {@link DiskDamage} to a disk. */

import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import type { DiskDamage, DiskFaults, BitFlipLocation } from '#etcd/wal/disk-faults.ts';
import { folderDisk } from '#etcd/wal/folder-disk.ts';
import { forEachPayload } from '#etcd/wal/scan-wal.ts';
import { parseSnapshotName } from '#etcd/wal/segment-name.ts';
import { listSegments } from '#etcd/wal/wal.ts';

export interface DamageableDisk extends Disk {
  faults: DiskFaults;
  corrupt(name: string, offset: number, bit: number): boolean;
}

export function damageDisk(disk: DamageableDisk, damage: DiskDamage): void {
  if (damage.type === 'faults') disk.faults = damage.faults;
  else flipBit(disk, damage.folder, damage.file, damage.place);
}

function flipBit(disk: DamageableDisk, folder: string, file: string, place: BitFlipLocation): void {
  const name = folder + (newestOf(folderDisk(disk, folder), file) ?? file);
  const size = disk.size(name) ?? 0;
  if (size === 0) return;
  if (place.type === 'offset') disk.corrupt(name, Math.min(place.offset, size - 1), 0);
  else if (name.endsWith('.wal'))
    disk.corrupt(
      name,
      pickPayloadOffset(disk.read(name) ?? EMPTY_BYTES, place.draw),
      place.draw % 8,
    );
  else disk.corrupt(name, Math.floor(place.draw / 8) % size, place.draw % 8);
}

/** Resolves `wal` or `snap` to the newest such file. Returns undefined for any other name. */
function newestOf(disk: Disk, file: string): string | undefined {
  if (file === 'wal') return listSegments(disk).at(-1)?.name;
  return file === 'snap'
    ? disk.list().findLast((name) => parseSnapshotName(name) !== undefined)
    : undefined;
}

/**
 * Picks a payload byte in any record but the last. The checksum detects corruption there, whereas a
 * corrupted length could be mistaken for a torn write.
 */
function pickPayloadOffset(segment: Bytes, draw: number): number {
  const ranges: { readonly from: number; readonly length: number }[] = [];
  forEachPayload(segment, (from, length) => {
    if (length > 0) ranges.push({ from, length });
  });
  if (ranges.length > 1) ranges.pop();
  const total = ranges.reduce((sum, { length }) => sum + length, 0);
  let left = total === 0 ? 0 : Math.floor(draw / 8) % total;
  for (const { from, length } of ranges) {
    if (left < length) return from + left;
    left -= length;
  }
  return 0;
}
