/** Makes a double click act only once where a second action would be an accident. */

import { useEffect } from 'react';
import { usePage } from '#web/shared/hooks/playground-context.ts';

const closest = ({ target }: MouseEvent, selector: string): Element | null =>
  target instanceof Element ? target.closest(selector) : null;

/**
 * Drops the rest of a double click if its first click:
 * - was a request, a fault, a repair or a command of the Data tab,
 * - pressed a button with `actsOnce`, or
 * - opened or closed a dialog.
 *
 * It listens on the window, because the pointer may by then be over a different control, such as
 * Restart or the next row's Delete. Keys are not affected, because their clicks have a count of 0.
 */
export function useSingleAction(): void {
  const { store } = usePage().playground;
  useEffect(() => {
    let first: { actionCount: number; actsOnce: boolean; dialog: Element | null } | undefined;
    const onPress = (event: MouseEvent): void => {
      const { actionCount } = store.getState();
      const dialog = closest(event, 'dialog');
      if (event.detail <= 1 || first === undefined) {
        first = { actionCount, actsOnce: closest(event, '[data-acts-once]') !== null, dialog };
        return;
      }
      if (!first.actsOnce && actionCount === first.actionCount && dialog === first.dialog) return;
      event.preventDefault();
      event.stopImmediatePropagation();
    };
    const listening = new AbortController();
    // The second `mousedown` would move the focus.
    for (const type of ['mousedown', 'click'] as const)
      window.addEventListener(type, onPress, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [store]);
}
