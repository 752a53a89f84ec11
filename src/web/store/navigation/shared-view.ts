/** View state carried in a shared link. It is validated on read. */

import type { Preferences } from '#web/store/saved/preferences.ts';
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
  readonly preferences: Partial<Preferences>;
  /** Panels to open, in order. */
  readonly panels: readonly Panel[];
}

/** @param playing whether playback starts after seeking to the shared time */
export function viewOf(state: PlaygroundState, playing: boolean, note?: string): ViewOptions {
  const { preferences, frame, takeover } = state;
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
    at: String(Math.floor(frame?.now ?? 0)),
    time: playing ? 'runs' : 'stands',
    stage: preferences.stage,
    ...(panels.length === 0 ? {} : { panels: panels.join('.') }),
    ...(state.hasSquares && { cells: 'squares' }),
    ...(takeover === undefined ? {} : { takes: takeover.member }),
    ...(note !== undefined && { note }),
  };
}

/** Parses the view state. Unknown keys are ignored for forward compatibility. */
export function readView(view: ViewOptions): SharedViewState {
  const { at = '', time, stage, panels = '', takes = '' } = view;
  const open = panels.split('.');
  const railTab = SIDE_PANEL_TABS.find((tab) => open.includes(tab));
  return {
    at: /^\d{1,15}$/.test(at) ? Number(at) : undefined,
    playing: time !== 'stands',
    takes: /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(takes) ? takes : undefined,
    preferences: {
      ...(stage === 'ring' || stage === 'time' ? { stage } : {}),
      ...(railTab === undefined ? {} : { railTab }),
    },
    panels: [
      ...(railTab === undefined ? [] : ['details' as const]),
      ...(['client', 'terminal', 'log'] as const).filter((panel) => open.includes(panel)),
    ],
  };
}
