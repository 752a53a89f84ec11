/**
 * Maps member disks into the simulated file system with etcd's data directory layout, such as
 * `/home/you/etcd-1.etcd/member/wal/…`. The mapping is read-only. A restored or moved data
 * directory consists of ordinary files until a member starts on it.
 */

import { isRunning } from '#base/process-status.ts';
import { HOME, resolvePath, type FileResponse } from '#terminal/file-request.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Files } from '#sim/state/files.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** The subdirectory of a data directory that contains `wal` and `snap`. */
export const MEMBER_FOLDER = 'member';

/**
 * Returns a data directory's absolute path. `--data-dir` is relative to the members' working
 * directory.
 */
export const dataDirectory = (dataDir: string): string => resolvePath(dataDir, HOME);

/** Returns the prefix of a data directory's file names on the member's disk. */
export function folderOf(slot: SimMember, directory: string): string {
  const number = slot.directories.indexOf(directory);
  return number <= 0 ? '' : `dir-${number}/`;
}

/**
 * Resolves a path to its member, data directory and relative path (`''` for the directory itself).
 * Siblings of `member` are ordinary files.
 */
export function memberPath(
  core: SimState,
  path: string,
): { readonly slot: SimMember; readonly directory: string; readonly within: string } | undefined {
  for (const slot of core.slots) {
    for (const directory of ownDirectories(slot)) {
      if (path === directory) return { slot, directory, within: '' };
      if (`${path}/`.startsWith(`${directory}/${MEMBER_FOLDER}/`))
        return { slot, directory, within: path.slice(directory.length + 1) };
    }
  }
  return undefined;
}

/** Returns the data directories whose `member` folder is at or below `path`. */
export function directoriesUnder(
  core: SimState,
  path: string,
): readonly { readonly slot: SimMember; readonly directory: string }[] {
  return core.slots.flatMap((slot) =>
    ownDirectories(slot)
      .filter((directory) => `${directory}/${MEMBER_FOLDER}/`.startsWith(`${path}/`))
      .map((directory) => ({ slot, directory })),
  );
}

/**
 * Returns the parent of `path` if it is a data directory that does not exist in the file system
 * yet.
 */
export function missingFolder(core: SimState, path: string): string | undefined {
  const folder = resolvePath('..', path);
  return memberPath(core, folder)?.within === '' &&
    core.files.do({ type: 'list', path: folder }).type === 'error'
    ? folder
    : undefined;
}

/**
 * Returns the absolute paths of a member's directories that hold data or are used by its running
 * process.
 */
export function ownDirectories(slot: SimMember): readonly string[] {
  const present = dataDirectory(slot.config.dataDir);
  return isRunning(slot) && !slot.begun.includes(present) ? [...slot.begun, present] : slot.begun;
}

/** The backend database, which is the only file that users copy from a data directory. */
export const DATABASE = `${MEMBER_FOLDER}/snap/db`;

/**
 * Reads a file for a program. A member's live database returns an error and must be copied with the
 * shell first.
 */
export function readForProgram(core: SimState, path: string): FileResponse {
  if (memberPath(core, path)?.within !== DATABASE) return core.files.do({ type: 'read', path });
  return {
    type: 'error',
    code: 'EINVAL',
    message: 'its member has it open: look at a copy, which cp makes',
  };
}

export const isMemberPath = (core: SimState, path: string): boolean =>
  memberPath(core, path) !== undefined;

/** A data directory file, named as on the member's disk. */
export interface DirectoryFile {
  readonly name: string;
  readonly bytes: Bytes;
}

/** Reads a data directory from the ordinary file system. Returns undefined if there is none. */
export function filesOf(files: Files, directory: string): readonly DirectoryFile[] | undefined {
  const found: DirectoryFile[] = [];
  for (const folder of ['wal', 'snap']) {
    const path = `${directory}/${MEMBER_FOLDER}/${folder}`;
    const list = files.do({ type: 'list', path });
    if (list.type !== 'names') continue;
    for (const { name } of list.entries) {
      // This copy is for programs only. The member builds its own.
      if (folder === 'snap' && name === 'db') continue;
      const read = files.do({ type: 'read', path: `${path}/${name}` });
      if (read.type === 'data') found.push({ name: `${folder}/${name}`, bytes: read.data });
    }
  }
  return found.length === 0 ? undefined : found;
}
