/** Controller methods for listing, opening, naming and deleting the stored runs. */

import { groupBy } from '#base/group-by.ts';
import { deleteVersions, renameStored, returnTo } from '#runtime/controller/run-edits.ts';
import type { Session } from '#runtime/controller/session.ts';
import { plansOf } from '#runtime/controller/plan-controls.ts';
import type { ArrangedRun } from '#runtime/run/arrange-runs.ts';
import { editedAtOf, versionOf } from '#runtime/run/run-version.ts';
import {
  FIRST_RUN,
  RUN_NAME_MAX,
  type SavedRun,
  type SavedRunControls,
} from '#protocol/saved-runs.ts';
import { textStart } from '#base/text/shorten.ts';

function toView(run: ArrangedRun, openIn: SavedRun['openIn']): SavedRun {
  const { id, listedName, origin, members, bytes, hasRealData, details, standing } = run;
  const editedAt = editedAtOf(run, run.naming);
  return {
    id,
    name: listedName,
    origin,
    members,
    changedAt: editedAt ?? run.changedAt,
    ...(editedAt === undefined && { isUndated: true }),
    bytes,
    hasRealData,
    details,
    openIn,
    isStored: true,
    ...(standing && { standing: { type: standing.type, current: standing.current.listedName } }),
  };
}

/** Returns whether a run other than `id` has a name. */
async function isNameTaken({ keeper, runs }: Session, id: string, name: string): Promise<boolean> {
  const { library, saver } = keeper;
  // A duplicate of this tab may have stored its own version of a link under the same ID.
  const isListed = id !== saver?.summary.id || saver.identity.owner !== undefined;
  const listed = ((await library?.list()) ?? []).filter((run) => run.standing?.type !== 'earlier');
  return (
    listed.some((run) => run.listedName === name && (run.id !== id || !isListed)) ||
    runs.unstored.some((run) => run.name === name && run.owner === undefined)
  );
}

export function savedRunControls(session: Session): SavedRunControls {
  const { keeper, runs, updates } = session;

  /** Queues a use of the list. Its errors reach the caller, and do not stop the run. */
  const edit = <T>(act: () => Promise<T>): Promise<T> =>
    session.ask(async () => {
      try {
        return await act();
      } finally {
        await session.loop.push();
      }
    });

  /** Resolves to false if another tab has the run. */
  const remove = async (id: string): Promise<boolean> => {
    const isRemoved = (await keeper.library?.remove(id)) !== false;
    if (isRemoved) runs.forget(id);
    return isRemoved;
  };

  const removeOrReport = async (id: string): Promise<boolean> => {
    const isRemoved = await remove(id);
    if (!isRemoved) updates.tell({ type: 'run-in-use' });
    return isRemoved;
  };

  /** A new cluster takes the place of this tab's run. */
  const removeVersion = async (id: string): Promise<boolean> => {
    const { saver } = keeper;
    if (id !== saver?.summary.id) return removeOrReport(id);
    let isRemoved = false;
    await saver.checkOwner();
    // Another tab may have stored its own version under the same ID.
    await runs.discard(async () => {
      if (saver.identity.owner !== undefined) isRemoved = await removeOrReport(id);
    });
    return isRemoved;
  };

  const rename = async (id: string, name: string): Promise<boolean> => {
    await plansOf(session).followRuns();
    const isListed = await renameStored(session, id, name);
    await plansOf(session).followRuns(name);
    return isListed;
  };

  const removeAll = async (): Promise<void> => {
    runs.forget();
    let hasFailed = false;
    const fail = (): undefined => void (hasFailed = true);
    const listed = (await keeper.library?.list().catch(fail)) ?? [];
    for (const id of new Set([FIRST_RUN, ...listed.map((run) => run.id)]))
      await removeOrReport(id).catch(fail);
    if (!(await plansOf(session).deleteAll())) fail();
    // The user already knows if storage is blocked altogether.
    if (hasFailed && !keeper.isKnownBlocked) updates.tell({ type: 'runs-not-deleted' });
  };

  return {
    listRuns: () =>
      edit(async () => {
        const { library, saver } = keeper;
        const listed = (await library?.listAll()) ?? [];
        const open = (await library?.openRuns()) ?? new Set<string>();
        saver?.follow(listed);
        const isOurs = ({ id }: ArrangedRun): boolean => id === saver?.summary.id;
        const isElsewhere = (id: string): boolean => open.has(id) && id !== library?.reservedId;
        const isEarlier = ({ standing }: ArrangedRun): boolean => standing?.type === 'earlier';
        const byRun = groupBy(listed.filter(isEarlier), ({ standing }) => standing?.current.id);
        const viewOf = (run: ArrangedRun): SavedRun => {
          const earlier = byRun.get(run.id)?.map(viewOf);
          const openIn = isOurs(run) ? 'this-tab' : isElsewhere(run.id) ? 'other-tab' : undefined;
          return { ...toView(run, openIn), ...(earlier && { earlier }) };
        };
        const others = listed.filter((run) => !isOurs(run) && !isEarlier(run)).map(viewOf);
        if (saver === undefined) return others;
        const { summary, name, listedName, refusal } = saver;
        const own = { ...summary, name, naming: saver.identity.naming };
        const stored = listed.find(isOurs);
        const ours = viewOf({
          ...own,
          version: versionOf(own),
          listedName,
          standing: stored?.standing,
        });
        const { isUnchangedLesson } = session;
        return [{ ...ours, isStored: stored !== undefined, refusal, isUnchangedLesson }, ...others];
      }),
    refreshRunName: () => edit(() => keeper.refreshName()),
    openSavedRun: (id) => session.turn(() => runs.switchTo(id)),
    renameRun: (id, typed) =>
      edit(async () => {
        const name = textStart(typed.trim(), RUN_NAME_MAX);
        const { saver } = keeper;
        if (name !== '' && (await isNameTaken(session, id, name))) return 'taken';
        if (id !== saver?.summary.id) return rename(id, name).finally(() => keeper.refreshName());
        if (name !== '' && session.isUnchangedLesson)
          throw new Error('an unchanged example or lesson cannot be saved as a run');
        await saver.checkOwner();
        if (name !== '') saver.keep();
        // Storing the run may give it a different ID.
        await session.save();
        const isListed =
          saver.identity.owner !== undefined && (await rename(saver.summary.id, name));
        if (!isListed && name !== '') throw new Error('the run could not be stored');
        saver.name = name;
        await session.keeper.refreshName();
        return true;
      }),
    returnToVersion: (id) =>
      edit(async () => {
        await session.save();
        const versions = await returnTo(session, id);
        const shown = keeper.saver?.summary.id;
        await keeper.refreshName();
        if (shown !== id && versions.some((run) => run.id === shown)) await runs.switchTo(id);
        return versions.length > 0;
      }),
    deleteRun: (id) =>
      edit(async () => {
        await plansOf(session).followRuns();
        await deleteVersions(session, id, removeVersion);
        await keeper.refreshName();
        await keeper.library?.prune();
        // The browser may now have room for the current run.
        keeper.saver?.retry();
      }),
    deleteUnnamedRuns: (ids) =>
      edit(async () => {
        const { library } = keeper;
        const listed = (await library?.list()) ?? [];
        const open = (await library?.openRuns()) ?? new Set<string>();
        let count = 0;
        for (const { id, name } of listed) {
          const isFree = !open.has(id) || id === library?.reservedId;
          if (ids.includes(id) && name === '' && isFree && (await remove(id))) count++;
        }
        keeper.saver?.retry();
        return count;
      }),
    deleteStored: () => edit(() => runs.discard(removeAll)),
  };
}
