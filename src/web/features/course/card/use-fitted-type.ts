/** Fits a step into its card on a projector, because a clicker cannot scroll. */

import { useLayoutEffect, type RefObject } from 'react';

/** Font sizes before the presentation's zoom, in px. */
const SIZES = {
  full: [20, 18, 16],
  abridged: [18, 16, 15, 14, 13, 12],
  'abridged tight': [12],
} as const;

/** Under zoom, WebKit can round an element's scroll size up and its client size down. */
const ROUNDING = 1;

const overflowOf = (body: HTMLElement): number =>
  Math.max(body.scrollHeight - body.clientHeight, body.scrollWidth - body.clientWidth);

/** Uses the largest type that fits. Before it gets small, optional parts are hidden. */
function fit(body: HTMLElement): void {
  for (const [form, sizes] of Object.entries(SIZES))
    for (const size of sizes) {
      body.setAttribute('data-form', form);
      body.style.setProperty('--type', `${size}px`);
      if (overflowOf(body) <= ROUNDING) return;
    }
}

export function useFittedType(body: RefObject<HTMLElement | null>, isEnabled: boolean): void {
  useLayoutEffect(() => {
    const element = body.current;
    if (element === null || !isEnabled) return undefined;
    const refit = (): void => fit(element);
    const [resized, changed] = [new ResizeObserver(refit), new MutationObserver(refit)];
    // Unlike the content box, the border box does not change when a scrollbar disappears.
    resized.observe(element, { box: 'border-box' });
    changed.observe(element, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['open'],
    });
    // Lines can wrap differently with a new font, or at a new zoom.
    document.fonts.addEventListener('loadingdone', refit);
    window.addEventListener('resize', refit);
    return () => {
      resized.disconnect();
      changed.disconnect();
      document.fonts.removeEventListener('loadingdone', refit);
      window.removeEventListener('resize', refit);
      element.removeAttribute('data-form');
      element.removeAttribute('style');
    };
  }, [body, isEnabled]);
}
