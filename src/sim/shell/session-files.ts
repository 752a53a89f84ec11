/**
 * File access for a shell session. Reads happen directly, changes are submitted as simulator
 * commands, and data directories are queried from their members.
 */

import { isRunning } from '#base/process-status.ts';
import { base64 } from '#base/text/base64.ts';
import {
  HOME,
  resolvePath,
  type FileResponse,
  type FolderEntry,
  type PlainFileRequest,
} from '#terminal/file-request.ts';
import type { Task } from '#terminal/shell/task.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { concatBytes, equalBytes, fromUtf8, utf8 } from '#base/bytes.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import {
  directoriesUnder,
  MEMBER_FOLDER,
  memberPath,
  missingFolder,
} from '#sim/files/member-files.ts';
import { memberFoldersIn } from '#sim/files/member-listing.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { movableOwner } from '#sim/files/move-directory.ts';
import { isRemovable, touchesMember } from '#sim/files/process-files.ts';
import {
  readAllDataDirFiles,
  listDataDir,
  readDataDirFile,
  type DataDirLocation,
} from '#sim/shell/server/data-directory.ts';

/** Maximum file data per command. */
const PIECE_BYTES = 1024 * 1024;

const READ_ONLY_ERROR: FileResponse = {
  type: 'error',
  code: 'EROFS',
  message: 'read-only file system (stop the member, then move or remove its whole folder `member`)',
};

/** Performs a file request. Paths must be absolute. */
export function* sessionFile(
  sim: Simulator,
  request: PlainFileRequest,
): Task<FileResponse, JobWait> {
  const { core } = sim;
  if (request.type !== 'read' && request.type !== 'list') return yield* change(sim, request);
  const place = memberPath(core, request.path);
  const own = core.files.do(request);
  if (place === undefined) return withEntries(own, memberFoldersIn(core, request.path));
  if (request.type === 'read') return yield* readDataDirFile(place, place.within);
  return withEntries(
    yield* listDataDir(place, place.within),
    own.type === 'names' ? own.entries : [],
  );
}

function withEntries(answer: FileResponse, more: readonly FolderEntry[]): FileResponse {
  if (answer.type !== 'names' || !answer.folder || more.length === 0) return answer;
  const byName = new Map([...answer.entries, ...more].map((entry) => [entry.name, entry]));
  return {
    ...answer,
    entries: [...byName.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1)),
  };
}

function* change(sim: Simulator, request: Change): Task<FileResponse, JobWait> {
  const { core } = sim;
  if (request.type === 'remove' && isRemovable(core, request)) return yield* submit(sim, request);
  if (request.type === 'rename') {
    if (movableOwner(core, request) !== undefined) return yield* submit(sim, request);
    for (const place of directoriesUnder(core, request.path)) {
      const released = yield* release(sim, place);
      if (released.type === 'error') return released;
    }
  }
  if (touchesMember(core, request)) return READ_ONLY_ERROR;
  const folder = missingFolder(core, request.type === 'rename' ? request.to : request.path);
  if (folder !== undefined) yield* submit(sim, { type: 'mkdir', path: folder, parents: true });
  return core.files.checkRequest(request) ?? (yield* submit(sim, request));
}

/**
 * Converts a stopped member's data into ordinary files, like a restored directory, so that it can
 * be moved anywhere.
 */
function* release(sim: Simulator, place: DataDirLocation): Task<FileResponse, JobWait> {
  const files = yield* readAllDataDirFiles(place);
  if (isRunning(place.slot)) return READ_ONLY_ERROR;
  const data = concatBytes(files.map(({ bytes }) => bytes));
  const refusal = sim.core.files.checkRequest({
    type: 'write',
    path: `${HOME}/.room`,
    data,
    append: true,
  });
  if (refusal !== undefined) return refusal;
  const changes: Change[] = [
    { type: 'remove', path: `${place.directory}/${MEMBER_FOLDER}`, recursive: true },
  ];
  for (const { name: path, bytes } of files) {
    changes.push({ type: 'mkdir', path: resolvePath('..', path), parents: true });
    for (let at = 0; at < bytes.length; at += PIECE_BYTES)
      changes.push({
        type: 'write',
        path,
        data: bytes.subarray(at, at + PIECE_BYTES),
        append: true,
      });
  }
  return yield* submit(sim, ...changes);
}

/** Submits all changes in a single step. */
function* submit(sim: Simulator, ...changes: readonly Change[]): Task<FileResponse, JobWait> {
  for (const one of changes) {
    const result = sim.submit(commandOf(one));
    if (result.type === 'error') return { type: 'error', code: 'EINVAL', message: result.message };
  }
  yield { type: 'host', wait: { type: 'applied' } };
  return { type: 'done' };
}

type Change = Exclude<PlainFileRequest, { readonly type: 'read' | 'list' }>;

function commandOf(request: Change): Extract<SimCommand, { readonly type: 'file' }> {
  const base = { type: 'file', path: request.path, text: '', base64: false } as const;
  switch (request.type) {
    case 'write': {
      const text = fromUtf8(request.data);
      const action = request.append ? 'append' : 'write';
      return equalBytes(utf8(text), request.data)
        ? { ...base, action, text }
        : { ...base, action, text: base64(request.data), base64: true };
    }
    case 'remove':
      return { ...base, action: 'remove' };
    case 'mkdir':
      return { ...base, action: 'mkdir' };
    case 'rename':
      return { ...base, action: 'rename', text: request.to };
  }
}
