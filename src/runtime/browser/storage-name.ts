/** Names the browser storage of a scope and its runs. */

import { FIRST_RUN } from '#protocol/saved-runs.ts';

const ROOT = 'etcd-playground';

/** Returns the storage path of a scope's run. */
export function folderOf(scope: string, id: string): readonly string[] {
  const name = scope === '' ? 'main' : `scope-${scope.replaceAll(/[^A-Za-z0-9_-]/g, '_')}`;
  return id === FIRST_RUN ? [ROOT, name] : [ROOT, name, `run-${id}`];
}

/** Returns the ID of the scope's run that has this path, if there is one. */
export function runIdOf(scope: string, path: string): string | undefined {
  const id = /\/run-([^/]+)$/.exec(path)?.[1] ?? FIRST_RUN;
  return folderOf(scope, id).join('/') === path ? id : undefined;
}

/** Returns the storage path of a scope's list of runs. */
export const listFolderOf = (scope: string): readonly string[] => [
  ...folderOf(scope, FIRST_RUN),
  'runs',
];

/** Resolves to false if the scope has stored a run, or if the browser does not tell. */
export async function isUnusedScope(scope: string): Promise<boolean> {
  try {
    const first = folderOf(scope, FIRST_RUN).join('/');
    return !(await indexedDB.databases()).some(
      ({ name = '' }) => name === first || name.startsWith(`${first}/run-`),
    );
  } catch {
    return false;
  }
}
