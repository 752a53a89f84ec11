import { ifEdited } from '#web/store/drafts.ts';
import type { Playground } from '#web/store/playground.ts';

/** Has the browser ask before it drops an edit in the Data tab, because drafts are never stored. */
export function confirmLeaving(
  { store }: Playground,
  listening: AddEventListenerOptions = {},
): void {
  const onUnload = (event: Event): void => {
    if (Object.values(store.getState().drafts.puts).some(ifEdited)) event.preventDefault();
  };
  addEventListener('beforeunload', onUnload, listening);
}
