/** Moves runs between files and storage. A file never overwrites a run, or adds a second copy. */

import type { Session } from '#runtime/controller/session.ts';
import { hasRealData } from '#runtime/run/run-details.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import { readableFile, runsToFile } from '#runtime/share/export-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { FileRoom } from '#runtime/share/file-size.ts';
import type { SeveralRuns } from '#runtime/share/parse-run.ts';
import { exportStored, importToStored } from '#runtime/share/stored-export.ts';
import { TwinFinder, type Twin } from '#runtime/share/twins.ts';
import { sensitiveIn, withoutUndone } from '#runtime/share/whole-run.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import {
  LAYOUT_OPTIONS,
  type AddedRuns,
  type NamedRunsFile,
  type RunNotAdded,
} from '#protocol/shared-run.ts';

/** Must be called from the queue. Returns undefined if the stored runs cannot be listed. */
async function twinFinder(session: Session): Promise<TwinFinder | undefined> {
  const { library, saver } = session.keeper;
  await session.save();
  // Storage has only an earlier state of a run whose changes it has refused.
  const outdated = (await saver?.confirm()) === true ? undefined : saver?.summary.id;
  const listed = await library?.list().catch(() => undefined);
  const current = listed?.filter(({ id }) => id !== outdated);
  return library && current && new TwinFinder(library, current);
}

/** Shows a file's branch and moment in its twin. Returns false if another tab has that run. */
async function showTwin(session: Session, { listed, branch }: Twin, given: RunExport) {
  const { keeper, runs, travel } = session;
  const isOurs = listed.id === keeper.saver?.summary.id || listed.id === keeper.library?.reservedId;
  const open = await keeper.library?.openRuns().catch(() => undefined);
  if (!isOurs && open?.has(listed.id) !== false) return false;
  await runs.switchTo(listed.id);
  if (listed.id !== keeper.saver?.summary.id) return false;
  await session.switchBranch(branch);
  // The file's run may have played further.
  const head = given.head?.at ?? -1;
  if (session.run && head > travel.whole.headOf(session.run)) travel.whole.reaches(head);
  // The user's own run has no sender, and follows their preferences.
  const isOwn = ([name]: readonly [string, string]): boolean =>
    name !== 'note' && !LAYOUT_OPTIONS.includes(name);
  const view = listed.isShared
    ? given.view
    : Object.fromEntries(Object.entries(given.view).filter(isOwn));
  session.showView({ at: '0', ...view });
  return true;
}

/** Opens a file's run, or the stored run that is the same. */
export async function openRunFile(session: Session, title: string, given: RunExport) {
  const { keeper, runs } = session;
  let twin: Twin | undefined;
  let isShown = false;
  session.travel.startSeek();
  await session.turn(async () => {
    twin = await (await twinFinder(session))?.find(given);
    isShown = twin !== undefined && (await showTwin(session, twin, given));
  });
  if (isShown) return;
  const origin = { type: 'file', title } as const;
  await runs.replace(() =>
    twin === undefined
      ? keeper.openFile(given, origin)
      : keeper.openShared({ ...given, name: '' }, origin),
  );
}

/**
 * Starts a scenario's run, in place of an unchanged run from an earlier opening. Must be called
 * while the current run is being replaced.
 */
export async function startScenario(session: Session, title: string, spec: RunSpec) {
  const { keeper, runs } = session;
  const opened = keeper.start(spec, { type: 'file', title });
  const finder = await twinFinder(session);
  const twin = await finder?.find(
    { spec, head: undefined, view: {} },
    ({ name, isChanged, isShared, origin }) =>
      origin.type === 'file' && name === '' && !isChanged && !isShared,
  );
  if (twin !== undefined && (await keeper.library?.remove(twin.listed.id).catch(() => false)))
    runs.forget(twin.listed.id);
  return opened;
}

/** Stores a file's runs without opening them. */
export function addRuns(
  session: Session,
  title: string,
  runs: SeveralRuns['runs'],
): Promise<AddedRuns> {
  return session.ask(async () => {
    const finder = await twinFinder(session);
    const failed: RunNotAdded[] = [];
    let [added, known] = [0, 0];
    for (const read of runs) {
      const name = runs.length > 1 && read.name !== '' ? `${title} (${read.name})` : title;
      if (read.type === 'error') {
        failed.push({ name, reason: { type: 'run', where: read.where, message: read.message } });
        continue;
      }
      const stored = importToStored(read.run);
      const runName = read.run.name ?? '';
      if ((await finder?.find(read.run)) !== undefined) known++;
      else if (runName === '' && hasRealData(stored)) failed.push({ name, reason: 'real-data' });
      else if (await finder?.add(stored, { type: 'file', title }, runName).catch(() => false))
        added++;
      else failed.push({ name, reason: 'not-stored' });
    }
    return { added, known, failed };
  });
}

interface NamedRun {
  readonly id: string;
  readonly name: string;
  /** Set if the tab has a state that may be newer than the stored one. */
  readonly open: StoredRun | undefined;
}

/** Returns the named runs, with those that the tab has in memory, since storage may refuse them. */
function listNamed(session: Session): Promise<readonly NamedRun[]> {
  return session.ask(async () => {
    const { keeper, run, runs, settings } = session;
    await session.save();
    const listed = (await keeper.library?.list()) ?? [];
    const { saver } = keeper;
    const inMemory: NamedRun[] = runs.unstored.map(({ summary: { id }, name = '', held }) => ({
      id,
      name,
      open: held,
    }));
    if (saver !== undefined) {
      const { id } = saver.summary;
      saver.follow(listed.find((each) => each.id === id));
      if (run !== undefined && !session.hasFailed && saver.name !== '')
        inMemory.unshift({
          id,
          name: saver.name,
          open: { ...(await keeper.capture(run)), settings },
        });
    }
    const unlisted = inMemory.filter(({ id }) => !listed.some((each) => each.id === id));
    const stored = listed.map(({ id, name }) => {
      return { id, name, open: inMemory.find((each) => each.id === id)?.open };
    });
    return [...unlisted, ...stored].filter(({ name }) => name !== '');
  });
}

async function peek(session: Session, id: string): Promise<StoredRun | undefined> {
  const found = await session.keeper.library?.peek(id).catch(() => undefined);
  return found?.type === 'run' ? found.run : undefined;
}

/** Reads the most recently changed run with a name, even if it is open in some tab. */
export async function readNamedRun(
  session: Session,
  name: string,
): Promise<StoredRun | 'missing' | 'unreadable'> {
  const listed = (await listNamed(session).catch(() => [])).find((each) => each.name === name);
  if (listed === undefined) return 'missing';
  return listed.open ?? (await peek(session, listed.id)) ?? 'unreadable';
}

/** Replays outside the queue, so that the open run goes on. */
export async function exportNamedRuns(session: Session): Promise<NamedRunsFile> {
  const files: string[] = [];
  const sensitive: NamedRunsFile['sensitive'][number][] = [];
  const skipped: NamedRunsFile['skipped'][number][] = [];
  const room = new FileRoom(runsToFile([]));
  // The oldest comes first, so that restoring the runs keeps their order.
  for (const { id, name, open } of (await listNamed(session)).toReversed()) {
    const stored = open ?? (await peek(session, id));
    if (stored?.origin !== undefined) {
      skipped.push({ name, reason: 'from-disks' });
      continue;
    }
    const exported = stored && exportStored(session.environment, stored, name);
    const run = await exported?.then(withoutUndone, () => undefined);
    const file = run && readableFile(run);
    if (run === undefined) skipped.push({ name, reason: 'unreadable' });
    else if (file === undefined || !room.take(`${file},\n`))
      skipped.push({ name, reason: 'too-large' });
    else {
      files.push(file);
      const kinds = sensitiveIn(run);
      if (kinds.length > 0) sensitive.push({ name, kinds });
    }
  }
  return { file: runsToFile(files), count: files.length, sensitive, skipped };
}
