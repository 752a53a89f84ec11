/**
 * Terminal tabs, each with its own scrollback. A terminal has the same name as its shell in the
 * simulation worker.
 */

import {
  EMPTY_TERMINAL,
  withEntered,
  type TerminalState,
} from '#web/store/terminal/terminal-history.ts';

/** The permanent terminal, which echoes the commands of clicks. */
export const MAIN_TERMINAL = 'main';
/** Maximum number of open terminals. */
export const TABS_MAX = 8;
const TAB_NAME = /^terminal-(\d+)$/;

export interface TerminalTab {
  readonly name: string;
  readonly screen: TerminalState;
}

export interface TerminalTabs {
  readonly tabs: readonly TerminalTab[];
  /** The visible, focused tab. */
  readonly active: string;
  /** Whether all tabs are shown side by side. */
  readonly split: boolean;
}

export const INITIAL_TABS: TerminalTabs = {
  tabs: [{ name: MAIN_TERMINAL, screen: EMPTY_TERMINAL }],
  active: MAIN_TERMINAL,
  split: false,
};

/** Returns a terminal's screen, or an empty one for an unknown name. */
export const screenOf = ({ tabs }: TerminalTabs, name: string): TerminalState =>
  tabs.find((tab) => tab.name === name)?.screen ?? EMPTY_TERMINAL;

/** Updates one terminal's screen. Returns `state` unchanged for an unknown name. */
export function withScreen(
  state: TerminalTabs,
  name: string,
  change: (screen: TerminalState) => TerminalState,
): TerminalTabs {
  if (!state.tabs.some((tab) => tab.name === name)) return state;
  return {
    ...state,
    tabs: state.tabs.map((tab) =>
      tab.name === name ? { ...tab, screen: change(tab.screen) } : tab,
    ),
  };
}

/** Adds and activates a tab. Returns `state` unchanged at the tab limit. */
export function withNewTab(state: TerminalTabs): TerminalTabs {
  if (state.tabs.length >= TABS_MAX) return state;
  const numbers = state.tabs.map((tab) => Number(TAB_NAME.exec(tab.name)?.[1] ?? 1));
  const name = `terminal-${Math.max(...numbers) + 1}`;
  return { ...state, tabs: [...state.tabs, { name, screen: EMPTY_TERMINAL }], active: name };
}

/** Restores the tab of a program that is still running, without activating it. */
export function withReopenedTab(state: TerminalTabs, name: string): TerminalTabs {
  if (!TAB_NAME.test(name) || state.tabs.some((tab) => tab.name === name)) return state;
  const screen = { ...EMPTY_TERMINAL, isReusable: true };
  return { ...state, tabs: [...state.tabs, { name, screen }] };
}

/** Closes a tab. The main terminal cannot be closed. */
export function withoutTab(state: TerminalTabs, name: string): TerminalTabs {
  if (name === MAIN_TERMINAL) return state;
  const at = state.tabs.findIndex((tab) => tab.name === name);
  const tabs = state.tabs.filter((tab) => tab.name !== name);
  const active =
    state.active === name ? (tabs[Math.max(0, at - 1)]?.name ?? MAIN_TERMINAL) : state.active;
  return { tabs, active, split: state.split && tabs.length > 1 };
}

/** Echoes a click's command in the main terminal unless a program is running there. */
export const withClick = (state: TerminalTabs, line: string): TerminalTabs =>
  withScreen(state, MAIN_TERMINAL, (screen) =>
    screen.busy ? screen : withEntered(screen, line, 'click'),
  );
