import { useEffect, useRef, type RefObject } from 'react';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { boxBeforeZoom } from '#web/shared/hooks/pointer-position.ts';
import type { RunState } from '#web/store/data-state.ts';

/** Covers the next poll of the cluster, whose warnings can push the result down. */
const HOLD_MS = 6000;
/** The room in px between a result and a control, which includes the result's outline. */
const GAP = 16;
const revealed = new WeakSet<RunState>();

/** Scrolls the control that ran a command out from under its pinned result. */
function uncoverFocus(result: Element): void {
  const control = document.activeElement;
  if (!(control instanceof HTMLElement) || !result.closest('.data-view')?.contains(control)) return;
  if (result.contains(control) || control.contains(result)) return;
  const [cover, box] = [boxBeforeZoom(result), boxBeforeZoom(control)];
  if (box.bottom <= cover.top || cover.bottom <= box.top) return;
  if (box.right <= cover.left || cover.right <= box.left) return;
  const isAbove = control.compareDocumentPosition(result) === Node.DOCUMENT_POSITION_FOLLOWING;
  const margin = isAbove ? 'scroll-margin-bottom' : 'scroll-margin-top';
  control.style.setProperty(margin, `${cover.height + GAP}px`);
  revealElement(control);
  control.style.removeProperty(margin);
}

/**
 * Shows each new state of a command once, and keeps it in view until the user moves on. The result
 * has `data-pinned` meanwhile, so that it can stick to the view's edge instead of scrolling a list.
 */
export function useRevealResult<T extends HTMLElement = HTMLElement>(
  run: RunState | undefined,
): RefObject<T | null> {
  const ref = useRef<T>(null);
  useEffect(() => {
    const result = ref.current?.closest('.put-status') ?? ref.current;
    if (run === undefined || result === null || revealed.has(run)) return undefined;
    result.toggleAttribute('data-pinned', true);
    const observer = new ResizeObserver(() => {
      revealed.add(run);
      revealElement(result);
      uncoverFocus(result);
    });
    for (let box: Element | null = result; box !== null; box = box.parentElement)
      observer.observe(box);
    const timer = setTimeout(() => observer.disconnect(), HOLD_MS);
    const listeners = new AbortController();
    const release = (): void => {
      observer.disconnect();
      clearTimeout(timer);
      listeners.abort();
      result.removeAttribute('data-pinned');
    };
    const onInput = ({ target }: Event): void => {
      // The user may be reading or selecting the result.
      if (target instanceof Node && result.contains(target)) observer.disconnect();
      else release();
    };
    for (const type of ['pointerdown', 'keydown', 'wheel'])
      window.addEventListener(type, onInput, { signal: listeners.signal, capture: true });
    return release;
  }, [run]);
  return ref;
}
