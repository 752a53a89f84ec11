/** Shrinks text that does not fit its container. */

import { useLayoutEffect, useRef, type RefObject } from 'react';

/** Allowed glyph overflow from a tight line height, in px. An extra line overflows by more. */
const OVERHANG = 8;

/**
 * @param smaller class that shrinks the text
 * @returns a ref for the element, which must have a limited height
 */
export function useShrinkToFit(
  text: string,
  smaller: string,
): RefObject<HTMLParagraphElement | null> {
  const ref = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    // Skip empty text, because measuring forces a layout that would delay the first paint.
    if (element === null || text === '') return undefined;
    let width = 0;
    const fit = (): void => {
      if (element.clientWidth === width) return;
      element.classList.remove(smaller);
      element.classList.toggle(smaller, element.scrollHeight > element.clientHeight + OVERHANG);
      width = element.clientWidth;
    };
    fit();
    // Observe the parent row, because the paragraph is only as wide as its text.
    const observer = new ResizeObserver(() => {
      width = 0;
      fit();
    });
    observer.observe(element.parentElement ?? element);
    return () => {
      observer.disconnect();
    };
  }, [text, smaller]);
  return ref;
}
