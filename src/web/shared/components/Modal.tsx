/** The base of every dialog. It opens when it is mounted, and the browser traps the focus in it. */

import { useEffect, type ComponentProps, type JSX, type RefObject } from 'react';
import { createStore } from 'zustand';

/** The open dialogs, with the topmost last. */
export const openModals = createStore<readonly HTMLDialogElement[]>(() => []);

interface ModalProps extends Omit<ComponentProps<'dialog'>, 'aria-label' | 'onCancel' | 'open'> {
  readonly ref: RefObject<HTMLDialogElement | null>;
  readonly label: string;
  /** Called on Escape or when the element is closed. It must unmount the dialog. */
  readonly onClose: () => void;
}

export function Modal({ ref, label, onClose, ...rest }: ModalProps): JSX.Element {
  useEffect(() => {
    const dialog = ref.current;
    if (dialog === null) return undefined;
    dialog.showModal();
    openModals.setState((open) => [...open, dialog], true);
    return () => openModals.setState((open) => open.filter((each) => each !== dialog), true);
  }, [ref]);
  return (
    <dialog
      ref={ref}
      aria-label={label}
      onCancel={(event) => {
        // Nested dialogs and file inputs fire this event too.
        if (event.target !== event.currentTarget) return;
        // Close immediately, because the `close` event fires later and keys pressed until then
        // would be lost.
        event.preventDefault();
        event.currentTarget.close();
        onClose();
      }}
      onClose={(event) => {
        if (event.target === event.currentTarget) onClose();
      }}
      {...rest}
    />
  );
}
