import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Returns the nearest folder with a package.json. The sources and the bundle are at different
 * depths below it.
 * @throws Error if there is none
 */
export function findPackageFolder(
  start: string,
  exists: (path: string) => boolean = existsSync,
): string {
  for (let folder = start; ; folder = dirname(folder)) {
    if (exists(join(folder, 'package.json'))) return folder;
    if (dirname(folder) === folder)
      throw new Error(`There is no package.json in or above ${start}. Reinstall etcd-playground.`);
  }
}
