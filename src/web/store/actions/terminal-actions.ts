/** Actions of the terminals. */

import type { ActionContext } from '#web/store/actions/action-context.ts';
import { withMilestone } from '#web/store/milestones.ts';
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

/** Pasted lines that may wait for the one before them. */
const QUEUE_MAX = 500;

/** Typing, interrupting, tabs. */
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
    store.setState((state) => ({
      preferences: {
        ...state.preferences,
        seen: withMilestone(state.preferences.seen, 'terminal'),
      },
    }));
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
    /** A line typed in a terminal: a command, or input of the program that runs there. */
    type,
    /** Lines that run one after another, such as what was pasted. */
    typeAll: (name: string, lines: readonly string[]) => {
      waiting.set(name, [...(waiting.get(name) ?? []), ...lines].slice(0, QUEUE_MAX));
      advance();
    },
    /** Ctrl-D: the program that runs gets no more input. */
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
    /** Interrupts what runs there. The first terminal stays. */
    closeTerminal: (name: string) => {
      if (screenOf(store.getState().terminals, name).busy) send(env.controller.interrupt(name));
      waiting.delete(name);
      tabs((old) => withoutTab(old, name));
    },
    showTerminal: (active: string) => {
      tabs((old) => ({ ...old, active }));
    },
    /** All terminals side by side, or one at a time. */
    splitTerminals: (split: boolean) => {
      tabs((old) => ({ ...old, split }));
    },
    complete: (name: string, line: string, cursor: number) =>
      env.controller.complete(name, line, cursor),
    cleanPaste: (text: string) => env.controller.cleanPaste(text),
    /** The scrollback as text. */
    transcript: (name: string) => transcriptText(screenOf(store.getState().terminals, name)),
  };
}
