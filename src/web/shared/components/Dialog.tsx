import { useEffect, useRef, type JSX, type ReactNode } from 'react';
import { FailureMessage } from '#web/shared/components/ErrorBoundary.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { PHONE } from '#web/shared/hooks/use-media.ts';

const FIRST_FIELD = 'form :is(input:checked, input:not([type=radio]))';

/** Modal dialog. The browser traps focus, and Escape closes it. */
interface DialogProps {
  readonly title: string;
  /** Whether to use the full window height from the start, for content that is still loading. */
  readonly isTall?: boolean;
  /** Whether to use extra width, such as for a drawing. */
  readonly isWide?: boolean;
  readonly children: ReactNode;
}

export function Dialog({
  title,
  isTall = false,
  isWide = false,
  children,
}: DialogProps): JSX.Element {
  const messages = useMessages();
  const { show } = useActions();
  // The page's own notice is out of reach behind a modal dialog.
  const loadFailed = useAppState((state) => state.loadFailed);
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    ref.current?.showModal();
    // Focus the first field so that Enter submits the form. By default, the browser would focus the
    // close button.
    if (!window.matchMedia(PHONE).matches)
      ref.current?.querySelector<HTMLElement>(FIRST_FIELD)?.focus();
  }, []);
  return (
    <dialog
      ref={ref}
      className={`dialog${isTall ? ' dialog-tall' : ''}${isWide ? ' dialog-wide' : ''}`}
      aria-label={title}
      onCancel={(event) => {
        // Close immediately, because the `close` event fires later and keys pressed until then
        // would be lost.
        if (event.target !== event.currentTarget) return;
        event.preventDefault();
        event.currentTarget.close();
        show(undefined);
      }}
      onClose={(event) => {
        if (event.target === event.currentTarget) show(undefined);
      }}
      onClick={(event) => {
        if (event.target === event.currentTarget) show(undefined);
      }}
    >
      <div className="dialog-body">
        <header>
          <h2>{title}</h2>
          <button
            type="button"
            className="icon-button"
            aria-label={messages.help.close}
            onClick={() => {
              show(undefined);
            }}
          >
            ×
          </button>
        </header>
        {loadFailed && <FailureMessage messages={messages.failedPart} />}
        {children}
      </div>
    </dialog>
  );
}
