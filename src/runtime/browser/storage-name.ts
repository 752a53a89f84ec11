/** Names the browser storage of a run. */

const ROOT = 'etcd-playground';

/** Returns the storage path for a scope. */
export const folderOf = (scope: string): readonly string[] => [
  ROOT,
  scope === '' ? 'main' : `scope-${scope.replaceAll(/[^A-Za-z0-9_-]/g, '_')}`,
];

/** Resolves to false if the scope has been used before, or if the browser does not tell. */
export async function isUnusedScope(scope: string): Promise<boolean> {
  try {
    const wanted = folderOf(scope).join('/');
    return !(await indexedDB.databases()).some(({ name }) => name === wanted);
  } catch {
    return false;
  }
}
