/** Controller methods for terminal input. */

import type { QueuedInput } from '#runtime/terminal/input-queue.ts';
import { completeLine } from '#runtime/terminal/completion.ts';
import { completionSourcesOf } from '#runtime/terminal/completion-sources.ts';
import type { Session } from '#runtime/controller/session.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { TerminalControls } from '#protocol/controller.ts';

export function terminalControls(session: Session): TerminalControls {
  /** Applies the commands of a user's input at once, so that the next input comes after them. */
  const act = async (run: LiveRun, send: () => Promise<void> | void): Promise<void> => {
    run.beginAction();
    await send();
    if (run.saveCommands() > 0) await session.loop.applySubmitted(run);
  };

  const submit = (terminal: string, input: QueuedInput): Promise<void> =>
    session.withRun(async (run) => {
      await act(run, () => run.terminals.submit(terminal, [input]));
      if (!session.isPlaying && run === session.run) run.terminals.reportNeedsTime();
    });

  return {
    execute: (terminal, text) => submit(terminal, { type: 'typed', text }),
    input: (terminal, text, end) =>
      session.withRun((run) => act(run, () => run.terminals.input(terminal, text, end))),
    interrupt: (terminal) =>
      session.withRun((run) => act(run, () => run.terminals.interrupt(terminal))),
    interruptProcess: (process) =>
      session.withRun((run) => act(run, () => run.terminals.interruptProcess(process))),
    complete: (terminal, line, cursor) =>
      session.ask(() => {
        const run = session.shown;
        return run === undefined
          ? { from: cursor, words: [] }
          : completeLine(line, cursor, completionSourcesOf(run, terminal));
      }),
    paste: async (terminal, text) => {
      // A paste that runs nothing must not move the run to the displayed time.
      const unused = await session.ask(() => {
        const terminals = session.run?.terminals;
        const { draft, commands = [], notes = [] } = terminals?.readPaste(terminal, text) ?? {};
        // A command that is still starting may yet read these lines.
        const mayBeInput = terminals?.isRunning(terminal) === true && /\n.|\r[^\n]/s.test(text);
        return commands.length > 0 || mayBeInput ? undefined : { draft, notes };
      });
      if (unused !== undefined) return unused;
      await submit(terminal, { type: 'paste', text });
      return { draft: '', notes: [] };
    },
  };
}
