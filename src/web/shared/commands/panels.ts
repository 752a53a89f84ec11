/** Which panels are open. On a narrow page one panel is open at a time beside the log. */

import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { NARROW } from '#web/shared/hooks/use-media.ts';

export type Panel = 'log' | 'details' | 'terminal';

/** A lesson shows what it needs, and leaves what the visitor prefers alone. */
export function isPanelOpen(
  { lesson, lessonPanels, preferences }: PlaygroundState,
  panel: Panel,
): boolean {
  if (lesson !== undefined) return lessonPanels[panel] ?? lesson.panels.includes(panel);
  return preferences[panel === 'details' ? 'rail' : panel] ?? false;
}

/** What was just opened is seen, where the page is too low or too narrow for all of it. */
function bringIntoView(panel: Panel, narrow: boolean): void {
  const opened = document.querySelector(panel === 'log' ? '.log-card' : '.side');
  if (panel === 'log' || narrow)
    opened?.scrollIntoView({ block: panel === 'log' ? 'nearest' : 'start' });
}

/** Where the page was scrolled to a panel, what was just done to the cluster is seen. */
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
