import { useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { openModals } from '#web/shared/components/Modal.tsx';

/**
 * Shows a notice that arrives during a modal dialog in that dialog, until it closes. Everything
 * outside it is inert, even a popover, and could be neither dismissed nor announced.
 */
export function AboveDialog({ children }: { readonly children: ReactNode }): ReactNode {
  const [covering] = useState(() => openModals.getState());
  const dialog = useStore(openModals, (open) => covering.findLast((each) => open.includes(each)));
  return dialog === undefined ? children : createPortal(children, dialog);
}
