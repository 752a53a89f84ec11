/** Lets Escape close a pop-up that the browser does not close itself. */

import { useLayoutEffect } from 'react';

/**
 * Calls `onClose` wherever the focus is. The page's shortcuts then ignore the key, so it does not
 * also end a presentation.
 */
export function useEscape(onClose: () => void, isOpen = true): void {
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || event.defaultPrevented) return;
      event.preventDefault();
      onClose();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [onClose, isOpen]);
}
