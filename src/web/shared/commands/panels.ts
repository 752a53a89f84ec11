/** Opens and closes panels in response to a command. */

import { isPanelShown, layoutOptionsOf } from '#web/store/navigation/layout.ts';
import type { Panel } from '#web/store/navigation/panel.ts';
import type { Playground } from '#web/store/playground.ts';

/** Scrolls a panel into view when the page does not fit on screen, and focuses its form. */
function reveal(panel: Panel): void {
  const card = document.querySelector(panel === 'log' ? '.log-card' : `[data-panel~="${panel}"]`);
  card?.scrollIntoView({ block: 'nearest' });
  // On a touch screen, focusing a field would cover the cluster with the keyboard.
  if (panel === 'client' && !matchMedia('(pointer: coarse)').matches)
    card?.querySelector<HTMLElement>('input[name="key"]')?.focus();
}

export function togglePanel({ store, actions }: Playground, panel: Panel): void {
  const state = store.getState();
  // The playground has no empty place to leave behind, so these two are only brought to the front.
  const staysOpen =
    layoutOptionsOf(state).fixedPanels && (panel === 'client' || panel === 'details');
  const opens = staysOpen || !isPanelShown(state, panel);
  actions.setPanelOpen(panel, opens);
  if (opens) requestAnimationFrame(() => reveal(panel));
}
