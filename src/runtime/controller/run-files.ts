/** Moves runs between files and storage. A file never overwrites a run, or adds a second copy. */

import type { Session } from '#runtime/controller/session.ts';
import { plansOf } from '#runtime/controller/plan-controls.ts';
import { withRunIds, type Scene, type StoredPlan } from '#runtime/run/stored-plan.ts';
import { arrangeRuns, type ArrangedRun } from '#runtime/run/arrange-runs.ts';
import type { ListedRun } from '#runtime/run/retention.ts';
import { hasRealData } from '#runtime/run/run-details.ts';
import { givenNameOf } from '#runtime/run/run-version.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import { twinBranch } from '#runtime/share/compare-runs.ts';
import { readableFile, runsToFile } from '#runtime/share/export-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { FileRoom } from '#runtime/share/file-size.ts';
import type { SeveralRuns } from '#runtime/share/parse-run.ts';
import {
  givenRun,
  inPlacingOrder,
  type GivenRun,
  type RunPlacement,
} from '#runtime/share/place-run.ts';
import { RunPlacer } from '#runtime/share/run-placer.ts';
import { exportStored, importToStored } from '#runtime/share/stored-export.ts';
import { sensitiveIn, withoutUndone } from '#runtime/share/whole-run.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import {
  LAYOUT_OPTIONS,
  type AddedRuns,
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
  const listed = await library?.list().catch(() => undefined);
  return library && listed && new RunPlacer(library, listed.filter(isCandidate), outdated);
}

/** Shows a file's branch and moment in its twin. Returns false if another tab has that run. */
async function showTwin(
  session: Session,
  listed: ListedRun,
  contents: RunExport,
  given: RunExport,
) {
  const { keeper, runs, travel } = session;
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

/** Keeps two tabs from adding the same run. Must not be called from the queue, which it awaits. */
function exclusively<T>({ keeper }: Session, task: () => Promise<T>): Promise<T> {
  let result: Promise<T> | undefined;
  const locked = keeper.library?.exclusively(() => (result = task())) ?? Promise.reject();
  // A browser that denies the lock stores nothing either.
  return locked.catch(() => result ?? task());
}

/** Opens a file's run, or the stored run that is the same. */
export const openRunFile = (session: Session, title: string, given: RunExport): Promise<void> =>
  exclusively(session, async () => {
    const { keeper, runs, updates } = session;
    const run = givenRun(given);
    let placer: RunPlacer | undefined;
    let placement: RunPlacement = {};
    let isShown = false;
    const commit = async (id: string): Promise<void> => {
      const changes = await placer?.commit(run, id, placement).then(
        () => placer?.finish(),
        () => undefined,
      );
      await keeper.refreshName();
      for (const change of changes ?? []) updates.tell({ type: 'run-named', change });
    };
    session.travel.startSeek();
    await session.turn(async () => {
      placer = await runPlacer(session);
      placement = (await placer?.place(run)) ?? {};
      const { twin } = placement;
      const contents = twin && (await placer?.contentsOf(twin));
      if (twin === undefined || contents === undefined) return;
      isShown = await showTwin(session, twin, contents, given);
      await commit(twin.id);
    });
    if (isShown) return;
    const origin = { type: 'file', title } as const;
    if (placement.twin !== undefined)
      return runs.replace(() => keeper.openShared({ ...given, name: '' }, origin));
    const { name, ...version } = placement.naming ?? { ...run.version, name: run.name };
    let saver: typeof keeper.saver;
    await Promise.all([
      runs.replace(async () => {
        const opened = await keeper.openFile({ ...given, name, version }, origin);
        saver = keeper.saver;
        return opened;
      }),
      session.turn(async () => {
        if (saver !== undefined && name !== '' && (await saver.confirm()))
          await commit(saver.summary.id);
      }),
    ]);
  });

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
  const run = givenRun({ spec, head: undefined, view: {} });
  const id = (await placer?.place(run))?.twin?.id;
  if (id !== undefined && (await keeper.library?.remove(id).catch(() => false))) runs.forget(id);
  return opened;
}

/** Stores a file's plans, and then settles the names of its runs. */
async function finishRestore(
  session: Session,
  placer: RunPlacer | undefined,
  file: readonly GivenRun[],
  given: readonly StoredPlan[],
): Promise<Pick<AddedRuns, 'plans' | 'changes'>> {
  const book = given.length > 0 ? plansOf(session) : undefined;
  const idOf = (run: GivenRun): string => placer?.identityOf(run) ?? run.version.id;
  const runs = file.map((run) => ({ run: run.name, id: run.version.id }));
  const ids = new Map(file.map((run) => [run.version.id, idOf(run)]));
  const local = (scene: Scene): Scene =>
    typeof scene === 'string' ? scene : { ...scene, id: ids.get(scene.id) ?? scene.id };
  const before = await book?.usedRuns();
  const plans = await book?.restore(() =>
    given.map((plan) => ({ ...plan, scenes: withRunIds(plan.scenes, runs).map(local) })),
  );
  const after = await book?.usedRuns();
  const changes = await placer?.finish(
    ({ version: { id } }, by) =>
      before?.has(id) === true && after?.has(id) === false && after.has(by.version.id),
  );
  return { ...(plans?.length && { plans }), ...(changes?.length && { changes }) };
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
    if (read.type === 'ok') file.push(givenRun(read.run));
    else {
      const reason = { type: 'run', where: read.where, message: read.message } as const;
      failed.push({ name: labelOf(read.name), reason });
    }
  }
  const store = async (): Promise<AddedRuns> => {
    const { library, saver } = session.keeper;
    const placer = await runPlacer(session);
    const counts = { added: 0, known: 0, versions: 0 };
    const add = async (
      run: GivenRun,
    ): Promise<keyof typeof counts | 'real-data' | 'not-stored'> => {
      const placement = await placer?.place(run);
      const stored = importToStored(run.contents);
      const twin = placement?.twin?.id;
      if (twin === undefined && run.name === '' && hasRealData(stored)) return 'real-data';
      if (library === undefined || placement === undefined) return 'not-stored';
      const { naming } = placement;
      const id =
        twin ?? (await library.add(stored, { type: 'file', title }, naming ?? run.version, naming));
      await placer?.commit(run, id, placement);
      if (twin !== undefined) return 'known';
      return placer?.hadVersionOf(run) === true ? 'versions' : 'added';
    };
    for (const [done, run] of inPlacingOrder(file).entries()) {
      onProgress?.({ done, total: file.length });
      const result = await add(run).catch(() => 'not-stored' as const);
      if (result !== 'real-data' && result !== 'not-stored') counts[result]++;
      else failed.push({ name: labelOf(run.name), reason: result });
    }
    const effects = await finishRestore(session, placer, file, plans ?? []);
    await session.keeper.refreshName();
    const successor = placer?.successorOf(saver?.summary.id);
    if (successor !== undefined) await session.runs.switchTo(successor);
    await session.loop.push();
    const { added, known, versions } = counts;
    return { added, known, ...(versions > 0 && { versions }), failed, ...effects };
  };
  return exclusively(session, () => session.ask(store));
}

interface OpenRun extends ListedRun {
  /** Set if the tab has a state that may be newer than the stored one. */
  readonly open?: StoredRun | undefined;
}

type NamedRun = OpenRun & ArrangedRun;

/** Returns the named runs, with those that the tab has in memory, since storage may refuse them. */
function listNamed(session: Session): Promise<readonly NamedRun[]> {
  return session.ask(async () => {
    const { keeper, run, runs, settings } = session;
    await session.save();
    const listed = (await keeper.library?.list()) ?? [];
    const { saver } = keeper;
    const inMemory: OpenRun[] = runs.unstored.map(({ summary, name = '', naming, held }) => ({
      ...summary,
      name,
      naming,
      open: held,
    }));
    if (saver !== undefined) {
      saver.follow(listed);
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
    return arrangeRuns([...unlisted, ...stored]).filter(({ name }) => name !== '');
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
  const listed = (await listNamed(session).catch(() => [])).find(
    (each) => each.listedName === name,
  );
  if (listed === undefined) return 'missing';
  return listed.open ?? (await peek(session, listed.id)) ?? 'unreadable';
}

/** Replays outside the queue, so that the open run goes on. */
export async function exportNamedRuns(
  session: Session,
  onProgress?: OnRunProgress,
): Promise<NamedRunsFile> {
  const plans = await plansOf(session).export();
  const files: string[] = [];
  const sensitive: NamedRunsFile['sensitive'][number][] = [];
  const skipped: NamedRunsFile['skipped'][number][] = [];
  const room = new FileRoom(runsToFile([], plans));
  // The oldest comes first, so that restoring undated runs keeps their order.
  const named = (await listNamed(session))
    .filter(({ standing }) => standing?.type !== 'earlier')
    .toReversed();
  for (const [done, { open, ...listed }] of named.entries()) {
    onProgress?.({ done, total: named.length });
    const { id, listedName: name } = listed;
    const stored = open ?? (await peek(session, id));
    if (stored?.origin !== undefined) {
      skipped.push({ name, reason: 'from-disks' });
      continue;
    }
    const exported = stored && exportStored(session.environment, stored, name);
    const run = await exported?.then(withoutUndone, () => undefined);
    const givenName = givenNameOf(listed);
    const version = { ...listed.version, givenName: givenName === name ? undefined : givenName };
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
