/** Controller methods for terminal input. */

import { cleanPaste } from '#terminal/text/paste.ts';
import { completeLine } from '#runtime/terminal/completion.ts';
import { completionSourcesOf } from '#runtime/terminal/completion-sources.ts';
import type { Session } from '#runtime/controller/session.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { TerminalControls } from '#protocol/controller.ts';

/** Maximum commands that one line may submit while paused. */
const PAUSED_COMMANDS_MAX = 50;

export function terminalControls(session: Session): TerminalControls {
  /** Saves submitted commands and, if paused, runs the steps that apply them. */
  const settle = async (run: LiveRun): Promise<void> => {
    if (run.saveCommands() === 0 || session.isPlaying) return;
    for (let n = 0; n < PAUSED_COMMANDS_MAX && run.sim.hasPendingCommand; n++) {
      if (await run.runNextStep()) await session.loop.stops(run);
      run.savePosition();
    }
  };

  return {
    execute: (terminal, line) =>
      session.withRun(async (run) => {
        run.catchUp();
        await run.terminals.execute(terminal, line);
        await settle(run);
        if (!session.isPlaying && run === session.run) run.terminals.reportNeedsTime();
      }),
    input: (terminal, text, end) =>
      session.withRun(async (run) => {
        run.catchUp();
        await run.terminals.input(terminal, text, end);
        await settle(run);
      }),
    interrupt: (terminal) =>
      session.withRun(async (run) => {
        run.catchUp();
        run.terminals.interrupt(terminal);
        await settle(run);
      }),
    complete: (terminal, line, cursor) =>
      session.ask(() => {
        const run = session.shown;
        return run === undefined
          ? { from: cursor, words: [] }
          : completeLine(line, cursor, completionSourcesOf(run, terminal));
      }),
    /** Return a single chunk, since the shell handles multi-line input itself. */
    cleanPaste: async (text) => {
      const clean = cleanPaste(text);
      return clean === '' ? [] : [clean];
    },
  };
}
