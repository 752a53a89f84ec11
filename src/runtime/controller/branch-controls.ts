/** Controller methods for branches and bookmarks. */

import { formatShownCommand } from '#runtime/feed/shown-command.ts';
import type { Session } from '#runtime/controller/session.ts';
import type { BranchControls } from '#protocol/controller.ts';
import type { Action } from '#runtime/run/actions.ts';

const SHOWN_COMMANDS_MAX = 3;

function formatAction({ commands }: Action): string {
  const lines = commands.flatMap(({ command }) => formatShownCommand(command) ?? []);
  const shown = lines.slice(0, SHOWN_COMMANDS_MAX).join('; ');
  return lines.length > SHOWN_COMMANDS_MAX ? `${shown}; …` : shown;
}

export function branchControls(session: Session): BranchControls {
  const { travel } = session;

  /** Applies a metadata change that does not affect the run. */
  const change = (act: () => void): Promise<void> =>
    session.turn(async () => {
      act();
      session.change();
      session.saveBranches();
    });

  return {
    switchBranch: (id) => session.withRun(() => session.switchBranch(id)),
    renameBranch: (id, name) => change(() => travel.branches.rename(id, name)),
    deleteBranch: (id) =>
      session.turn(async () => {
        if (!travel.branches.delete(id)) return;
        session.change();
        session.saveBranches();
      }),
    compareBranches: (a, b) =>
      session.ask(async () => {
        const { run } = session;
        return run === undefined ? undefined : travel.compare(run, a, b);
      }),
    undo: () =>
      session.withRun(async (run) => {
        const isDetour = session.guide?.endDetour !== undefined;
        const undoTarget = isDetour ? undefined : await session.runs.undoTarget(run);
        if (undoTarget !== undefined) return session.runs.switchTo(undoTarget);
        const undone = await travel.beforeLastAction(run);
        if (undone === undefined) return;
        session.halt(run);
        let left = 0;
        await session.moveTo(run, undone.replica, (moved) => {
          left = travel.undone(run, moved, undone).id;
        });
        if (session.guide?.isExperiment !== false) session.change();
        session.updates.tell({
          type: 'undone',
          left,
          line: formatAction(undone.action),
        });
      }),
    bookmark: async (at, name, isNumbered) => {
      let id: number | undefined;
      await change(() => {
        const { branches } = travel;
        // The demo may now have a different end.
        session.updates.clicker = undefined;
        const caption = isNumbered ? branches.numberedName(name) : name;
        // It keeps the run's current picture, even if the user later chooses a different one.
        id = branches.bookmark(at, { name: caption, picture: session.picture ?? '' });
        if (id === undefined) session.updates.tell({ type: 'bookmarks-full' });
      });
      return id;
    },
    editBookmark: (id, changes) => change(() => travel.branches.editBookmark(id, changes)),
    deleteBookmark: (id) => change(() => travel.branches.deleteBookmark(id)),
    restoreBookmark: (id) =>
      change(() => {
        if (!travel.branches.restoreBookmark(id)) session.updates.tell({ type: 'bookmarks-full' });
      }),
  };
}
