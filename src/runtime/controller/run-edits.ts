/** Edits that involve several versions of a run. They must be called from the queue. */

import type { Session } from '#runtime/controller/session.ts';
import { versionsOf, type ArrangedRun } from '#runtime/run/arrange-runs.ts';
import type { Naming, RunVersion } from '#runtime/run/run-version.ts';
import { edited, merged } from '#runtime/run/version.ts';

const next = ({ environment }: Session, version: RunVersion): RunVersion =>
  edited(version, environment.newRunId(), environment.date());

/** Makes a run the continuation of other versions, so that no file lists those again. */
const continuing = (
  session: Session,
  run: ArrangedRun,
  others: readonly ArrangedRun[],
): Naming => ({
  ...next(session, merged(run.version, ...others.map(({ version }) => version))),
  name: run.name,
});

/** Resolves to false if the run is not listed. */
export async function renameStored(session: Session, id: string, name: string): Promise<boolean> {
  const { library } = session.keeper;
  const run = (await library?.list())?.find((each) => each.id === id);
  if (library === undefined || run === undefined) return false;
  const { standing, naming } = run;
  const { givenName: _given, ...version } = run.version;
  if (name === run.listedName && standing === undefined) return true;
  const isNew = standing !== undefined || (run.name === '' && naming?.id === undefined);
  const own = isNew ? { ...version, id: session.environment.newRunId() } : version;
  // Clearing a name is no edit, because no backup would carry it.
  const names = new Map<string, Naming>([
    [id, { ...(name === '' ? own : next(session, own)), name }],
  ]);
  if (standing?.type === 'separate')
    names.set(standing.current.id, continuing(session, standing.current, [run]));
  await library.setNames(names);
  await library.prune();
  return true;
}

/** Resolves to the run's versions, or to none if it is not listed. */
export async function returnTo(session: Session, id: string): Promise<readonly ArrangedRun[]> {
  const { library } = session.keeper;
  const runs = (await library?.list()) ?? [];
  const run = runs.find((each) => each.id === id);
  if (run === undefined) return [];
  const versions = versionsOf(run, runs);
  if (run.standing === undefined) return versions;
  // Links to the run keep working.
  const { name, version } = run.standing.current.name === '' ? run : run.standing.current;
  const naming = { ...continuing(session, run, versions), name, givenName: version.givenName };
  await library?.setNames(new Map([[id, naming]]));
  return versions;
}

/**
 * Deletes a run with its earlier versions, unless a separate edit is left to have them.
 * @param remove deletes one stored run, and resolves to whether it could
 */
export async function deleteVersions(
  session: Session,
  id: string,
  remove: (id: string) => Promise<boolean>,
): Promise<void> {
  const { library } = session.keeper;
  const runs = (await library?.list()) ?? [];
  const run = runs.find((each) => each.id === id);
  if (!(await remove(id)) || run === undefined || run.standing?.type === 'earlier') return;
  const others = versionsOf(run, runs).filter((each) => each !== run);
  const heir =
    run.standing?.current ?? others.find(({ standing }) => standing?.type === 'separate');
  if (heir === undefined) for (const each of others) await remove(each.id);
  else await library?.setNames(new Map([[heir.id, continuing(session, heir, [run])]]));
}
