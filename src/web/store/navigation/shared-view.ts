/** View state carried in a shared link. It is validated on read. */

import { layoutIn, type LayoutPreferences } from '#web/store/saved/preferences.ts';
import { SIDE_PANEL_TABS } from '#web/store/side-panels.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { ViewOptions } from '#protocol/shared-run.ts';
import { isPanelOpen, layoutOptionsOf } from '#web/store/navigation/layout.ts';
import type { Panel } from '#web/store/navigation/panel.ts';

/** View state parsed from a link. Missing or invalid values are undefined. */
export interface SharedViewState {
  /** Virtual µs. */
  readonly at: number | undefined;
  readonly playing: boolean;
  /** Member that the recipient takes over. */
  readonly takes: string | undefined;
  /** The layout before `panels` open. Anything that the link leaves out has its default. */
  readonly preferences: LayoutPreferences;
  /** Panels to open, in order. */
  readonly panels: readonly Panel[];
}

/** Returns the view options for the cluster's view and the panels. */
export function layoutViewOf(state: PlaygroundState): ViewOptions {
  const { preferences } = state;
  // Leave out what the playground shows by default, which keeps the link short.
  const { fixedPanels } = layoutOptionsOf(state);
  const hasDetails = fixedPanels
    ? preferences.rail || preferences.railTab !== 'why'
    : isPanelOpen(state, 'details');
  const hasLog = fixedPanels ? preferences.log === true : isPanelOpen(state, 'log');
  const panels = [
    ...(hasDetails ? [preferences.railTab] : []),
    ...(isPanelOpen(state, 'terminal') ? ['terminal'] : []),
    ...(hasLog ? ['log'] : []),
  ];
  return {
    stage: preferences.table ? 'table' : preferences.stage,
    ...(panels.length === 0 ? {} : { panels: panels.join('.') }),
    ...(fixedPanels && preferences.log === false && { closed: 'log' }),
  };
}

/** @param playing whether playback starts after seeking to the shared time */
export function viewOf(state: PlaygroundState, playing: boolean, note?: string): ViewOptions {
  const { frame, takeover } = state;
  return {
    at: String(Math.floor(frame?.now ?? 0)),
    time: playing ? 'runs' : 'stands',
    ...layoutViewOf(state),
    ...(state.hasSquares && { cells: 'squares' }),
    ...(takeover === undefined ? {} : { takes: takeover.member }),
    ...(note !== undefined && { note }),
  };
}

/** Parses the view state. Unknown keys are ignored for forward compatibility. */
export function readView(view: ViewOptions): SharedViewState {
  const { at = '', time, stage, panels = '', closed, takes = '' } = view;
  const open = panels.split('.');
  const railTab = SIDE_PANEL_TABS.find((tab) => open.includes(tab));
  return {
    at: /^\d{1,15}$/.test(at) ? Number(at) : undefined,
    playing: time !== 'stands',
    takes: /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(takes) ? takes : undefined,
    preferences: {
      stage: stage === 'time' ? 'time' : 'ring',
      table: stage === 'table',
      log: closed === 'log' ? false : undefined,
      rail: false,
      railTab: railTab ?? 'why',
      terminal: false,
    },
    panels: [
      ...(railTab === undefined ? [] : ['details' as const]),
      ...(['client', 'terminal', 'log'] as const).filter((panel) => open.includes(panel)),
    ],
  };
}

/** Shows a shared run's layout, and sets the user's own aside. */
export const withSharedLayout = (
  state: PlaygroundState,
  layout: LayoutPreferences,
): PlaygroundState => ({
  ...state,
  ownLayout: state.ownLayout ?? layoutIn(state.preferences),
  preferences: { ...state.preferences, ...layout },
  lastOpenedPanel: undefined,
});

/** Returns to the user's own layout, if a shared run has replaced it. */
export function withOwnLayout(state: PlaygroundState): PlaygroundState {
  const { preferences, ownLayout } = state;
  if (ownLayout === undefined) return state;
  return {
    ...state,
    ownLayout: undefined,
    preferences: { ...preferences, ...ownLayout },
    lastOpenedPanel: ownLayout.rail ? 'details' : undefined,
  };
}
