/** Reads the files, folders and standard input that the command line names. */

import { createReadStream, readdirSync, readFileSync, statSync, type Dirent } from 'node:fs';
import { join, resolve } from 'node:path';
import { getSystemErrorMap } from 'node:util';

import type { LogFile } from '#analysis/logs/log-file.ts';
import { formatFileReadError, LOG_BYTES_MAX } from '#base/files/read-error.ts';
import { InputError } from '#node/cli/subcommand.ts';
import { isMetadata } from '#base/files/clutter.ts';

export interface InputFile extends LogFile {
  /** A file that was only found in a folder is skipped if it is unusable. */
  readonly isFromFolder: boolean;
  /** Unix milliseconds. */
  readonly modified: number;
}

const TOO_LARGE = formatFileReadError({ type: 'too-large', max: LOG_BYTES_MAX, unpacked: false });

function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const number = 'errno' in error ? Number(error.errno) : 0;
  return getSystemErrorMap().get(number)?.[1] ?? error.message;
}

/** Reads a pipe, whose size is not known in advance. */
async function readStream(name: string, stream: AsyncIterable<Uint8Array>): Promise<InputFile> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > LOG_BYTES_MAX) throw new Error(TOO_LARGE);
    chunks.push(chunk);
  }
  const bytes = new Uint8Array(Buffer.concat(chunks));
  return { name, bytes, isFromFolder: false, modified: Date.now() };
}

function readFile(name: string, isFromFolder: boolean): InputFile {
  const { size, mtimeMs: modified } = statSync(name);
  if (size > LOG_BYTES_MAX) throw new Error(TOO_LARGE);
  return { name, bytes: new Uint8Array(readFileSync(name)), isFromFolder, modified };
}

/** Keeps backups, because the kubelet also runs a copy of a manifest. */
const entriesOf = (folder: string): Dirent[] =>
  readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !isMetadata(name));

/** Lists a folder. If it has only subfolders, such as one for each member, lists those instead. */
function listFolder(path: string): string[] {
  const entries = entriesOf(path);
  const names = entries.map(({ name }) => join(path, name));
  return entries.every((entry) => entry.isDirectory())
    ? names.flatMap((folder) => entriesOf(folder).map(({ name }) => join(folder, name)))
    : names;
}

function readFolder(path: string, onSkip: (message: string) => void): InputFile[] {
  const names = listFolder(path);
  const files = names.toSorted().flatMap((name) => {
    try {
      if (statSync(name).isFile()) return [readFile(name, true)];
      onSkip(`${name}: not a file`);
    } catch (error) {
      onSkip(`${name}: ${reasonOf(error)}`);
    }
    return [];
  });
  if (files.length === 0) throw new Error('no readable files in this folder');
  return files;
}

async function readPath(path: string, onSkip: (message: string) => void): Promise<InputFile[]> {
  if (path === '-') return [await readStream('stdin', process.stdin)];
  const status = statSync(path);
  if (status.isDirectory()) return readFolder(path, onSkip);
  return [status.isFile() ? readFile(path, false) : await readStream(path, createReadStream(path))];
}

/** Throws an `InputError` if a path cannot be read. A file that is named twice is returned once. */
export async function readInputFiles(
  paths: readonly string[],
  onSkip: (message: string) => void,
): Promise<InputFile[]> {
  const files = new Map<string, InputFile>();
  for (const path of new Set(paths)) {
    const read = await readPath(path, onSkip).catch((error: unknown) => {
      throw new InputError(`${path}: ${reasonOf(error)}`);
    });
    for (const file of read) files.set(path === '-' ? path : resolve(file.name), file);
  }
  return [...files.values()];
}
