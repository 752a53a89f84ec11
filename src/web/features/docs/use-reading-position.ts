/**
 * Keeps the scroll position in the history entry. The browser cannot restore it, because a document
 * loads after the navigation has finished.
 */

import { useEffect, useRef, type RefObject } from 'react';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { openSection } from '#web/shared/hooks/host-page.ts';
import { currentAddress, currentEntry, updateEntry } from '#web/shared/history-entry.ts';

/** Browsers limit how often a page may update its history entry. */
const SAVE_DELAY_MILLIS = 400;

function savePosition(): void {
  if (currentEntry()['scrollY'] !== window.scrollY) updateEntry({ scrollY: window.scrollY });
}

/**
 * Scrolls to where the user left this history entry, or else to the route's section.
 * @returns the ref for the element that contains the headings
 */
export function useReadingPosition<T extends HTMLElement>(): RefObject<T | null> {
  const content = useRef<T>(null);
  const route = useAppState((state) => state.route);
  const previous = useRef({ route, search: currentAddress().search });
  useEffect(() => {
    const saved = currentEntry()['scrollY'];
    // A link to the current address adds no entry, but should still scroll to its section.
    const isRepeated =
      previous.current.route !== route && previous.current.search === currentAddress().search;
    previous.current = { route, search: currentAddress().search };
    const heading = content.current?.querySelector<HTMLElement>(
      `[data-section="${CSS.escape(route.section ?? '')}"]`,
    );
    if (typeof saved === 'number' && !isRepeated) window.scrollTo(0, saved);
    else if (heading) openSection(heading, 'start', heading.querySelector('a'));

    const shown = new AbortController();
    let timer: number | undefined;
    const saveSoon = (): void => {
      clearTimeout(timer);
      timer = window.setTimeout(savePosition, SAVE_DELAY_MILLIS);
    };
    window.addEventListener('scroll', saveSoon, { signal: shown.signal });
    // A click may leave the entry before the delay has passed.
    window.addEventListener('click', savePosition, { signal: shown.signal, capture: true });
    return () => {
      clearTimeout(timer);
      shown.abort();
    };
  }, [route]);
  return content;
}
