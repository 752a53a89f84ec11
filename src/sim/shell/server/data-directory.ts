/** Shell access to the data directory of a running or stopped member. */

import { isRunning } from '#base/process-status.ts';
import { fileFailure, type FileResponse } from '#terminal/file-request.ts';
import type { Task } from '#terminal/shell/task.ts';
import type { DiskInspection } from '#etcd/server/contract/inspection.ts';
import { inspectMember } from '#sim/shell/inspect-member.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import { DATABASE, folderOf, MEMBER_FOLDER, type DirectoryFile } from '#sim/files/member-files.ts';
import { listWithin } from '#sim/files/member-listing.ts';
import { isStartingUp, type SimMember } from '#sim/state/sim-member.ts';

export interface DataDirLocation {
  readonly slot: SimMember;
  readonly directory: string;
}

const nameOnDisk = (within: string): string => within.slice(MEMBER_FOLDER.length + 1);
const isCurrent = ({ slot, directory }: DataDirLocation): boolean =>
  folderOf(slot, directory) === slot.config.folder;

function* databaseOf(place: DataDirLocation): Task<FileResponse, JobWait> {
  const { slot } = place;
  if (!isCurrent(place))
    return {
      type: 'error',
      code: 'EINVAL',
      message: `${slot.name} has run on another directory since: start it on this one first`,
    };
  const isReady = (): boolean => slot.life !== 'up' || !isStartingUp(slot);
  if (!isReady()) yield { type: 'host', wait: { type: 'process', process: slot.name, isReady } };
  if (isStartingUp(slot))
    return {
      type: 'error',
      code: 'EINVAL',
      message: `${slot.name} was frozen while starting: \`play thaw ${slot.name}\` first`,
    };
  const data = yield* inspectMember(place.slot, { type: 'database' });
  if (data instanceof Uint8Array) return { type: 'data', data };
  // If the member stopped before the run was reopened, its disk contents are unavailable until it
  // restarts.
  const unknown = `${slot.name} does not run: \`play restart ${slot.name}\` first`;
  return isRunning(slot)
    ? fileFailure('ENOENT')
    : { type: 'error', code: 'EINVAL', message: unknown };
}

function* databaseBytes(place: DataDirLocation): Task<number, JobWait> {
  const disk = isCurrent(place) ? yield* inspectMember(place.slot, { type: 'disk' }) : undefined;
  if (disk !== undefined) return disk.dbSize;
  const database = yield* databaseOf(place);
  return database.type === 'data' ? database.data.length : 0;
}

function* filesIn(place: DataDirLocation): Task<DiskInspection['files'], JobWait> {
  const answer = yield* inspectMember(place.slot, {
    type: 'files',
    folder: folderOf(place.slot, place.directory),
  });
  const files = (answer ?? []) as DiskInspection['files']; // A `files` query returns this type.
  const database = { name: nameOnDisk(DATABASE), bytes: yield* databaseBytes(place) };
  return [...files.filter(({ name }) => name !== database.name), database];
}

export function* listDataDir(place: DataDirLocation, within: string): Task<FileResponse, JobWait> {
  return listWithin(within, yield* filesIn(place));
}

export function* readDataDirFile(
  place: DataDirLocation,
  within: string,
): Task<FileResponse, JobWait> {
  if (within === DATABASE) return yield* databaseOf(place);
  const data = yield* inspectMember(place.slot, {
    type: 'files',
    folder: folderOf(place.slot, place.directory),
    name: nameOnDisk(within),
  });
  if (data instanceof Uint8Array) return { type: 'data', data };
  return fileFailure((yield* listDataDir(place, within)).type === 'names' ? 'EISDIR' : 'ENOENT');
}

/**
 * Returns every file with its absolute path. Omits an unavailable database, since a member creates
 * its own.
 */
export function* readAllDataDirFiles(
  place: DataDirLocation,
): Task<readonly DirectoryFile[], JobWait> {
  const files: DirectoryFile[] = [];
  for (const { name } of yield* filesIn(place)) {
    const read = yield* readDataDirFile(place, `${MEMBER_FOLDER}/${name}`);
    if (read.type === 'data')
      files.push({ name: `${place.directory}/${MEMBER_FOLDER}/${name}`, bytes: read.data });
  }
  return files;
}
