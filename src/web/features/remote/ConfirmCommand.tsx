/** Asks the user to confirm the equivalent command before a click changes a remote cluster. */

import { useState, useSyncExternalStore, type JSX } from 'react';
import type { RemoteMessages } from '#i18n/en/remote.ts';
import { ConfirmDialog } from '#web/shared/components/ConfirmDialog.tsx';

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
  // The next command needs a new dialog, even if its text is the same.
  const [answers, setAnswers] = useState(0);
  return line === undefined ? null : (
    <ConfirmDialog
      key={`${answers} ${line}`}
      title={messages.title}
      cancelText={messages.cancel}
      confirmText={messages.send}
      isDangerous
      onAnswer={(agreed) => {
        setAnswers(answers + 1);
        agreement.answer(agreed);
      }}
    >
      <p>{messages.explained}</p>
      <pre className="value">{line}</pre>
    </ConfirmDialog>
  );
}
