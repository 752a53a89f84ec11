/** The base of every dialog. It opens when it is mounted, and the browser traps the focus in it. */

import { useEffect, type ComponentProps, type JSX, type RefObject } from 'react';

interface ModalProps extends Pick<ComponentProps<'dialog'>, 'className' | 'onClick' | 'children'> {
  readonly ref: RefObject<HTMLDialogElement | null>;
  readonly label: string;
  /** Called on Escape or when the element is closed. It must unmount the dialog. */
  readonly onClose: () => void;
}

export function Modal({ ref, label, onClose, ...rest }: ModalProps): JSX.Element {
  useEffect(() => ref.current?.showModal(), [ref]);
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
