import { useEffect, useRef, type RefObject } from 'react';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import type { RunState } from '#web/store/data-state.ts';

/** Covers the next poll of the cluster, whose warnings can push the result down. */
const HOLD_MS = 6000;
const revealed = new WeakSet<RunState>();

/** Scrolls to a result once, and keeps it in view until the page settles or the user moves on. */
export function useRevealResult(run: RunState | undefined): RefObject<HTMLElement | null> {
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    const result = ref.current?.closest('.put-status') ?? ref.current;
    if (run === undefined || result === null || revealed.has(run)) return undefined;
    const observer = new ResizeObserver(() => {
      revealed.add(run);
      revealElement(result);
    });
    for (let box: Element | null = result; box !== null; box = box.parentElement)
      observer.observe(box);
    const stop = (): void => observer.disconnect();
    const signal = AbortSignal.timeout(HOLD_MS);
    signal.addEventListener('abort', stop);
    for (const type of ['pointerdown', 'keydown', 'wheel'])
      window.addEventListener(type, stop, { signal, capture: true });
    return stop;
  }, [run]);
  return ref;
}
