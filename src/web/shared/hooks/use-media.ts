/** Media queries as React state. */

import { useMemo, useSyncExternalStore } from 'react';

const TOO_SMALL = ['(max-width: 760px)', '(max-height: 520px)'] as const;

/**
 * Matches screens too narrow or short for columns, such as a phone in landscape. They show one
 * panel at a time. Keep in sync with the stylesheets.
 */
export const NARROW = TOO_SMALL.join(', ');

/**
 * Matches narrow touchscreens, where focusing a field opens a keyboard. The condition is repeated
 * for each query because `and` binds tighter than the comma.
 */
export const PHONE = TOO_SMALL.map((query) => `${query} and (pointer: coarse)`).join(', ');

/** Returns whether a media query matches, and rerenders when that changes. */
export function useMedia(query: string): boolean {
  const { subscribe, matches } = useMemo(() => {
    const list = window.matchMedia(query);
    return {
      subscribe: (listener: () => void) => {
        list.addEventListener('change', listener);
        return () => list.removeEventListener('change', listener);
      },
      matches: () => list.matches,
    };
  }, [query]);
  return useSyncExternalStore(subscribe, matches);
}
