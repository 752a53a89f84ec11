import { useEffect, useRef, type RefObject } from 'react';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { revealElement } from '#web/shared/hooks/host-page.ts';

/** On a phone, a user who cannot see the Send button is watching the cluster above it. */
function isFormBelowFold(part: Element): boolean {
  const send = part.closest('.client-panel')?.querySelector('[type="submit"]');
  const main = part.closest('main');
  if (!send || !main) return false;
  return boxInWindow(send).top >= boxInWindow(main).bottom;
}

/** The part that each dock's panel last scrolled to. */
const latestParts = new WeakMap<Element, Element>();

function reveal(part: Element): void {
  const panel = part.closest('.client-dock .client-panel');
  if (panel !== null) latestParts.set(panel, part);
  // A part can be taller than the dock. Approached from above, it shows its start.
  panel?.scrollTo({ top: 0 });
  revealElement(part);
}

/** Returns to the latest news once the dock is small again. */
export function revealLatest(panel: Element): void {
  const part = latestParts.get(panel);
  if (part?.isConnected === true) reveal(part);
  else panel.scrollTo({ top: 0 });
}

/** Scrolls just far enough to show a part of the Client panel whenever `version` changes. */
export function useReveal<T extends Element>(
  version: unknown,
  initial = version,
): RefObject<T | null> {
  const element = useRef<T>(null);
  const revealed = useRef(initial);
  useEffect(() => {
    const part = element.current;
    if (version !== revealed.current && part !== null && !isFormBelowFold(part)) reveal(part);
    revealed.current = version;
  }, [version]);
  return element;
}
