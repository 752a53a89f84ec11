/** Shrinks text that does not fit its container. */

import { useLayoutEffect, useRef, type RefObject } from 'react';

/** Allowed glyph overflow from a tight line height, in em. An extra line overflows by more. */
const OVERHANG = 0.2;

function overflows(element: HTMLElement): boolean {
  const overhang = OVERHANG * Number.parseFloat(getComputedStyle(element).fontSize);
  return element.scrollHeight > element.clientHeight + overhang;
}

function fit(element: HTMLElement, steps: readonly string[]): void {
  for (const step of steps) element.classList.toggle(step, false);
  for (const step of steps) {
    if (!overflows(element)) return;
    element.classList.add(step);
  }
}

/**
 * @param steps a constant list of classes that make room, which are added until the text fits
 * @returns a ref for the element, which must have a limited height
 */
export function useShrinkToFit(
  text: string,
  steps: readonly string[],
): RefObject<HTMLParagraphElement | null> {
  const ref = useRef<HTMLParagraphElement>(null);
  const isEmpty = text === '';
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null || text === '') return undefined;
    // Measuring forces a layout. Just before the paint, the browser can reuse it.
    const request = requestAnimationFrame(() => fit(element, steps));
    return () => cancelAnimationFrame(request);
  }, [text, steps]);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null || isEmpty) return undefined;
    let request = 0;
    // Fitting can resize the element, which is an error inside an observer's callback.
    const refit = (): void => {
      cancelAnimationFrame(request);
      request = requestAnimationFrame(() => fit(element, steps));
    };
    const observer = new ResizeObserver(refit);
    // A neighbor can narrow the paragraph, and its row can widen without it.
    observer.observe(element);
    observer.observe(element.parentElement ?? element);
    document.fonts.addEventListener('loadingdone', refit);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', refit);
      cancelAnimationFrame(request);
      element.classList.remove(...steps);
    };
  }, [isEmpty, steps]);
  return ref;
}
