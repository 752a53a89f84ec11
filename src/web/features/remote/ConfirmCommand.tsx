/** Asks the user to confirm the equivalent command before a click changes a remote cluster. */

import { useEffect, useRef, useSyncExternalStore, type JSX } from 'react';
import type { RemoteMessages } from '#i18n/en/remote.ts';

/** Commands awaiting user confirmation. */
export interface PendingConfirmations {
  readonly subscribe: (listener: () => void) => () => void;
  /** Returns the first pending command. */
  readonly line: () => string | undefined;
  readonly answer: (agreed: boolean) => void;
}

export function ConfirmCommand({
  agreement,
  messages,
}: {
  readonly agreement: PendingConfirmations;
  readonly messages: RemoteMessages['confirm'];
}): JSX.Element | null {
  const line = useSyncExternalStore(agreement.subscribe, agreement.line);
  return line === undefined ? null : (
    <ConfirmCommandDialog key={line} line={line} answer={agreement.answer} messages={messages} />
  );
}

function ConfirmCommandDialog({
  line,
  answer,
  messages,
}: {
  readonly line: string;
  readonly answer: (agreed: boolean) => void;
  readonly messages: RemoteMessages['confirm'];
}): JSX.Element {
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    ref.current?.showModal();
  }, []);
  return (
    <dialog
      ref={ref}
      className="dialog"
      aria-label={messages.title}
      onCancel={(event) => {
        event.preventDefault();
        answer(false);
      }}
    >
      <div className="dialog-body">
        <h2>{messages.title}</h2>
        <p>{messages.explained}</p>
        <pre className="value">{line}</pre>
        <div className="choice">
          {/* Cancel comes first and gets the initial focus, so a key that is still held down cannot confirm. */}
          <button type="button" className="button" onClick={() => answer(false)}>
            {messages.cancel}
          </button>
          <button type="button" className="button button-danger" onClick={() => answer(true)}>
            {messages.send}
          </button>
        </div>
      </div>
    </dialog>
  );
}
