/**
 * Exposes a folder as a separate disk. A machine can have several data directories, and a member
 * sees only its own.
 */

import type { Bytes } from '#base/bytes.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import { NO_DISK_FAULTS, type DiskFaults } from '#etcd/wal/disk-faults.ts';

/**
 * @param folder the file name prefix, such as `dir-2/`; '' is the disk itself, where a member
 * ignores the files of other folders
 */
export function folderDisk(disk: Disk, folder: string): Disk {
  if (folder === '') return disk;
  const full = (name: string): string => folder + name;
  return {
    get rewrites() {
      return disk.rewrites;
    },
    list: () =>
      disk.list().flatMap((name) => (name.startsWith(folder) ? [name.slice(folder.length)] : [])),
    size: (name) => disk.size(full(name)),
    read: (name, from, length): Bytes | undefined => disk.read(full(name), from, length),
    capture: (name) => disk.capture(full(name)),
    append: (name, bytes) => disk.append(full(name), bytes),
    replace: (name, bytes) => disk.replace(full(name), bytes),
    truncate: (name, size) => disk.truncate(full(name), size),
    remove: (name) => disk.remove(full(name)),
    flush: () => disk.flush(),
    reserve: () => disk.reserve(),
  };
}

/** Durably replaces a folder's contents with the given files. */
export function replaceFolder(
  disk: Disk & { faults: DiskFaults },
  folder: string,
  files: readonly { readonly name: string; readonly bytes: Bytes }[],
): void {
  const { faults } = disk;
  disk.faults = NO_DISK_FAULTS; // Suspend faults so that the files are always written.
  const target = folderDisk(disk, folder);
  // The first folder has no prefix, so filter by name to leave the other folders intact.
  const own = target.list().filter((name) => /^(?:wal|snap)\//.test(name));
  for (const name of own) target.remove(name);
  for (const { name, bytes } of files) target.append(name, bytes);
  target.flush();
  disk.faults = faults;
}
