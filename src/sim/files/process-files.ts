/** What programs do with the machine's files. */

import { fileFailure, HOME, resolvePath, type FileAnswer, type PlainFileRequest } from '#ctl/file-request.ts';
import type { ProgramEffect } from '#ctl/program.ts';
import type { EventId } from '#kernel/brand.ts';
import type { ClientActor, Process } from '#sim/state/client.ts';
import { restoreDirectory } from '#sim/files/restore-directory.ts';
import { folderOf, isMemberPath, MEMBER_FOLDER, memberPath, readForProgram } from '#sim/files/member-files.ts';
import { snapshotAnswer } from '#sim/files/snapshot-requests.ts';
import { isRunning, nowOf, type WorldCore } from '#sim/state/world-core.ts';
import { storageAnswer } from '#sim/files/storage-version.ts';
import { moveDirectory } from '#sim/files/move-directory.ts';

/** A request with absolute paths. */
export const absolute = (request: PlainFileRequest, cwd: string): PlainFileRequest =>
  request.type === 'rename'
    ? { ...request, path: resolvePath(request.path, cwd), to: resolvePath(request.to, cwd) }
    : { ...request, path: resolvePath(request.path, cwd) };

/** Does a request with absolute paths. Members' data directories are theirs alone. */
export function doRequest(core: WorldCore, request: PlainFileRequest): FileAnswer {
  if (request.type === 'remove' && request.recursive && removeDirectory(core, request.path)) return { type: 'done' };
  if (request.type === 'rename' && moveDirectory(core, request)) return { type: 'done' };
  const changes = request.type !== 'read' && request.type !== 'list';
  if (changes && isMemberPath(core, request.path)) return fileFailure('EROFS');
  if (request.type === 'rename' && isMemberPath(core, request.to)) return fileFailure('EROFS');
  return request.type === 'read' ? readForProgram(core, request.path) : core.files.do(request, core.now);
}

/** `rm -r` of the data directory of a member that does not run. @returns whether it was one */
function removeDirectory(core: WorldCore, path: string): boolean {
  const found = memberPath(core, path);
  if (found === undefined || (found.within !== '' && found.within !== MEMBER_FOLDER) || isRunning(found.slot)) return false;
  const { slot, directory } = found;
  slot.ops.push({ type: 'kill', disk: { type: 'keep' } }, { type: 'files', folder: folderOf(slot, directory), files: [] });
  slot.begun = slot.begun.filter((other) => other !== directory);
  return true;
}

/** Carries out a program's `file` effect and queues the answer. */
export function doFile(
  core: WorldCore,
  client: ClientActor,
  process: Process,
  effect: Extract<ProgramEffect, { readonly type: 'file' }>,
  cause: EventId,
): void {
  const cwd = process.env['PWD'] ?? HOME;
  if (effect.request.type === 'restore') {
    const restored = restoreDirectory(core, effect.request, cwd);
    if (restored.type === 'restored') {
      const fields = { process: process.name, what: 'restore', path: resolvePath(effect.request.dataDir, cwd), bytes: 0 };
      client.events.emit('file-changed', nowOf(core), cause, fields);
    }
    client.between.push({ process: process.name, event: { type: 'file', file: effect.file, answer: restored }, cause });
    return;
  }
  if (effect.request.type === 'snapshot-status' || effect.request.type === 'storage-version') {
    const asked = { ...effect.request, path: resolvePath(effect.request.path, cwd) };
    const status = asked.type === 'snapshot-status' ? snapshotAnswer(core, asked) : storageAnswer(core, asked);
    client.between.push({ process: process.name, event: { type: 'file', file: effect.file, answer: status }, cause });
    return;
  }
  const request = absolute(effect.request, cwd);
  const answer = doRequest(core, request);
  if (answer.type === 'done')
    client.events.emit('file-changed', nowOf(core), cause, {
      process: process.name,
      what: request.type === 'write' && request.append ? 'append' : request.type,
      path: request.path,
      bytes: request.type === 'write' ? request.data.length : 0,
    });
  client.between.push({ process: process.name, event: { type: 'file', file: effect.file, answer }, cause });
}
