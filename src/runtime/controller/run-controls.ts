/** Controller methods for creating, opening and sharing runs. */

import type { Session } from '#runtime/controller/session.ts';
import { toSharedRun } from '#runtime/controller/capture-run.ts';
import { readImportedFile, readRunFile } from '#runtime/controller/open-file.ts';
import {
  addRuns,
  exportNamedRuns,
  openRunFile,
  startScenario,
} from '#runtime/controller/run-files.ts';
import { shareRun } from '#runtime/share/export-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { handoutOf, restOf } from '#runtime/share/handout.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { traceJson } from '#runtime/share/trace-json.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import type { RunControls } from '#protocol/controller.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';
import { setPicture } from '#runtime/controller/run-picture.ts';

async function openCopy(session: Session, text: string): Promise<OpenFileError | undefined> {
  const loaded = loadScenario('copy.play', text, session.environment.programs);
  if (loaded.type === 'error') return { type: 'script', message: loaded.message };
  // Queue both tasks back to back. A command before the last put would start a branch with missing
  // keys.
  await Promise.all([
    session.runs.replace(() => session.keeper.start(loaded.spec, { type: 'copy' })),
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

  const capture = () =>
    session.ask(async () => {
      requireCommandsLead();
      await keeper.refreshName();
      const { run, isUnchangedLesson } = session;
      const given: RunExport =
        run === undefined
          ? { spec: newRunSpec(1, optionsFromInput({}).options), head: undefined, view: {} }
          : await toSharedRun(run, session.travel, keeper.saver ?? {}, session.settings);
      const { past } = session.travel;
      // The dialog exports the same moment again after each key in the note.
      const handouts = new Map<number, Promise<RunExport>>();
      const handoutAt = (at: number): Promise<RunExport> => {
        const handout = handouts.get(at) ?? handoutOf(environment, given, at, past.nearest(at));
        handouts.set(at, handout);
        return handout;
      };
      return { given, isUnchangedLesson, handoutAt, picture: session.picture };
    });
  let fixed: ReturnType<typeof capture> | undefined;

  return {
    newRun: (options) => session.runs.startNew(() => keeper.newSpec(options)),
    share: async (view = {}, isPresent = false, { isFixed = false, isHandout = false } = {}) => {
      const captured = await (isFixed ? (fixed ??= capture()) : capture());
      const { given, isUnchangedLesson, handoutAt, picture } = captured;
      const { head } = given;
      const opening = isPresent && head !== undefined ? { ...view, at: String(head.at) } : view;
      const at = Number(opening['at'] ?? 0);
      const run = isHandout ? await handoutAt(at) : given;
      const shared = shareRun(run.spec, {
        ...run,
        view: { ...opening, ...(picture && { picture }) },
      });
      return { ...shared, isUnchangedLesson, rest: restOf(given, at) };
    },
    fixSharedRun: async () => {
      fixed = capture();
      await fixed;
    },
    setNote: (note) => session.turn(() => session.setNote(note)),
    setLayout: (layout) => session.turn(() => session.setLayout(layout)),
    setPicture: (picture) => session.turn(() => setPicture(session, picture)),
    dismissNote: () => session.turn(() => session.dismissNote()),
    /**
     * Runs outside the queue, because replaying a long run takes seconds and must not block the
     * live one.
     */
    traceJson: async (until) => {
      const run = session.shown;
      if (run === undefined) return '';
      requireCommandsLead();
      return traceJson(environment, run.sim.spec(), until ?? run.moment);
    },
    openFile: async (
      name,
      file,
      terminal,
      toEnd = false,
      lookFor,
      isLinked = false,
      onProgress,
    ) => {
      const read = readImportedFile(name, file, environment.programs);
      if (read.type === 'error' || read.type === 'lesson') return read;
      if (read.type === 'runs')
        return { type: 'runs', runs: await addRuns(session, name, read, onProgress) };
      if (read.type === 'run') await openRunFile(session, name, read.run);
      else {
        const opened = session.runs.replace(() => {
          session.updates.queueTerminalEvents([
            { type: 'output', terminal, stderr: false, text: read.printed },
          ]);
          return isLinked
            ? keeper.startUnsaved(read.spec, { type: 'link' })
            : startScenario(session, name, read.spec);
        });
        // Queue this right away, so that no command comes between the scenario's own.
        const ended = toEnd
          ? session.withRun((run) => {
              session.halt(run);
              return session.loop.runTo(run, read.end);
            })
          : undefined;
        await Promise.all([opened, ended]);
      }
      if (lookFor !== undefined)
        await session.turn(() => session.updates.tell({ type: 'look-for', text: lookFor }));
      return read.type === 'run' && read.run.name ? { type: 'ok', isNamed: true } : { type: 'ok' };
    },
    addRuns: async (name, file, onProgress) => {
      const runs = readRunFile(file);
      return runs && addRuns(session, name, runs, onProgress);
    },
    exportNamedRuns: (onProgress) => exportNamedRuns(session, onProgress),
    openCopy: (text) => openCopy(session, text),
    openRun: async (text) => {
      const read = parseSharedRun(text);
      if (read.type === 'error') return read;
      // Only a file has a name, which another run may have too.
      if (read.run.name) await openRunFile(session, read.run.name, read.run);
      else await session.runs.replace(() => keeper.openShared(read.run, { type: 'link' }));
      return { type: 'ok' };
    },
  };
}
