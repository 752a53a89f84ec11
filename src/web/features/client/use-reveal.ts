import { useEffect, useRef, type RefObject } from 'react';

/** Scrolls just far enough to show an element whenever `version` changes. */
export function useReveal<T extends Element>(version: unknown): RefObject<T | null> {
  const element = useRef<T>(null);
  const revealed = useRef(version);
  useEffect(() => {
    if (version !== revealed.current) element.current?.scrollIntoView({ block: 'nearest' });
    revealed.current = version;
  }, [version]);
  return element;
}
