/** Controller methods for listing, opening, naming and deleting the stored runs. */

import { isNameTaken, withUniqueNames } from '#runtime/controller/run-names.ts';
import type { Session } from '#runtime/controller/session.ts';
import type { ListedRun } from '#runtime/run/retention.ts';
import { editedAtOf } from '#runtime/run/run-version.ts';
import {
  FIRST_RUN,
  RUN_NAME_MAX,
  type SavedRun,
  type SavedRunControls,
} from '#protocol/saved-runs.ts';
import { textStart } from '#base/text/shorten.ts';

function toView(run: ListedRun, openIn: SavedRun['openIn']): SavedRun {
  const { id, name, origin, members, bytes, hasRealData, details } = run;
  const editedAt = editedAtOf(run, run.naming);
  return {
    id,
    name,
    origin,
    members,
    changedAt: editedAt ?? run.changedAt,
    ...(editedAt === undefined && { isUndated: true }),
    bytes,
    hasRealData,
    details,
    openIn,
    isStored: true,
  };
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

  const removeOrReport = async (id: string): Promise<void> => {
    if (!(await remove(id))) updates.tell({ type: 'run-in-use' });
  };

  const removeAll = async (): Promise<void> => {
    runs.forget();
    let hasFailed = false;
    const fail = (): undefined => void (hasFailed = true);
    const listed = (await keeper.library?.list().catch(fail)) ?? [];
    for (const id of new Set([FIRST_RUN, ...listed.map((run) => run.id)]))
      await removeOrReport(id).catch(fail);
    // The user already knows if storage is blocked altogether.
    if (hasFailed && !keeper.isKnownBlocked) updates.tell({ type: 'runs-not-deleted' });
  };

  return {
    listRuns: () =>
      edit(async () => {
        const { library, saver } = keeper;
        const listed = await withUniqueNames(session, (await library?.listAll()) ?? []);
        const open = (await library?.openRuns()) ?? new Set<string>();
        const isElsewhere = (id: string): boolean => open.has(id) && id !== library?.reservedId;
        const isOurs = ({ id }: ListedRun): boolean => id === saver?.summary.id;
        saver?.follow(listed.find(isOurs));
        const others = listed
          .filter((run) => !isOurs(run))
          .map((run) => toView(run, isElsewhere(run.id) ? 'other-tab' : undefined));
        if (saver === undefined) return others;
        const { summary, name, refusal } = saver;
        const ours = toView({ ...summary, name, naming: saver.identity.naming }, 'this-tab');
        const { isUnchangedLesson } = session;
        return [{ ...ours, isStored: listed.some(isOurs), refusal, isUnchangedLesson }, ...others];
      }),
    refreshRunName: () => edit(() => keeper.refreshName()),
    openSavedRun: (id) => session.turn(() => runs.switchTo(id)),
    renameRun: (id, typed) =>
      edit(async () => {
        const name = textStart(typed.trim(), RUN_NAME_MAX);
        const { library, saver } = keeper;
        if (name !== '' && (await isNameTaken(session, id, name))) return 'taken';
        if (id !== saver?.summary.id) return (await library?.rename(id, name)) === true;
        if (name !== '' && session.isUnchangedLesson)
          throw new Error('an unchanged example or lesson cannot be saved as a run');
        await saver.checkOwner();
        if (name !== '') saver.keep();
        // Storing the run may give it a different ID.
        await session.save();
        const isListed =
          saver.identity.owner !== undefined && (await library?.rename(saver.summary.id, name));
        if (!isListed && name !== '') throw new Error('the run could not be stored');
        saver.name = name;
        await session.keeper.refreshName();
        return true;
      }),
    deleteRun: (id) =>
      edit(async () => {
        const { saver, library } = keeper;
        if (id !== saver?.summary.id) await removeOrReport(id);
        else {
          await saver.checkOwner();
          // Another tab may have stored its own version under the same ID.
          await runs.discard(async () => {
            if (saver.identity.owner !== undefined) await removeOrReport(id);
          });
        }
        await library?.prune();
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
