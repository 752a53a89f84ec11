/**
 * Where the members' disks appear among the machine's files: `/home/you/etcd-1.etcd/member/wal/…`, as etcd lays out its
 * data directory. Read-only: a data directory that lies among the machine's own files (a restored one, a moved one)
 * becomes a member's when a process starts on it.
 */

import { HOME, resolvePath, type FileAnswer } from '#terminal/file-request.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Files } from '#sim/state/files.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { isRunning, type SimState } from '#sim/state/sim-state.ts';

/** The folder inside a data directory that holds `wal` and `snap`. */
export const MEMBER_FOLDER = 'member';

/** A data directory by its absolute path; `--data-dir` is relative to where members are started. */
export const dataDirectory = (dataDir: string): string => resolvePath(dataDir, HOME);

/** Where a machine keeps a data directory: in front of the names of its files on the disk. */
export function folderOf(slot: SimMember, directory: string): string {
  const number = slot.directories.indexOf(directory);
  return number <= 0 ? '' : `dir-${number}/`;
}

/**
 * The member whose data directory a path lies in, that directory, and the path within it (`''` for the directory
 * itself). What lies beside `member` in it is the machine's.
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

/** The data directories whose `member` goes where a path goes: it is that folder, or lies above it. */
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

/** The data directory that a path lies in directly, if the machine has no folder for it yet. */
export function missingFolder(core: SimState, path: string): string | undefined {
  const folder = resolvePath('..', path);
  return memberPath(core, folder)?.within === '' &&
    core.files.do({ type: 'list', path: folder }).type === 'error'
    ? folder
    : undefined;
}

/** Absolute paths of directories that hold data, and of the one that its process has. */
export function ownDirectories(slot: SimMember): readonly string[] {
  const present = dataDirectory(slot.config.dataDir);
  return isRunning(slot) && !slot.begun.includes(present) ? [...slot.begun, present] : slot.begun;
}

/** The one file of a data directory that people copy. */
export const DATABASE = `${MEMBER_FOLDER}/snap/db`;

/**
 * Reads a file for a program. A member's database is its own: a shell copies it, a program that looks at it is told so.
 */
export function readForProgram(core: SimState, path: string): FileAnswer {
  if (memberPath(core, path)?.within !== DATABASE) return core.files.do({ type: 'read', path });
  return {
    type: 'error',
    code: 'EINVAL',
    message: 'its member has it open: look at a copy, which cp makes',
  };
}

export const isMemberPath = (core: SimState, path: string): boolean =>
  memberPath(core, path) !== undefined;

/** One file of a data directory, by its name on a member's disk. */
export interface DirectoryFile {
  readonly name: string;
  readonly bytes: Bytes;
}

/** Files of a data directory that lies among the machine's files; undefined if there is none. */
export function filesOf(files: Files, directory: string): readonly DirectoryFile[] | undefined {
  const found: DirectoryFile[] = [];
  for (const folder of ['wal', 'snap']) {
    const path = `${directory}/${MEMBER_FOLDER}/${folder}`;
    const list = files.do({ type: 'list', path });
    if (list.type !== 'names') continue;
    for (const { name } of list.entries) {
      if (folder === 'snap' && name === 'db') continue; // for programs; a member makes its own
      const read = files.do({ type: 'read', path: `${path}/${name}` });
      if (read.type === 'data') found.push({ name: `${folder}/${name}`, bytes: read.data });
    }
  }
  return found.length === 0 ? undefined : found;
}
