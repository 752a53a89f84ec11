/** Opens and closes panels in response to a command. */

import { isPanelOpen, layoutOptionsOf } from '#web/store/navigation/layout.ts';
import type { Panel } from '#web/store/navigation/panel.ts';
import type { Playground } from '#web/store/playground.ts';

/** Scrolls a panel into view when the page does not fit on screen. */
function reveal(panel: Panel): void {
  const card = document.querySelector(panel === 'log' ? '.log-card' : `[data-panel~="${panel}"]`);
  card?.scrollIntoView({ block: 'nearest' });
}

export function togglePanel({ store, actions }: Playground, panel: Panel): void {
  const state = store.getState();
  // The playground has no empty place to leave behind, so these two are only brought to the front.
  const staysOpen =
    layoutOptionsOf(state).fixedPanels && (panel === 'client' || panel === 'details');
  const opens = staysOpen || !isPanelOpen(state, panel);
  actions.setPanelOpen(panel, opens);
  if (opens) requestAnimationFrame(() => reveal(panel));
}
