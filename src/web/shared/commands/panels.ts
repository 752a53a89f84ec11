/** Panel visibility. On narrow screens, only one panel other than the log can be open at a time. */

import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { NARROW } from '#web/shared/hooks/use-media.ts';

export type Panel = 'log' | 'details' | 'terminal';

/**
 * Returns whether a panel is open. Lessons control their own panels without changing the user's
 * preferences.
 */
export function isPanelOpen(
  { lesson, lessonPanels, preferences }: PlaygroundState,
  panel: Panel,
): boolean {
  if (lesson !== undefined) return lessonPanels[panel] ?? lesson.panels.includes(panel);
  return preferences[panel === 'details' ? 'rail' : panel] ?? false;
}

/** Scrolls a newly opened panel into view when the page does not fit on screen. */
function bringIntoView(panel: Panel, narrow: boolean): void {
  const opened = document.querySelector(panel === 'log' ? '.log-card' : '.side');
  if (panel === 'log' || narrow)
    opened?.scrollIntoView({ block: panel === 'log' ? 'nearest' : 'start' });
}

/** Scrolls back to the cluster view so the user can see the result of an action. */
export function bringClusterViewIntoView(): void {
  document.querySelector('.cluster-view-card')?.scrollIntoView({ block: 'nearest' });
}

export function togglePanel(playground: Playground, panel: Panel): void {
  setPanel(playground, panel, !isPanelOpen(playground.store.getState(), panel));
}

export function openPanel(playground: Playground, panel: Panel): void {
  setPanel(playground, panel, true);
}

function setPanel({ store, actions }: Playground, panel: Panel, opens: boolean): void {
  const narrow = window.matchMedia(NARROW).matches;
  if (opens) requestAnimationFrame(() => bringIntoView(panel, narrow));
  if (panel === 'log') actions.reach('log');
  if (store.getState().lesson !== undefined) actions.setLessonPanel(panel, opens);
  else if (panel === 'log') actions.prefer({ log: opens });
  else if (panel === 'details')
    actions.prefer({ rail: opens, ...(narrow && opens ? { terminal: false } : {}) });
  else actions.prefer({ terminal: opens, ...(narrow && opens ? { rail: false } : {}) });
}
