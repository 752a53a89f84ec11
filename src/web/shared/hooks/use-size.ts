/** Element size in whole px. */

import { useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { flushSync } from 'react-dom';

export interface Size {
  readonly width: number;
  readonly height: number;
}

interface SizeOptions {
  /**
   * Repeats the first measurement before painting, for an element whose neighbors only take up
   * their space once they have measured themselves.
   */
  readonly measuresTwice?: boolean;
  /**
   * Renders a change of height before it is painted, so that a drawing is never clipped. The
   * element's height must not depend on its content.
   */
  readonly isUrgent?: boolean;
}

/** Returns a ref and the observed element's content size, which is zero before the first layout. */
export function useSize<T extends HTMLElement>({
  measuresTwice = false,
  isUrgent = false,
}: SizeOptions = {}): readonly [RefObject<T | null>, Size] {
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
    let width = element.clientWidth;
    const observer = new ResizeObserver(() => {
      // A new width can change the minimum height, which an observer would report as a loop.
      if (isUrgent && width === element.clientWidth) flushSync(read);
      else read();
      width = element.clientWidth;
    });
    observer.observe(element);
    // Printing does not wait for a render, so print.css keeps the size that was drawn for.
    const noteSize = (): void => {
      element.dataset['measured'] = '';
      element.style.setProperty('--measured-width', String(element.offsetWidth));
      element.style.setProperty('--measured-height', String(element.offsetHeight));
    };
    window.addEventListener('beforeprint', noteSize);
    return () => {
      window.removeEventListener('beforeprint', noteSize);
      observer.disconnect();
    };
  }, [isSecondPass, isUrgent]);
  return [ref, size];
}
