/** A sentence that is too long for its place is set smaller. */

import { useLayoutEffect, useRef, type RefObject } from 'react';

/** By how much letters may pass a tight line, px; another line is higher. */
const OVERHANG = 8;

/** @param smaller the class that makes it so @returns a ref for the element, which has a height that it may not pass */
export function useFittingType(
  text: string,
  smaller: string,
): RefObject<HTMLParagraphElement | null> {
  const ref = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    // Measuring makes the browser lay the page out, which its first picture need not wait for.
    if (element === null || text === '') return undefined;
    let width = 0;
    const fit = (): void => {
      if (element.clientWidth === width) return;
      element.classList.remove(smaller);
      element.classList.toggle(smaller, element.scrollHeight > element.clientHeight + OVERHANG);
      width = element.clientWidth;
    };
    fit();
    // The row, not the sentence: that is as wide as its words.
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
