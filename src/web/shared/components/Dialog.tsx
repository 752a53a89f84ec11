import { useEffect, useRef, type JSX, type ReactNode } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Modal } from '#web/shared/components/Modal.tsx';
import { LoadFailureMessage } from '#web/shared/components/ErrorBoundary.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { PHONE } from '#web/shared/styles/breakpoints.ts';

const FIRST_FIELD = 'form :is(input:checked, input:not([type=radio]), textarea[readonly])';

/** Modal dialog. The browser traps focus, and Escape closes it. */
interface DialogProps {
  readonly title: string;
  /** Whether to use the full window height from the start, for content that is still loading. */
  readonly isTall?: boolean;
  /** Whether to use extra width, such as for a drawing. */
  readonly isWide?: boolean;
  /** Closes a dialog that the store did not open. */
  readonly onClose?: () => void;
  readonly children: ReactNode;
}

export function Dialog({
  title,
  isTall = false,
  isWide = false,
  onClose,
  children,
}: DialogProps): JSX.Element {
  const messages = useMessages();
  const { show } = useActions();
  const close = onClose ?? (() => show(undefined));
  const ref = useRef<HTMLDialogElement>(null);
  // A drag between the content and the backdrop also ends in a click on the dialog itself.
  const isOnBackdrop = useRef(false);
  useEffect(() => {
    // Focus the first field so that Enter submits the form. By default, the browser would focus the
    // close button.
    if (!window.matchMedia(PHONE).matches)
      ref.current?.querySelector<HTMLElement>(FIRST_FIELD)?.focus();
  }, []);
  return (
    <Modal
      ref={ref}
      className={`dialog${isTall ? ' dialog-tall' : ''}${isWide ? ' dialog-wide' : ''}`}
      label={title}
      onClose={close}
      onPointerDownCapture={({ target, currentTarget }) => {
        isOnBackdrop.current = target === currentTarget;
      }}
      onPointerUpCapture={({ target, currentTarget }) => {
        isOnBackdrop.current &&= target === currentTarget;
      }}
      onClick={({ target, currentTarget }) => {
        if (isOnBackdrop.current && target === currentTarget) close();
      }}
    >
      <div className="dialog-body">
        <header>
          <h2>{title}</h2>
          <Button variant="icon" aria-label={messages.help.close} onClick={close}>
            ×
          </Button>
        </header>
        <LoadFailureMessage />
        {children}
      </div>
    </Modal>
  );
}
