/** Shell access to the data directory of a running or stopped member. */

import { fileFailure, type FileAnswer } from '#terminal/file-request.ts';
import type { Task } from '#terminal/shell/task.ts';
import type { DiskAnswer } from '#etcd/server/contract/inspection.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import { DATABASE, folderOf, MEMBER_FOLDER, type DirectoryFile } from '#sim/files/member-files.ts';
import { listWithin } from '#sim/files/member-listing.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { isRunning } from '#sim/state/sim-state.ts';

export interface Place {
  readonly slot: SimMember;
  readonly directory: string;
}

const nameOnDisk = (within: string): string => within.slice(MEMBER_FOLDER.length + 1);
const isCurrent = ({ slot, directory }: Place): boolean =>
  folderOf(slot, directory) === slot.config.folder;

function* ask({ slot }: Place, inspection: InspectQuery): Task<unknown, JobWait> {
  return yield { type: 'host', wait: { type: 'ask', question: { actor: slot.actor, inspection } } };
}

function* databaseOf(place: Place): Task<FileAnswer, JobWait> {
  const { slot } = place;
  if (!isCurrent(place))
    return {
      type: 'error',
      code: 'EINVAL',
      message: `${slot.name} has run on another directory since: start it on this one first`,
    };
  const data = yield* ask(place, { type: 'database' });
  if (data instanceof Uint8Array) return { type: 'data', data };
  // If the member stopped before the run was reopened, its disk contents are unavailable until it
  // restarts.
  const unknown = `${slot.name} does not run: \`play restart ${slot.name}\` first`;
  return isRunning(slot)
    ? fileFailure('ENOENT')
    : { type: 'error', code: 'EINVAL', message: unknown };
}

function* databaseBytes(place: Place): Task<number, JobWait> {
  const disk = isCurrent(place) ? yield* ask(place, { type: 'disk' }) : undefined;
  if (disk !== undefined) return (disk as DiskAnswer).dbSize; // A `disk` query returns this type.
  const database = yield* databaseOf(place);
  return database.type === 'data' ? database.data.length : 0;
}

function* filesIn(place: Place): Task<DiskAnswer['files'], JobWait> {
  const answer = yield* ask(place, {
    type: 'files',
    folder: folderOf(place.slot, place.directory),
  });
  const files = (answer ?? []) as DiskAnswer['files']; // A `files` query returns this type.
  const database = { name: nameOnDisk(DATABASE), bytes: yield* databaseBytes(place) };
  return [...files.filter(({ name }) => name !== database.name), database];
}

export function* listIn(place: Place, within: string): Task<FileAnswer, JobWait> {
  return listWithin(within, yield* filesIn(place));
}

export function* readIn(place: Place, within: string): Task<FileAnswer, JobWait> {
  if (within === DATABASE) return yield* databaseOf(place);
  const data = yield* ask(place, {
    type: 'files',
    folder: folderOf(place.slot, place.directory),
    name: nameOnDisk(within),
  });
  if (data instanceof Uint8Array) return { type: 'data', data };
  return fileFailure((yield* listIn(place, within)).type === 'names' ? 'EISDIR' : 'ENOENT');
}

/**
 * Returns every file with its absolute path. Omits an unavailable database, since a member creates
 * its own.
 */
export function* contentOf(place: Place): Task<readonly DirectoryFile[], JobWait> {
  const files: DirectoryFile[] = [];
  for (const { name } of yield* filesIn(place)) {
    const read = yield* readIn(place, `${MEMBER_FOLDER}/${name}`);
    if (read.type === 'data')
      files.push({ name: `${place.directory}/${MEMBER_FOLDER}/${name}`, bytes: read.data });
  }
  return files;
}
