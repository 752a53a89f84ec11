/** Scrolls new content into view, as far as possible without hiding its start. */

import { reducedMotion } from '#web/shared/hooks/frame-ticker.ts';
import { boxBeforeZoom } from '#web/shared/hooks/pointer-position.ts';

const GAP = 6;
/** Clears the fade at the bottom of the step card. */
const BOTTOM_GAP = 18;

export function scrollToNew(scroller: HTMLElement | null, news: Element | null): void {
  if (scroller === null || news === null) return;
  const [frame, box] = [boxBeforeZoom(scroller), boxBeforeZoom(news)];
  const hidden = box.bottom + BOTTOM_GAP - frame.bottom;
  if (hidden <= 0) return;
  const behavior = reducedMotion().matches ? 'auto' : 'smooth';
  scroller.scrollBy({ top: Math.min(hidden, box.top - frame.top - GAP), behavior });
}
