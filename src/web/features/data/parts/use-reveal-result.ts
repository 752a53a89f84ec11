import { useEffect, useRef, type RefObject } from 'react';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import type { RunState } from '#web/store/data-state.ts';

/** Covers the next poll of the cluster, whose warnings can push the result down. */
const HOLD_MS = 6000;
const revealed = new WeakSet<RunState>();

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
