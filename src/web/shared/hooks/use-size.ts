/** Element size in whole px. */

import { useLayoutEffect, useRef, useState, type RefObject } from 'react';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * Returns a ref and the observed element's content size, which is zero before the first layout.
 * @param measuresTwice repeats the first measurement before painting, for an element whose
 * neighbors only take up their space once they have measured themselves
 */
export function useSize<T extends HTMLElement>(
  measuresTwice = false,
): readonly [RefObject<T | null>, Size] {
  const ref = useRef<T>(null);
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  const isSecondPass = measuresTwice && size.width > 0;
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const read = (): void => {
      const next = {
        width: Math.floor(element.clientWidth),
        height: Math.floor(element.clientHeight),
      };
      setSize((known) =>
        known.width === next.width && known.height === next.height ? known : next,
      );
    };
    read();
    const observer = new ResizeObserver(read);
    observer.observe(element);
    return () => {
      observer.disconnect();
    };
  }, [isSecondPass]);
  return [ref, size];
}
