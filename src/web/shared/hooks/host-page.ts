/**
 * Keeps an embed from disturbing the page that contains it. `focus()` takes that page's keys, and
 * `scrollIntoView()` scrolls it, even from another origin.
 */

import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';

/** Reports each percent of the embed that enters or leaves the screen. */
const THRESHOLDS = Array.from({ length: 101 }, (_, percent) => percent / 100);

let isAway = false;

/**
 * Returns true in an embed until the reader clicks or types in it, and again once they click
 * outside it or scroll on. It is always false on the ordinary page, and outside a frame.
 */
export const isReaderAway = (): boolean => isAway;

/** Scrolls to an element, unless the reader is elsewhere in the host page. */
export function revealElement(
  element: Element | null | undefined,
  block: ScrollLogicalPosition = 'nearest',
): void {
  if (!isAway) element?.scrollIntoView({ block });
}

/** Shows a linked section. While the reader is away, only the embed's own window scrolls. */
export function openSection(
  section: HTMLElement,
  block: 'start' | 'center' = 'start',
  focused: HTMLElement | null = section,
): void {
  if (isAway) {
    const { top, height } = boxInWindow(section);
    const margin = Number.parseFloat(getComputedStyle(section).scrollMarginTop);
    window.scrollBy(0, top - (block === 'center' ? (innerHeight - height) / 2 : margin));
  } else {
    section.scrollIntoView({ block });
    focused?.focus({ preventScroll: true });
  }
}

/** Follows the reader of an embed until the signal aborts. */
export function trackReader(signal: AbortSignal): void {
  if (window.parent === window) return;
  isAway = true;
  // Unlike the document, this element does not move when the embed itself scrolls.
  const viewport = document.createElement('div');
  Object.assign(viewport.style, { position: 'fixed', inset: '0', visibility: 'hidden' });
  document.body.append(viewport);
  let shown: DOMRectReadOnly | undefined;
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { intersectionRect: next } of entries) {
        if (shown?.height && (next.top > shown.top || next.bottom < shown.bottom)) isAway = true;
        shown = next;
      }
    },
    { threshold: THRESHOLDS },
  );
  observer.observe(viewport);
  const early = { signal, capture: true };
  // A finger that only scrolls the host also causes `pointerdown`, but neither of these.
  for (const type of ['pointerup', 'click'])
    window.addEventListener(type, () => (isAway = false), early);
  // The keys that scroll the host still arrive here after the embed has left the screen.
  window.addEventListener('keydown', () => (isAway = shown?.height === 0), early);
  window.addEventListener('blur', () => (isAway = true), { signal });
  signal.addEventListener('abort', () => {
    observer.disconnect();
    viewport.remove();
    isAway = false;
  });
}
