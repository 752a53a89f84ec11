import type { ActionContext } from '#web/store/actions/action-context.ts';
import { navigationActions } from '#web/store/actions/navigation-actions.ts';
import { noteActionInTakeover } from '#web/store/actions/takeover-actions.ts';
import { EMPTY_LINE, lineOf, type LineDraft } from '#web/store/drafts.ts';
import {
  EMPTY_TERMINAL,
  transcriptText,
  withEntered,
  withNote,
  type TerminalState,
} from '#web/store/terminal/terminal-history.ts';
import {
  MAIN_TERMINAL,
  screenOf,
  withNewTab,
  withScreen,
  withoutTab,
  type TerminalTabs,
} from '#web/store/terminal/terminal-tabs.ts';

/** Creates the actions for terminal input, interrupts and tabs. */
export function terminalActions(tools: ActionContext) {
  const { env, store, send } = tools;
  const { showTab } = navigationActions(tools);
  const change = (name: string, screen: (old: TerminalState) => TerminalState): void => {
    store.setState((state) => ({ terminals: withScreen(state.terminals, name, screen) }));
  };
  const tabs = (next: (old: TerminalTabs) => TerminalTabs): void => {
    store.setState((state) => ({ terminals: next(state.terminals) }));
  };
  const editLine = (name: string, edit: (old: LineDraft) => LineDraft): void => {
    const { drafts, terminals } = store.getState();
    // A paste can finish after its terminal has closed.
    if (!terminals.tabs.some((tab) => tab.name === name)) return;
    const lines = { ...drafts.lines, [name]: edit(lineOf(drafts, name)) };
    store.setState({ drafts: { ...drafts, lines } });
  };
  const type = (name: string, line: string): void => {
    const { busy, goesOn, isEchoOff } = screenOf(store.getState().terminals, name);
    if (busy) {
      if (!isEchoOff) change(name, (screen) => withEntered(screen, line, 'input'));
      send(env.controller.input(name, `${line}\n`, false));
      return;
    }
    // A blank line matters inside a quote or a here-document.
    const empty = line.trim() === '' && !goesOn;
    change(name, (screen) => ({ ...withEntered(screen, line, 'input'), busy: !empty }));
    if (empty) return;
    noteActionInTakeover(store);
    send(env.controller.execute(name, line));
  };
  const otherNotices = () =>
    store.getState().notices.filter(({ notice }) => notice.type !== 'no-free-terminal');
  /** @param isReusable whether the line leaves the shell as it found it */
  const runInFreeTab = (line: string, isReusable: boolean): void => {
    const { terminals, frame, notices, drafts, actionCount } = store.getState();
    // If the user has typed in a tab, its shell's variables may conflict with the line's flags.
    const idle = terminals.tabs.find(
      ({ name, screen }) => screen.isReusable && !screen.busy && lineOf(drafts, name).text === '',
    );
    const more = idle === undefined ? withNewTab(terminals) : { ...terminals, active: idle.name };
    if (more === terminals) {
      const id = (notices.at(-1)?.id ?? 0) + 1;
      store.setState({
        notices: [...otherNotices(), { id, notice: { type: 'no-free-terminal' } }],
      });
      return;
    }
    const prompt = `${frame?.members[0]?.name ?? ''} $`;
    store.setState({
      lastCommand: { line, error: undefined },
      actionCount: actionCount + 1,
      notices: otherNotices(),
      terminals: withScreen(more, more.active, (screen) => ({ ...screen, prompt })),
    });
    showTab('terminal');
    type(more.active, line);
    change(more.active, (screen) => ({ ...screen, isReusable }));
  };
  return {
    /** Runs a long-lived command, such as a watch, in a free terminal and shows that terminal. */
    openInTerminal: (line: string) => runInFreeTab(line, true),
    /** Runs a command in the main terminal, or in a free one if it would become input there. */
    runInTerminal: (line: string) => {
      const { busy, goesOn } = screenOf(store.getState().terminals, MAIN_TERMINAL);
      if (busy || goesOn) return runInFreeTab(line, false);
      tabs((old) => ({ ...old, active: MAIN_TERMINAL }));
      showTab('terminal');
      type(MAIN_TERMINAL, line);
    },
    editLine,
    /** Submits a line as a command, or as input to the running program. */
    type,
    /** Handles a paste, and returns the new text of the input line unless it was refused. */
    paste: async (name: string, text: string): Promise<string | undefined> => {
      const { draft, notes } = await env.controller.paste(name, text);
      change(name, (screen) => notes.reduce(withNote, screen));
      return draft;
    },
    /** Sends end of input (Ctrl-D) to the running program. */
    endInput: (name: string) => send(env.controller.input(name, '', true)),
    interrupt: (name: string) => {
      send(env.controller.interrupt(name));
    },
    interruptProcess: (process: string) => send(env.controller.interruptProcess(process)),
    clearTerminal: (name: string) => {
      change(name, (screen) => ({ ...screen, blocks: EMPTY_TERMINAL.blocks, open: false }));
    },
    openTerminal: () => {
      tabs(withNewTab);
    },
    /** Closes a terminal and interrupts its program. The first terminal cannot be closed. */
    closeTerminal: (name: string) => {
      if (screenOf(store.getState().terminals, name).busy) send(env.controller.interrupt(name));
      editLine(name, () => EMPTY_LINE);
      tabs((old) => withoutTab(old, name));
      store.setState({ notices: otherNotices() });
    },
    showTerminal: (active: string) => {
      tabs((old) => ({ ...old, active }));
    },
    /** Switches between side-by-side and tabbed terminals. */
    splitTerminals: (split: boolean) => {
      tabs((old) => ({ ...old, split }));
    },
    complete: (name: string, line: string, cursor: number) =>
      env.controller.complete(name, line, cursor),
    /** Returns the scrollback as text. */
    transcript: (name: string) => transcriptText(screenOf(store.getState().terminals, name)),
  };
}
