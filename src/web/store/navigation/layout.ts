/**
 * The layouts in which a cluster is shown. They compose the same components, which read the few
 * options below instead of checking which layout they are in.
 */

import type { StepChoice } from '#web/store/saved/preferences.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import type { Panel, SidePanel } from '#web/store/navigation/panel.ts';
import { runIllustrationOf } from '#web/store/navigation/illustration.ts';

export type LayoutName = 'playground' | 'lesson' | 'presentation' | 'embed';

export interface LayoutOptions {
  /** Whether text is sized for a projector, which leaves room for fewer details. */
  readonly largeText: boolean;
  /** Maximum zoom if the cluster view is scaled to fit. Undefined if it keeps its size. */
  readonly maxScale: number | undefined;
  /** Whether a presenter is in control, with a clicker and a show of hands. */
  readonly hasAudience: boolean;
  /** Whether the mouse wheel zooms a diagram instead of scrolling a host page. */
  readonly capturesWheel: boolean;
  /** Whether the panels are always there, instead of being opened when they are needed. */
  readonly fixedPanels: boolean;
  /** The preference that holds the step size. */
  readonly stepPreference: 'step' | 'roomStep';
}

const PLAYGROUND: LayoutOptions = {
  largeText: false,
  maxScale: undefined,
  hasAudience: false,
  capturesWheel: true,
  fixedPanels: true,
  stepPreference: 'step',
};

const OPTIONS: Readonly<Record<LayoutName, LayoutOptions>> = {
  playground: PLAYGROUND,
  lesson: { ...PLAYGROUND, fixedPanels: false },
  presentation: {
    ...PLAYGROUND,
    largeText: true,
    maxScale: 6,
    hasAudience: true,
    fixedPanels: false,
    stepPreference: 'roomStep',
  },
  embed: { ...PLAYGROUND, maxScale: 1, capturesWheel: false, fixedPanels: false },
};

export function layoutOf({ mode, lesson, takeover }: PlaygroundState): LayoutName {
  if (mode !== 'page') return mode === 'room' ? 'presentation' : 'embed';
  // A takeover guides the user from a side panel, as a lesson does.
  return lesson === undefined && takeover === undefined ? 'playground' : 'lesson';
}

export const layoutOptionsOf = (state: PlaygroundState): LayoutOptions => OPTIONS[layoutOf(state)];

export const stepOf = (state: PlaygroundState): StepChoice =>
  state.preferences[layoutOptionsOf(state).stepPreference];

/** Returns whether a panel is open. A lesson opens panels without changing the preferences. */
export function isPanelOpen(state: PlaygroundState, panel: Panel): boolean {
  const { preferences, openPanels, lesson } = state;
  if (layoutOptionsOf(state).fixedPanels) {
    const { log = true, terminal } = preferences;
    return { log, terminal, client: !terminal, details: true }[panel];
  }
  const own = runIllustrationOf(state)?.picture;
  if (panel === 'log' && own !== undefined)
    return openPanels.log ?? (own.panel === 'log' || (!own.panel && !own.objects?.length));
  // A projector shows the log, unless an example needs the room for a table or its objects.
  const picture = lesson?.illustration?.picture;
  if (panel === 'log' && state.mode === 'room' && !picture?.panel && !picture?.objects?.length)
    return openPanels.log ?? true;
  if (lesson !== undefined) return openPanels[panel] ?? lesson.panels.some((id) => id === panel);
  return openPanels[panel] ?? (panel === 'log' && layoutOf(state) === 'lesson');
}

/** Returns whether a panel is open and not hidden behind one that was opened later. */
export function isPanelShown(state: PlaygroundState, panel: Panel): boolean {
  const layout = layoutOf(state);
  const showsOne = panel !== 'log' && (layout === 'lesson' || layout === 'presentation');
  return showsOne ? frontPanelOf(state) === panel : isPanelOpen(state, panel);
}

/** Returns the panel to show where only one fits: the one that was opened last. */
export function frontPanelOf(state: PlaygroundState): SidePanel | undefined {
  const candidates = [state.lastOpenedPanel, 'client', 'terminal', 'details'] as const;
  return candidates.find((panel) => panel !== undefined && isPanelOpen(state, panel));
}
