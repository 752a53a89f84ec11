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

/** Scrolls just far enough to show a part of the Client panel whenever `version` changes. */
export function useReveal<T extends Element>(
  version: unknown,
  initial = version,
): RefObject<T | null> {
  const element = useRef<T>(null);
  const revealed = useRef(initial);
  useEffect(() => {
    const part = element.current;
    if (version !== revealed.current && part !== null && !isFormBelowFold(part)) {
      // A part can be taller than the dock. Approached from above, it shows its start.
      part.closest('.client-dock .client-panel')?.scrollTo({ top: 0 });
      revealElement(part);
    }
    revealed.current = version;
  }, [version]);
  return element;
}
