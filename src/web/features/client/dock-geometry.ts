/** Measures the Client panel in the phone's dock, where its results scroll below the form. */

import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';

/** The results and their explanations. Until there are any, the preview takes their place. */
const CURRENT = [
  ':scope > .client-responses li > div',
  '.client-watches > li > :not(.client-item)',
  '.client-watches .client-item > div',
  '.request-preview .client-warning',
  '.key-left-behind',
  ':scope > p:not(.key-table)',
  ':scope:not(:has(li)) .request-preview > *',
].join();
/** The table of keys shows what a request has done to each member. */
const WITH_KEYS = `${CURRENT}, :scope:has(> .client-responses li) .key-table-scroll`;
const RESULTS = `${WITH_KEYS}, .client-earlier li > div`;
/** A watch without news may be out of view as a whole. */
const IDLE = '.client-watches > li:not(:has(.watch-latest, .client-warning)) *';
/** A line's box is this much taller than its glyphs at each end, in px. */
const LEADING = 2;

interface Span {
  readonly top: number;
  readonly bottom: number;
}

/** Returns the vertical extent of the area below the form, and of each result. */
function measure(panel: HTMLElement, selector = RESULTS) {
  const { top, bottom } = boxInWindow(panel);
  const formHeight = panel.querySelector('form')?.offsetHeight ?? 0;
  const results = Array.from(panel.querySelectorAll(selector), (element) => {
    const box = boxInWindow(element);
    return { top: box.top, bottom: box.bottom, isIdle: element.matches(IDLE) };
  });
  const view = { top: top + formHeight, bottom };
  const all = {
    top: Math.min(...results.map((each) => each.top)),
    bottom: Math.max(...results.map((each) => each.bottom)),
  };
  return { formHeight, view, results, all };
}

const heightOf = ({ top, bottom }: Span): number => bottom - top;
const overlaps = (part: Span, view: Span): boolean =>
  part.bottom > view.top + LEADING && part.top < view.bottom - LEADING;
const isInside = (part: Span, view: Span): boolean =>
  part.top >= view.top - LEADING && part.bottom <= view.bottom + LEADING;

function isCutOff({ view, results, all }: ReturnType<typeof measure>): boolean {
  // Either they all fit, or the user has scrolled past them.
  if (heightOf(all) <= heightOf(view) || !overlaps(all, view)) return false;
  return results.some((each) => !isInside(each, view) && (!each.isIdle || overlaps(each, view)));
}

/** Returns the number of earlier responses if only they and the keys are below the dock, or 0. */
function earlierBelow(panel: HTMLElement): number {
  const continues = ({ all, view }: ReturnType<typeof measure>): boolean =>
    all.bottom > view.bottom + LEADING;
  if (continues(measure(panel, CURRENT)) || !continues(measure(panel))) return 0;
  return panel.querySelectorAll('.client-earlier > ul > li').length;
}

/**
 * Keeps `--form-height` current, and reports whether a result is cut off, and {@link earlierBelow}.
 * @returns a function that stops it
 */
export function followOverflow(
  panel: HTMLElement,
  report: (isCut: boolean, earlier: number) => void,
): () => void {
  const update = (): void => {
    panel.style.setProperty('--form-height', `${measure(panel).formHeight}px`);
    report(isCutOff(measure(panel)), earlierBelow(panel));
  };
  let request = 0;
  // An update can resize the panel, which is an error inside an observer's callback.
  const schedule = (): void => {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(update);
  };
  const sizes = new ResizeObserver(schedule);
  for (const element of [panel, ...panel.children]) sizes.observe(element);
  const contents = new MutationObserver(schedule);
  contents.observe(panel, {
    childList: true,
    characterData: true,
    attributeFilter: ['class'],
    subtree: true,
  });
  panel.addEventListener('scroll', schedule);
  update();
  return () => {
    sizes.disconnect();
    contents.disconnect();
    panel.removeEventListener('scroll', schedule);
    cancelAnimationFrame(request);
  };
}

/**
 * Enlarges the dock to fit its results. If it cannot grow, it scrolls on, or back to the top.
 * @param enlarge renders the enlarged dock at once
 */
export function showRest(panel: HTMLElement, enlarge: () => void): void {
  const before = heightOf(measure(panel).view);
  // The first tap must not cover the cluster just for the earlier responses.
  const wanted = panel.querySelector('.client-earlier') ? RESULTS : WITH_KEYS;
  enlarge();
  const { view, all } = measure(panel, wanted);
  const contentTop = view.top - panel.scrollTop;
  panel.style.setProperty('--results-height', `${all.bottom - contentTop}px`);
  const after = measure(panel);
  const hasGrown = heightOf(after.view) > before + LEADING;
  const isAtEnd = after.all.bottom <= after.view.bottom + LEADING;
  if (hasGrown || isAtEnd) panel.scrollTo({ top: 0 });
  else panel.scrollBy({ top: 0.8 * before });
}
