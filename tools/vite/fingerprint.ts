import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { join } from 'node:path';

import { listTree } from '../../src/node/files/list-folder.ts';

const statusOf = (path: string): ReturnType<typeof statSync> =>
  statSync(path, { throwIfNoEntry: false });

/** Returns the paths below a folder, or the path of a file. */
function pathsAt(input: string, retries = 3): readonly string[] {
  if (statusOf(input)?.isDirectory() !== true) return [input];
  try {
    return listTree(input).map((name) => join(input, name));
  } catch (error) {
    // Git can remove a subfolder while it is being listed.
    if (retries === 0) throw error;
    return pathsAt(input, retries - 1);
  }
}

/**
 * Returns a hash that changes when one of the files is added, removed or written.
 * @param inputs files and folders, relative to `root`
 */
export function fingerprint(root: string, inputs: readonly string[]): string {
  const hash = createHash('sha256');
  for (const path of inputs.flatMap((input) => pathsAt(join(root, input)))) {
    const status = statusOf(path);
    if (status?.isFile() === true)
      hash.update(`${path} ${status.size} ${status.mtimeMs} ${status.ctimeMs}\n`);
  }
  return hash.digest('hex');
}
