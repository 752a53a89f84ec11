/** Asks the user to confirm the equivalent command before a click changes a remote cluster. */

import { useState, useSyncExternalStore, type JSX } from 'react';
import type { RemoteMessages } from '#i18n/en/remote.ts';
import { decodePrintable } from '#protocol/data/byte-text.ts';
import { showsValueVerbatim } from '#protocol/data/key-commands.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import type { RemotePut } from '#web/store/data-state.ts';
import { ConfirmDialog } from '#web/shared/components/ConfirmDialog.tsx';

/** Commands awaiting user confirmation. */
export interface PendingConfirmations {
  readonly subscribe: (listener: () => void) => () => void;
  /** Returns the first pending command. */
  readonly line: () => string | undefined;
  readonly answer: (agreed: boolean) => void;
}

function PutSummary({
  line,
  put,
  messages,
}: {
  readonly line: string;
  readonly put: RemotePut;
  readonly messages: RemoteMessages['confirm'];
}): JSX.Element {
  const condition =
    put.modRevision === 0 ? messages.ifAbsent : messages.ifUnchanged(put.modRevision);
  const text = decodePrintable(put.value);
  return (
    <>
      <p>{put.isOverwrite === true ? messages.overwrites : condition}</p>
      {text !== undefined && !showsValueVerbatim(line, text) && (
        <>
          <p>{messages.value}</p>
          <pre className="value">{text}</pre>
        </>
      )}
    </>
  );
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
  const put = useAppState(({ data }) => data.runs.findLast((run) => run.line === line)?.put);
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
      {put !== undefined && <PutSummary line={line} put={put} messages={messages} />}
    </ConfirmDialog>
  );
}
