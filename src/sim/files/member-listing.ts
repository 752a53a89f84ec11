/** Lists members' data directories for `ls`. */

import {
  fileFailure,
  resolvePath,
  type FileResponse,
  type FolderEntry,
} from '#terminal/file-request.ts';
import type { DiskInspection } from '#etcd/server/contract/inspection.ts';
import { MEMBER_FOLDER, ownDirectories } from '#sim/files/member-files.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Returns the data directories directly inside a folder. */
export function memberFoldersIn(core: SimState, folder: string): readonly FolderEntry[] {
  return core.slots.flatMap((slot) =>
    ownDirectories(slot)
      .filter((path) => resolvePath('..', path) === folder)
      .map((path) => ({ name: path.slice(path.lastIndexOf('/') + 1), folder: true, bytes: 0 })),
  );
}

/**
 * Lists a path inside a data directory.
 * @param onDisk the member's files, with names relative to `member`
 */
export function listWithin(within: string, onDisk: DiskInspection['files']): FileResponse {
  const files = onDisk.map((f) => ({ path: `${MEMBER_FOLDER}/${f.name}`, bytes: f.bytes }));
  const exact = files.find((f) => f.path === within);
  if (exact !== undefined) {
    const entry = {
      name: exact.path.slice(exact.path.lastIndexOf('/') + 1),
      folder: false,
      bytes: exact.bytes,
    };
    return { type: 'names', folder: false, entries: [entry] };
  }
  const prefix = within === '' ? '' : `${within}/`;
  const entries = new Map<string, FolderEntry>();
  for (const { path, bytes } of files) {
    if (!path.startsWith(prefix)) continue;
    const [name = '', ...deeper] = path.slice(prefix.length).split('/');
    entries.set(name, { name, folder: deeper.length > 0, bytes: deeper.length > 0 ? 0 : bytes });
  }
  if (entries.size === 0) return fileFailure('ENOENT');
  return {
    type: 'names',
    folder: true,
    entries: [...entries.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1)),
  };
}
