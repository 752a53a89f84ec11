/** Writes the files that the command line asks for. */

import { accessSync, constants, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { printable } from '#analysis/findings/report/lines.ts';
import { isFolder, reasonOf } from '#node/cli/check-raft/solution-files.ts';
import { UsageError } from '#node/cli/subcommand.ts';

/** Even in four-byte characters, this fits a file name of 255 bytes. */
const NAME_CHARACTERS_MAX = 60;

/**
 * Rejects a bad path before the grading, which can take an hour.
 * @param extension keeps `--csv raft.ts` from overwriting a solution; undefined for a folder
 */
export function checkOutputPath(flag: string, path: string | undefined, extension?: string): void {
  if (path === undefined) return;
  if (extension !== undefined && (!path.toLowerCase().endsWith(extension) || isFolder(path)))
    throw new UsageError(`--${flag} needs the name of a ${extension} file, not "${path}"`);
  if (extension === undefined && (existsSync(path) ? !isFolder(path) : /^$|\.json$/.test(path)))
    throw new UsageError(`with several solutions, --${flag} needs a folder, not "${path}"`);
  try {
    accessSync(existsSync(path) ? path : dirname(path), constants.W_OK);
  } catch (error) {
    throw new UsageError(`cannot write ${path}: ${reasonOf(error)}`);
  }
}

/** Reports a failed write and continues, so that the other outputs are not lost. */
export class OutputFiles {
  hasFailed = false;
  readonly #names = new Set<string>();

  write(path: string, text: string, flag: 'w' | 'a' = 'w'): boolean {
    try {
      if (!existsSync(dirname(path))) mkdirSync(dirname(path));
      writeFileSync(path, text, { flag });
      return true;
    } catch (error) {
      console.error(printable(`etcd-playground: cannot write ${path}: ${reasonOf(error)}`));
      this.hasFailed = true;
      return false;
    }
  }

  /** Returns a different path on every call, even if the file system ignores case. */
  failurePath(folder: string, submission: string): string {
    const stem = submission.slice(-NAME_CHARACTERS_MAX).replaceAll(/[^\p{L}\p{M}\p{N}-]/gu, '_');
    let name = stem;
    for (let count = 2; this.#names.has(name.toLowerCase()); count++) name = `${stem}-${count}`;
    this.#names.add(name.toLowerCase());
    return join(folder, `${name}.failure.json`);
  }
}
