/** Lists folders without the files that operating systems and editors leave in them. */

import { readdirSync } from 'node:fs';

import { isClutter } from '#base/files/clutter.ts';

/** Returns the names of a folder's files and subfolders. */
export const listFolder = (folder: string | URL): string[] =>
  readdirSync(folder).filter((name) => !isClutter(name));

/** Returns the relative paths of everything below a folder, with `/` on every platform. */
export const listTree = (folder: string | URL): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => !isClutter(path))
    .map((path) => path.replaceAll('\\', '/'));
