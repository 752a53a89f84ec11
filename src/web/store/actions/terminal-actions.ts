import type { ActionContext } from '#web/store/actions/action-context.ts';
import {
  EMPTY_TERMINAL,
  transcriptText,
  withEntered,
  type TerminalState,
} from '#web/store/terminal/terminal-history.ts';
import {
  screenOf,
  withNewTab,
  withScreen,
  withoutTab,
  type TerminalTabs,
} from '#web/store/terminal/terminal-tabs.ts';

/** Maximum number of queued pasted lines. */
const QUEUE_MAX = 500;

/** Creates the actions for terminal input, interrupts and tabs. */
export function terminalActions({ env, store, send }: ActionContext) {
  const waiting = new Map<string, readonly string[]>();
  const change = (name: string, screen: (old: TerminalState) => TerminalState): void => {
    store.setState((state) => ({ terminals: withScreen(state.terminals, name, screen) }));
  };
  const tabs = (next: (old: TerminalTabs) => TerminalTabs): void => {
    store.setState((state) => ({ terminals: next(state.terminals) }));
  };
  const type = (name: string, line: string): void => {
    if (screenOf(store.getState().terminals, name).busy) {
      change(name, (screen) => withEntered(screen, line, 'input'));
      send(env.controller.input(name, `${line}\n`, false));
      return;
    }
    const empty = line.trim() === '';
    change(name, (screen) => ({ ...withEntered(screen, line, 'input'), busy: !empty }));
    if (!empty) send(env.controller.execute(name, line));
  };
  const advance = (): void => {
    for (const [name, [first, ...rest]] of waiting) {
      if (first === undefined) waiting.delete(name);
      else if (!screenOf(store.getState().terminals, name).busy) {
        waiting.set(name, rest);
        type(name, first);
      }
    }
  };
  store.subscribe(advance);
  return {
    /** Submits a line as a command, or as input to the running program. */
    type,
    /** Queues lines, such as pasted text, to run in sequence. */
    typeAll: (name: string, lines: readonly string[]) => {
      waiting.set(name, [...(waiting.get(name) ?? []), ...lines].slice(0, QUEUE_MAX));
      advance();
    },
    /** Sends end of input (Ctrl-D) to the running program. */
    endInput: (name: string) => send(env.controller.input(name, '', true)),
    interrupt: (name: string) => {
      waiting.delete(name);
      send(env.controller.interrupt(name));
    },
    clearTerminal: (name: string) => {
      change(name, (screen) => ({ ...screen, blocks: EMPTY_TERMINAL.blocks, open: false }));
    },
    openTerminal: () => {
      tabs(withNewTab);
    },
    /** Closes a terminal and interrupts its program. The first terminal cannot be closed. */
    closeTerminal: (name: string) => {
      if (screenOf(store.getState().terminals, name).busy) send(env.controller.interrupt(name));
      waiting.delete(name);
      tabs((old) => withoutTab(old, name));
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
    cleanPaste: (text: string) => env.controller.cleanPaste(text),
    /** Returns the scrollback as text. */
    transcript: (name: string) => transcriptText(screenOf(store.getState().terminals, name)),
  };
}
