/** Scrolls to a panel that the user has opened, because on a phone it may be below the screen. */

import type { Selection } from '#protocol/selection.ts';
import type { Playground } from '#web/store/playground.ts';
import type { Panel } from '#web/store/navigation/panel.ts';

const cardOf = (panel: Panel): Element | null =>
  document.querySelector(panel === 'log' ? '.log-card' : `[data-panel~="${panel}"]`);

export function revealPanel(panel: Panel): void {
  requestAnimationFrame(() => cardOf(panel)?.scrollIntoView({ block: 'nearest' }));
  // On a touch screen, focusing a field would cover the cluster with the keyboard.
  if (panel === 'client' && !matchMedia('(pointer: coarse)').matches)
    cardOf(panel)?.querySelector<HTMLElement>('input[name="key"]')?.focus();
}

export function askWhy(actions: Playground['actions'], selection: Selection | undefined): void {
  actions.explain(selection);
  revealPanel('details');
}
