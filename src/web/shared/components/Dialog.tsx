import { useEffect, useRef, type JSX, type ReactNode } from 'react';
import { FailureMessage } from '#web/shared/components/ErrorBoundary.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { PHONE } from '#web/shared/hooks/use-media.ts';

const FIRST_FIELD = 'form :is(input:checked, input:not([type=radio]))';

/** A modal dialog: the browser keeps the focus inside, and Escape closes it. */
interface DialogProps {
  readonly title: string;
  /** As high as the window from the start: what it lists is still being fetched. */
  readonly isTall?: boolean;
  /** For a drawing that needs the room. */
  readonly isWide?: boolean;
  readonly children: ReactNode;
}

export function Dialog({
  title,
  isTall = false,
  isWide = false,
  children,
}: DialogProps): JSX.Element {
  const words = useMessages();
  const { show } = useActions();
  // The page's own notice is out of reach behind a modal dialog.
  const loadFailed = useAppState((state) => state.loadFailed);
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    ref.current?.showModal();
    // Enter does what the dialog is for: left to itself the browser begins at the button that closes it.
    if (!window.matchMedia(PHONE).matches)
      ref.current?.querySelector<HTMLElement>(FIRST_FIELD)?.focus();
  }, []);
  return (
    <dialog
      ref={ref}
      className={`dialog${isTall ? ' dialog-tall' : ''}${isWide ? ' dialog-wide' : ''}`}
      aria-label={title}
      onCancel={(event) => {
        // The browser tells of a closed dialog some time after it: a key pressed until then would be lost.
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
            aria-label={words.help.close}
            onClick={() => {
              show(undefined);
            }}
          >
            ×
          </button>
        </header>
        {loadFailed && <FailureMessage words={words.failedPart} />}
        {children}
      </div>
    </dialog>
  );
}
