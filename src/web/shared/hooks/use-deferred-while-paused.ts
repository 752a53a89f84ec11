/**
 * Defers expensive rendering so that the cluster view and timeline stay responsive while scrubbing.
 */

import { useDeferredValue } from 'react';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

/**
 * Returns a deferred value while paused, and the current value while playing. A newer value
 * replaces one that has not rendered yet. Playback is not deferred because a continuous stream of
 * frames would starve the deferred render.
 */
export function useDeferredWhilePaused<T extends object>(value: T): T {
  const stands = useAppState((state) => state.frame?.playing !== true);
  const later = useDeferredValue(stands ? value : undefined);
  return stands ? (later ?? value) : value;
}
