/** Keeps the names of the stored runs unique. These functions must be called from the queue. */

import type { Session } from '#runtime/controller/session.ts';
import type { ListedRun } from '#runtime/run/retention.ts';
import { RunPlacer } from '#runtime/share/run-placer.ts';

/** Returns whether a run other than `id` has a name. */
export async function isNameTaken({ keeper, runs }: Session, id: string, name: string) {
  const { library, saver } = keeper;
  // A duplicate of this tab may have stored its own version of a link under the same ID.
  const isListed = id !== saver?.summary.id || saver.identity.owner !== undefined;
  const listed = (await library?.list()) ?? [];
  return (
    listed.some((run) => run.name === name && (run.id !== id || !isListed)) ||
    runs.unstored.some((run) => run.name === name && run.owner === undefined)
  );
}

/** Returns the list after renaming any runs that share a name, and tells the user about those. */
export async function withUniqueNames(session: Session, listed: readonly ListedRun[]) {
  const { library } = session.keeper;
  const names = listed.flatMap(({ name }) => name || []);
  if (library === undefined || new Set(names).size === names.length) return listed;
  // On a full disk, the runs keep their names until the next attempt.
  const changes = await new RunPlacer(library, listed, []).settle().catch(() => []);
  for (const change of changes) session.updates.tell({ type: 'run-named', change });
  await session.keeper.refreshName();
  return library.list();
}
