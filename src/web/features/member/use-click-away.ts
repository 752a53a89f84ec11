/** Closes a member's card when the user clicks elsewhere. */

import { useLayoutEffect } from 'react';
import type { Selection } from '#protocol/selection.ts';
import { useActions, usePage } from '#web/shared/hooks/playground-context.ts';

/** The parts of the page that inspect the selected member, or may go on to use it. */
const KEEPS_CARD = [
  '.member-card',
  '.timeline-card',
  '.side-panel:not([data-selected="client"], [data-selected="terminal"])',
  '.panel-buttons',
  '.splitter',
  'button[aria-haspopup]',
  'dialog',
].join();

/** Unlike `closest`, this also works for a target that its own click has removed. */
const isWithin = (event: Event, selector: string): boolean =>
  event.composedPath().some((each) => each instanceof Element && each.matches(selector));

/**
 * Clears the selection after the target has handled the click. Clearing it on the press would move
 * the target from under the pointer, and would close the card when a finger scrolls the page.
 */
export function useClickAway(): void {
  const { store } = usePage().playground;
  const { select } = useActions();
  useLayoutEffect(() => {
    let selectedAtPress: Selection | undefined;
    const onPress = (event: Event): void => {
      // A drag that starts there, as when selecting text, can end anywhere.
      selectedAtPress = isWithin(event, KEEPS_CARD) ? undefined : store.getState().selected;
    };
    const close = (event: Event): void => {
      const { selected, dialog } = store.getState();
      if (selected === selectedAtPress && dialog === undefined && !isWithin(event, KEEPS_CARD))
        select(undefined);
    };
    // Drawing a line across the cluster ends without a click.
    const onRelease = (event: PointerEvent): void => {
      const isOnBackground =
        isWithin(event, '.cluster-view-drawing') && !isWithin(event, '[data-hit]');
      if (event.button === 0 && isOnBackground) close(event);
    };
    const listening = new AbortController();
    const { signal } = listening;
    window.addEventListener('pointerdown', onPress, { signal, capture: true });
    window.addEventListener('pointerup', onRelease, { signal });
    // Keyboard clicks have a `detail` of 0. The member's shortcuts still need the selection.
    window.addEventListener('click', (event) => event.detail > 0 && close(event), { signal });
    return () => listening.abort();
  }, [store, select]);
}
