/** Makes a double click act on the cluster only once. */

import { useEffect } from 'react';
import { usePage } from '#web/shared/hooks/playground-context.ts';

/**
 * Drops the rest of a double click whose first click was a fault, a repair or a command of the Data
 * tab. It listens on the window, because the pointer may by then be over a different control, such
 * as Restart.
 */
export function useSingleAction(): void {
  const { store } = usePage().playground;
  useEffect(() => {
    let countBefore = store.getState().actionCount;
    const onPress = (event: MouseEvent): void => {
      const { actionCount } = store.getState();
      if (event.detail <= 1) countBefore = actionCount;
      if (actionCount === countBefore) return;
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
