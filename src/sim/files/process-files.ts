/** File system operations for programs. */

import { isRunning } from '#base/process-status.ts';
import { snapshotStatus } from '#etcd/server/snapshot/status.ts';
import { directoryOf } from '#sim/state/sim-member.ts';
import { fileReaderConfig, newestRelease } from '#sim/state/releases.ts';
import {
  fileFailure,
  HOME,
  resolvePath,
  type FileResponse,
  type PlainFileRequest,
  type SnapshotStatusRequest,
} from '#terminal/file-request.ts';
import type { ProgramEffect } from '#terminal/program.ts';
import type { EventId } from '#base/brand.ts';
import type { ClientActor, Process } from '#sim/state/client.ts';
import { restoreDirectory } from '#sim/files/restore-directory.ts';
import {
  directoriesUnder,
  folderOf,
  isMemberPath,
  memberPath,
  missingFolder,
  readForProgram,
} from '#sim/files/member-files.ts';
import { nowOf, type SimState } from '#sim/state/sim-state.ts';
import { handleStorageVersion } from '#sim/files/storage-version.ts';
import { moveDirectory } from '#sim/files/move-directory.ts';
import { listWithin } from '#sim/files/member-listing.ts';

/** Resolves a request's paths against `cwd`. */
export const withAbsolutePaths = (request: PlainFileRequest, cwd: string): PlainFileRequest =>
  request.type === 'rename'
    ? { ...request, path: resolvePath(request.path, cwd), to: resolvePath(request.to, cwd) }
    : { ...request, path: resolvePath(request.path, cwd) };

/**
 * Performs a request with absolute paths. Files inside members' data directories cannot be
 * modified.
 */
export function performFileRequest(core: SimState, request: PlainFileRequest): FileResponse {
  if (request.type === 'read') return readForProgram(core, request.path);
  if (request.type === 'list') return listForProgram(core, request.path);
  if (request.type === 'remove' && isRemovable(core, request))
    return removeDirectories(core, request.path);
  if (request.type === 'rename' && moveDirectory(core, request)) return { type: 'done' };
  if (touchesMember(core, request)) return fileFailure('EROFS');
  const folder = missingFolder(core, request.type === 'rename' ? request.to : request.path);
  if (folder !== undefined) core.files.do({ type: 'mkdir', path: folder, parents: true });
  return core.files.do(request, core.now);
}

/** Lists a path for a program. In a member's data directory, only the database is visible. */
function listForProgram(core: SimState, path: string): FileResponse {
  const place = memberPath(core, path);
  return place === undefined
    ? core.files.do({ type: 'list', path })
    : listWithin(place.within, [{ name: 'snap/db', bytes: 0 }]);
}

/** Returns whether a request would modify a member's files. */
export function touchesMember(core: SimState, request: PlainFileRequest): boolean {
  if (request.type === 'mkdir' && request.parents && memberPath(core, request.path)?.within === '')
    return false;
  if (
    isMemberPath(core, request.path) ||
    (request.type === 'rename' && isMemberPath(core, request.to))
  )
    return true;
  return (
    (request.type === 'rename' || request.type === 'remove') &&
    directoriesUnder(core, request.path).length > 0
  );
}

/** Returns whether a request is an `rm -r` of entire data directories of stopped members. */
export function isRemovable(
  core: SimState,
  request: Extract<PlainFileRequest, { readonly type: 'remove' }>,
): boolean {
  const found = request.recursive ? directoriesUnder(core, request.path) : [];
  return (
    found.length > 0 &&
    !found.some(({ slot }) => isRunning(slot)) &&
    core.files.checkRequest(request)?.code !== 'EROFS'
  );
}

function removeDirectories(core: SimState, path: string): FileResponse {
  for (const { slot, directory } of directoriesUnder(core, path)) {
    slot.ops.push(
      { type: 'kill', disk: { type: 'keep' } },
      { type: 'files', folder: folderOf(slot, directory), files: [] },
    );
    slot.begun = slot.begun.filter((other) => other !== directory);
    if (directory === directoryOf(slot)) slot.disruption = 'wiped';
    // The directory remains if only `member` is removed.
    core.files.do({ type: 'mkdir', path: directory, parents: true });
  }
  core.files.do({ type: 'remove', path, recursive: true });
  return { type: 'done' };
}

/**
 * Returns a snapshot's status. Errors match etcd's, which omit the file name. The engine parses the
 * files.
 */
function handleSnapshotStatus(
  core: SimState,
  { path, at = 0 }: SnapshotStatusRequest,
): FileResponse {
  const file = readForProgram(core, path);
  if (file.type !== 'data') return file;
  const config = { ...fileReaderConfig(core), profile: newestRelease(core) };
  const status = snapshotStatus(file.data, config, at);
  if (status.type === 'error') return { type: 'error', code: 'EINVAL', message: status.message };
  const { hash, revision, totalKeys: keys, totalSize: bytes, newer } = status;
  return { type: 'snapshot', hash, revision, keys, bytes, ...newer };
}

/** Performs a program's `file` effect and queues the result. */
export function performFileEffect(
  core: SimState,
  client: ClientActor,
  process: Process,
  effect: Extract<ProgramEffect, { readonly type: 'file' }>,
  cause: EventId,
): void {
  const cwd = process.env['PWD'] ?? HOME;
  if (effect.request.type === 'restore') {
    const restored = restoreDirectory(core, effect.request, cwd);
    if (restored.type === 'restored') {
      const fields = {
        process: process.name,
        what: 'restore',
        path: resolvePath(effect.request.dataDir, cwd),
        bytes: 0,
      };
      client.events.emit('file-changed', nowOf(core), cause, fields);
    }
    client.between.push({
      process: process.name,
      event: { type: 'file', file: effect.file, answer: restored },
      cause,
    });
    return;
  }
  if (effect.request.type === 'snapshot-status' || effect.request.type === 'storage-version') {
    const asked = { ...effect.request, path: resolvePath(effect.request.path, cwd) };
    const status =
      asked.type === 'snapshot-status'
        ? handleSnapshotStatus(core, asked)
        : handleStorageVersion(core, asked);
    client.between.push({
      process: process.name,
      event: { type: 'file', file: effect.file, answer: status },
      cause,
    });
    return;
  }
  const request = withAbsolutePaths(effect.request, cwd);
  const answer = performFileRequest(core, request);
  if (answer.type === 'done')
    client.events.emit('file-changed', nowOf(core), cause, {
      process: process.name,
      what: request.type === 'write' && request.append ? 'append' : request.type,
      path: request.path,
      bytes: request.type === 'write' ? request.data.length : 0,
    });
  client.between.push({
    process: process.name,
    event: { type: 'file', file: effect.file, answer },
    cause,
  });
}
