/** Moves runs between files and storage. A file never overwrites a run, or adds a second copy. */

import { withUniqueNames } from '#runtime/controller/run-names.ts';
import type { Session } from '#runtime/controller/session.ts';
import type { ListedRun } from '#runtime/run/retention.ts';
import { hasRealData } from '#runtime/run/run-details.ts';
import { versionOf } from '#runtime/run/run-version.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import {
  compareRuns,
  storedId,
  twinBranch,
  type ComparedRun,
} from '#runtime/share/compare-runs.ts';
import { readableFile, runsToFile } from '#runtime/share/export-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { FileRoom } from '#runtime/share/file-size.ts';
import type { SeveralRuns } from '#runtime/share/parse-run.ts';
import { inPlacingOrder, type Placement } from '#runtime/share/place-run.ts';
import { planImportOf, renameOf, type PlacedRun } from '#runtime/share/planned-runs.ts';
import { givenRun, RunPlacer, type GivenRun } from '#runtime/share/run-placer.ts';
import { exportStored, importToStored } from '#runtime/share/stored-export.ts';
import { sensitiveIn, withoutUndone } from '#runtime/share/whole-run.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import type { Plan } from '#protocol/course/plan.ts';
import {
  LAYOUT_OPTIONS,
  type AddedRuns,
  type NameChange,
  type NamedRunsFile,
  type OnRunProgress,
  type RunNotAdded,
} from '#protocol/shared-run.ts';

/** Must be called from the queue. Returns undefined if the stored runs cannot be listed. */
async function runPlacer(
  session: Session,
  isCandidate: (run: ListedRun) => boolean = () => true,
): Promise<RunPlacer | undefined> {
  const { library, saver } = session.keeper;
  await session.save();
  // Storage has only an earlier state of a run whose changes it has refused.
  const outdated = saver === undefined || (await saver.confirm()) ? [] : [saver.summary.id];
  // A tab that closed during a restore may have left a name without a run.
  await library?.prune();
  const listed = await library
    ?.list()
    .then((runs) => withUniqueNames(session, runs))
    .catch(() => undefined);
  return library && listed && new RunPlacer(library, listed.filter(isCandidate), outdated);
}

/** Shows a file's branch and moment in its twin. Returns false if another tab has that run. */
async function showTwin(session: Session, twin: ComparedRun, given: RunExport) {
  const { keeper, runs, travel } = session;
  const { listed, contents } = twin;
  if (listed === undefined || typeof contents !== 'object') return false;
  const isOurs = listed.id === keeper.saver?.summary.id || listed.id === keeper.library?.reservedId;
  const open = await keeper.library?.openRuns().catch(() => undefined);
  if (!isOurs && open?.has(listed.id) !== false) return false;
  await runs.switchTo(listed.id);
  if (listed.id !== keeper.saver?.summary.id) return false;
  await session.switchBranch(twinBranch(given, contents));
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
  const { keeper, runs, updates } = session;
  const run = givenRun(given, session.environment.newRunId);
  let placer: RunPlacer | undefined;
  let placement: Placement<ComparedRun> = {};
  let isShown = false;
  const commit = async (id: string): Promise<void> => {
    const isDone = await placer?.commit(id, placement).then(
      () => true,
      () => false,
    );
    await session.keeper.refreshName();
    const { change } = placement;
    const rename = renameOf(placement);
    if (isDone && change !== undefined)
      updates.tell({ type: 'run-named', change, ...(rename && { rename }) });
  };
  session.travel.startSeek();
  await session.turn(async () => {
    placer = await runPlacer(session);
    placement = (await placer?.place(run)) ?? {};
    const { twin } = placement;
    if (twin?.listed === undefined) return;
    isShown = await showTwin(session, twin, given);
    await commit(twin.listed.id);
  });
  if (isShown) return;
  const origin = { type: 'file', title } as const;
  const dated = { ...given, version: run.version };
  if (placement.twin !== undefined)
    return runs.replace(() => keeper.openShared({ ...dated, name: '' }, origin));
  const name = placement.naming?.name ?? run.name;
  let saver: typeof keeper.saver;
  // Queue both tasks back to back, so that nothing sees two runs with the same name.
  await Promise.all([
    runs.replace(async () => {
      const opened = await keeper.openFile({ ...dated, name }, origin);
      saver = keeper.saver;
      return opened;
    }),
    session.turn(async () => {
      if (saver !== undefined && name !== '' && (await saver.confirm()))
        await commit(saver.summary.id);
    }),
  ]);
}

/**
 * Starts a scenario's run, in place of an unchanged run from an earlier opening. Must be called
 * while the current run is being replaced.
 */
export async function startScenario(session: Session, title: string, spec: RunSpec) {
  const { keeper, runs } = session;
  const opened = keeper.start(spec, { type: 'file', title });
  const placer = await runPlacer(
    session,
    ({ name, isChanged, isShared, origin }) =>
      origin.type === 'file' && name === '' && !isChanged && !isShared,
  );
  const run = givenRun({ spec, head: undefined, view: {} }, session.environment.newRunId);
  const id = (await placer?.place(run))?.twin?.listed?.id;
  if (id !== undefined && (await keeper.library?.remove(id).catch(() => false))) runs.forget(id);
  return opened;
}

/** Stores a file's runs. Opens only a later version of the open run, which edits should go to. */
export function addRuns(
  session: Session,
  title: string,
  { runs, plans }: SeveralRuns,
  onProgress?: OnRunProgress,
): Promise<AddedRuns> {
  const labelOf = (name: string): string =>
    runs.length > 1 && name !== '' ? `${title} (${name})` : title;
  const failed: RunNotAdded[] = [];
  const file: GivenRun[] = [];
  for (const read of runs) {
    if (read.type === 'ok') file.push(givenRun(read.run, session.environment.newRunId));
    else {
      const reason = { type: 'run', where: read.where, message: read.message } as const;
      failed.push({ name: labelOf(read.name), reason });
    }
  }
  return session.ask(async () => {
    const { library } = session.keeper;
    const placer = await runPlacer(session);
    const changes: NameChange[] = [];
    const shownId = session.keeper.saver?.summary.id ?? '';
    let successor: string | undefined;
    const placed: PlacedRun[] = [];
    const add = async (run: GivenRun): Promise<'added' | 'known' | 'real-data' | 'not-stored'> => {
      const placement = await placer?.place(run, file);
      const stored = importToStored(run.contents);
      const twin = placement?.twin?.listed?.id;
      if (twin === undefined && run.name === '' && hasRealData(stored)) return 'real-data';
      if (library === undefined || placement === undefined) return 'not-stored';
      const name = placement.naming?.name ?? '';
      const id = twin ?? (await library.add(stored, { type: 'file', title }, name, run.version));
      await placer?.commit(id, placement, twin === undefined ? run.contents : undefined);
      if (placement.change !== undefined) changes.push(placement.change);
      if (placement.displaced?.run.listed?.id === shownId) successor = id;
      placed.push({ run, placement });
      return twin === undefined ? 'added' : 'known';
    };
    const counts = { added: 0, known: 0 };
    for (const [done, run] of inPlacingOrder(file, compareRuns).entries()) {
      onProgress?.({ done, total: file.length });
      const result = await add(run).catch(() => 'not-stored' as const);
      if (result === 'added' || result === 'known') counts[result]++;
      else failed.push({ name: labelOf(run.name), reason: result });
    }
    await session.keeper.refreshName();
    if (successor !== undefined) await session.runs.switchTo(successor);
    await session.loop.push();
    const planImport = planImportOf(placer?.runs ?? [], placed, plans);
    return {
      ...counts,
      failed,
      ...(changes.length > 0 && { changes }),
      ...(planImport && { planImport }),
    };
  });
}

interface NamedRun extends ListedRun {
  /** Set if the tab has a state that may be newer than the stored one. */
  readonly open?: StoredRun | undefined;
}

/** Returns the named runs, with those that the tab has in memory, since storage may refuse them. */
function listNamed(session: Session): Promise<readonly NamedRun[]> {
  return session.ask(async () => {
    const { keeper, run, runs, settings } = session;
    await session.save();
    const listed = await withUniqueNames(session, (await keeper.library?.list()) ?? []);
    const { saver } = keeper;
    const inMemory: NamedRun[] = runs.unstored.map(({ summary, name = '', naming, held }) => ({
      ...summary,
      name,
      naming,
      open: held,
    }));
    if (saver !== undefined) {
      saver.follow(listed.find((each) => each.id === saver.summary.id));
      const { summary, name = '', naming } = saver.identity;
      if (run !== undefined && !session.hasFailed && name !== '') {
        const open = { ...(await keeper.capture(run)), settings };
        inMemory.unshift({ ...summary, name, naming, open });
      }
    }
    const unlisted = inMemory.filter(({ id }) => !listed.some((each) => each.id === id));
    const stored = listed.map((each) => {
      const { name, naming } = each;
      return { ...(inMemory.find(({ id }) => id === each.id) ?? each), name, naming };
    });
    return [...unlisted, ...stored].filter(({ name }) => name !== '');
  });
}

async function peek(session: Session, id: string): Promise<StoredRun | undefined> {
  const found = await session.keeper.library?.peek(id).catch(() => undefined);
  return found?.type === 'run' ? found.run : undefined;
}

/** Reads the run with a name, even if it is open in some tab. */
export async function readNamedRun(
  session: Session,
  name: string,
): Promise<StoredRun | 'missing' | 'unreadable'> {
  const listed = (await listNamed(session).catch(() => [])).find((each) => each.name === name);
  if (listed === undefined) return 'missing';
  return listed.open ?? (await peek(session, listed.id)) ?? 'unreadable';
}

/** Replays outside the queue, so that the open run goes on. */
export async function exportNamedRuns(
  session: Session,
  onProgress?: OnRunProgress,
  plans: readonly Plan[] = [],
): Promise<NamedRunsFile> {
  const files: string[] = [];
  const sensitive: NamedRunsFile['sensitive'][number][] = [];
  const skipped: NamedRunsFile['skipped'][number][] = [];
  const room = new FileRoom(runsToFile([], plans));
  // The oldest comes first, so that restoring undated runs keeps their order.
  const named = (await listNamed(session)).toReversed();
  for (const [done, { open, ...listed }] of named.entries()) {
    onProgress?.({ done, total: named.length });
    const { id, name, lineage } = listed;
    const stored = open ?? (await peek(session, id));
    if (stored?.origin !== undefined) {
      skipped.push({ name, reason: 'from-disks' });
      continue;
    }
    const exported = stored && exportStored(session.environment, stored, name);
    const run = await exported?.then(withoutUndone, () => undefined);
    const version = stored && versionOf(listed, lineage ?? storedId(stored));
    const file = run && readableFile({ ...run, version });
    if (run === undefined) skipped.push({ name, reason: 'unreadable' });
    else if (file === undefined || !room.take(`${file},\n`))
      skipped.push({ name, reason: 'too-large' });
    else {
      files.push(file);
      const kinds = sensitiveIn(run);
      if (kinds.length > 0) sensitive.push({ name, kinds });
    }
  }
  return {
    file: runsToFile(files, plans),
    count: files.length,
    planCount: plans.length,
    sensitive,
    skipped,
  };
}
