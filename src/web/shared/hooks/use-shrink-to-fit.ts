/** Shrinks text that does not fit its container. */

import { useLayoutEffect, useRef, type RefObject } from 'react';

/** Allowed glyph overflow from a tight line height, in em. An extra line overflows by more. */
const OVERHANG = 0.2;

function fit(element: HTMLElement, smaller: string): void {
  element.classList.toggle(smaller, false);
  const overhang = OVERHANG * Number.parseFloat(getComputedStyle(element).fontSize);
  element.classList.toggle(smaller, element.scrollHeight > element.clientHeight + overhang);
}

/**
 * @param smaller class that shrinks the text
 * @returns a ref for the element, which must have a limited height
 */
export function useShrinkToFit(
  text: string,
  smaller: string,
): RefObject<HTMLParagraphElement | null> {
  const ref = useRef<HTMLParagraphElement>(null);
  const isEmpty = text === '';
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null || text === '') return undefined;
    // Measuring forces a layout. Just before the paint, the browser can reuse it.
    const request = requestAnimationFrame(() => fit(element, smaller));
    return () => cancelAnimationFrame(request);
  }, [text, smaller]);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null || isEmpty) return undefined;
    // Observe the parent row, because the paragraph is only as wide as its text.
    const observer = new ResizeObserver(() => fit(element, smaller));
    observer.observe(element.parentElement ?? element);
    return () => observer.disconnect();
  }, [isEmpty, smaller]);
  return ref;
}
