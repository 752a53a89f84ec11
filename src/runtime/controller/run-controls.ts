/** Controller methods for creating, saving, sharing and restoring runs. */

import type { Session } from '#runtime/controller/session.ts';
import { spansUpTo } from '#runtime/run/actions.ts';
import { stateToText } from '#runtime/share/shared-state.ts';
import { readImportedFile } from '#runtime/controller/open-file.ts';
import { shareRun } from '#runtime/share/export-run.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { traceJson } from '#runtime/share/trace-json.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import type { RunControls } from '#protocol/controller.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';

async function openCopy(session: Session, text: string): Promise<OpenFileError | undefined> {
  const loaded = loadScenario('copy.play', text, session.environment.programs);
  if (loaded.type === 'error') return { type: 'script', message: loaded.message };
  // Queue both tasks back to back. A command before the last put would start a branch with missing
  // keys.
  await Promise.all([
    session.runs.replace(() => session.keeper.startSpec(loaded.spec)),
    session.withRun((run) => session.loop.runTo(run, loaded.end)),
  ]);
  return undefined;
}

export function runControls(session: Session): RunControls {
  const { environment, keeper } = session;

  const requireCommandsLead = (): void => {
    if (keeper.isFromDisks)
      throw new Error(
        "it started from an earlier run's disks, so its commands cannot reproduce it",
      );
  };

  return {
    newRun: (options) => session.runs.startNew(() => keeper.newSpec(options)),
    startOver: () => session.runs.startOver(() => keeper.startOver()),
    deleteStored: () => session.runs.startOver(() => keeper.deleteAll()),
    bringBack: (id) => session.turn(() => session.runs.restoreEarlierRun(id)),
    share: (view = {}, isPresent = false) =>
      session.ask(async () => {
        requireCommandsLead();
        const { run } = session;
        const spec = run?.sim.spec() ?? newRunSpec(1, optionsFromInput({}).options);
        const head = run && (await session.travel.sharedHead(run));
        const bookmarks = session.travel.branches.bookmarks
          .filter((each) => each.here)
          .map(({ at, name }) => ({ at, name }));
        // A run has no state before its first step.
        const hasState = run !== undefined && head !== undefined && run.played >= 0;
        const state = hasState
          ? stateToText({ at: run.played, ...(await run.checkpoint()) })
          : undefined;
        const opening = isPresent && head !== undefined ? { ...view, at: String(head.at) } : view;
        const actions = spansUpTo(session.travel.branches.actions, spec.commands.at(-1)?.at ?? 0);
        return shareRun(spec, { head, view: opening, bookmarks, actions, state });
      }),
    /**
     * Runs outside the queue, because replaying a long run takes seconds and must not block the
     * live one.
     */
    traceJson: async () => {
      const run = session.shown;
      if (run === undefined) return '';
      requireCommandsLead();
      return traceJson(environment, run.sim.spec(), run.moment);
    },
    openFile: async (name, file, terminal, toEnd = false, lookFor) => {
      const read = readImportedFile(name, file, environment.programs);
      if (read.type === 'error' || read.type === 'lesson') return read;
      const opened = session.runs.replace(() => {
        if (read.type === 'run') return keeper.openShared(read.run);
        session.updates.queueTerminalEvents([
          { type: 'output', terminal, stderr: false, text: read.printed },
        ]);
        return keeper.startSpec(read.spec);
      });
      // Queue this right away, so that no command comes between the scenario's own.
      const ended =
        read.type === 'script' && toEnd
          ? session.withRun((run) => {
              session.halt(run);
              return session.loop.runTo(run, read.end);
            })
          : undefined;
      await Promise.all([opened, ended]);
      if (lookFor !== undefined)
        await session.turn(() => session.updates.tell({ type: 'look-for', text: lookFor }));
      return { type: 'ok' };
    },
    openCopy: (text) => openCopy(session, text),
    isTouched: async () =>
      keeper.isDeferred ? session.ask(() => keeper.hasStoredWork()) : session.runs.isTouched,
    openRun: async (text) => {
      const read = parseSharedRun(text);
      if (read.type === 'error') return read;
      await session.runs.replace(() => keeper.openShared(read.run));
      return { type: 'ok' };
    },
  };
}
