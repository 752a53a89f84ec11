/** Controller methods for listing, opening, naming and deleting the stored runs. */

import type { Session } from '#runtime/controller/session.ts';
import { expiredRuns, type ListedRun } from '#runtime/run/retention.ts';
import {
  FIRST_RUN,
  RUN_NAME_MAX,
  type SavedRun,
  type SavedRunControls,
} from '#protocol/saved-runs.ts';
import { textStart } from '#base/text/shorten.ts';

const toView = (
  { id, name, origin, members, changedAt, bytes, hasRealData }: ListedRun,
  openIn: SavedRun['openIn'],
  isStored = true,
): SavedRun => ({ id, name, origin, members, changedAt, bytes, hasRealData, openIn, isStored });

export function savedRunControls(session: Session): SavedRunControls {
  const { keeper, runs, updates } = session;

  /** Queues a change to the list. Its errors reach the caller, and do not stop the run. */
  const edit = <T>(act: () => Promise<T>): Promise<T> =>
    session.ask(async () => {
      try {
        return await act();
      } finally {
        await session.loop.push();
      }
    });

  const remove = async (id: string): Promise<void> => {
    if ((await keeper.library?.remove(id)) === false) updates.tell({ type: 'run-in-use' });
    else runs.forget(id);
  };

  return {
    listRuns: () =>
      session.ask(async () => {
        const { library, saver } = keeper;
        const listed = (await library?.listAll()) ?? [];
        const open = (await library?.openAmong(listed)) ?? new Set<string>();
        const expired = expiredRuns(listed, open);
        const isElsewhere = (id: string): boolean => open.has(id) && id !== library?.reservedId;
        const name = listed.find(({ id }) => id === saver?.summary.id)?.name ?? '';
        return [
          ...(saver ? [toView({ ...saver.summary, name }, 'this-tab', saver.isStored)] : []),
          ...listed
            .filter((run) => run.id !== saver?.summary.id && !expired.includes(run))
            .map((run) => toView(run, isElsewhere(run.id) ? 'other-tab' : undefined)),
        ];
      }),
    openSavedRun: (id) => session.turn(() => runs.switchTo(id)),
    renameRun: (id, name) =>
      edit(async () => {
        const saver = id === keeper.saver?.summary.id ? keeper.saver : undefined;
        if (name.trim() !== '') saver?.keep();
        // Storing the run may give it a different ID.
        await session.save();
        const named = saver?.summary.id ?? id;
        if (!(await keeper.library?.list())?.some((run) => run.id === named)) return false;
        await keeper.library?.rename(named, textStart(name.trim(), RUN_NAME_MAX));
        return true;
      }),
    deleteUnnamedRuns: () =>
      edit(async () => {
        let count = 0;
        for (const { id, name } of (await keeper.library?.list()) ?? [])
          if (name === '' && (await keeper.library?.remove(id))) count++;
        return count;
      }),
    deleteRun: (id) =>
      edit(async () => {
        if (id === keeper.saver?.summary.id) return runs.discard(() => remove(id));
        await remove(id);
        // The browser may now have room for the current run.
        keeper.saver?.retry();
      }),
    deleteStored: () =>
      edit(() =>
        runs.discard(async () => {
          runs.forget();
          // A browser that denies access has stored nothing.
          const listed = await keeper.library?.list().catch(() => undefined);
          if (listed === undefined) return;
          for (const id of new Set([FIRST_RUN, ...listed.map((run) => run.id)])) await remove(id);
        }),
      ),
  };
}
