/**
 * Timestamps set by `touch -d`. The simulated file system records only write times, so the shell
 * stores these overrides.
 */

import type { FileResponse, FolderEntry, PlainFileRequest } from '#terminal/file-request.ts';
import type { Task } from '#terminal/shell/task.ts';

export class FileDates {
  /**
   * Keyed by path, in virtual microseconds. `writtenAt` detects whether a program has written the
   * file since.
   */
  readonly #given = new Map<
    string,
    { readonly at: number; readonly writtenAt: number | undefined }
  >();

  set(path: string, at: number, writtenAt: number | undefined): void {
    this.#given.set(path, { at, writtenAt });
  }

  /**
   * Applies the overrides to a file response. An override follows a renamed file and is dropped
   * when the file is written or removed.
   */
  *over<W>(request: PlainFileRequest, task: Task<FileResponse, W>): Task<FileResponse, W> {
    const answer = yield* task;
    const { path } = request;
    if (answer.type === 'names') {
      const dated = (entry: FolderEntry): FolderEntry => {
        const given = this.#given.get(
          answer.folder ? `${path.replace(/\/$/, '')}/${entry.name}` : path,
        );
        return given !== undefined && given.writtenAt === entry.changedAt
          ? { ...entry, changedAt: given.at }
          : entry;
      };
      return { ...answer, entries: answer.entries.map(dated) };
    }
    if (answer.type !== 'done' || request.type === 'mkdir') return answer;
    if (request.type === 'rename') this.#given.delete(request.to);
    for (const [name, given] of Array.from(this.#given)) {
      if (!`${name}/`.startsWith(`${path}/`)) continue;
      this.#given.delete(name);
      if (request.type === 'rename') this.#given.set(request.to + name.slice(path.length), given);
    }
    return answer;
  }
}
