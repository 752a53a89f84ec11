import { useSyncExternalStore } from 'react';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { currentAddress } from '#web/shared/history-entry.ts';

function subscribeToAddress(onChange: () => void): () => void {
  window.addEventListener('popstate', onChange);
  return () => window.removeEventListener('popstate', onChange);
}

/** Returns the address's fragment, including its `#`. */
export function useFragment(): string {
  // Navigating changes the fragment without an event, so render again when the route is set.
  useAppState((state) => state.route);
  return useSyncExternalStore(subscribeToAddress, () => currentAddress().hash);
}
