/** Asks before the student's code is replaced. */

import type { JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { ConfirmDialog } from '#web/shared/components/ConfirmDialog.tsx';
import { BACKUPS_MAX } from '#web/features/build-raft/saved/backups.ts';
import type { Session } from '#web/features/build-raft/saved/session.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface ReplaceDialogProps {
  /** The session whose code is replaced, and its new code. */
  readonly session: Session;
  readonly code: string;
  /** Says what will take the code's place. */
  readonly text: string;
  readonly onReplace: () => void;
  /** Called after either answer. */
  readonly onClose: () => void;
}

export function ReplaceDialog(props: ReplaceDialogProps): JSX.Element {
  const { session, code, text, onReplace, onClose } = props;
  const { replace, cancel } = useMessages(englishWorkbench);
  const effect = useStore(session.work.store, () => session.effectOfReplacing(code));
  return (
    <ConfirmDialog
      title={replace.title}
      cancelText={cancel}
      confirmText={replace.confirm}
      onAnswer={(agreed) => {
        if (agreed) onReplace();
        onClose();
      }}
    >
      <p>{text}</p>
      <p className="quiet">{effect === 'unedited' ? replace.unedited : replace.undoable}</p>
      {effect === 'full' && (
        <p className="raft-notice raft-notice-grave">{replace.full(BACKUPS_MAX)}</p>
      )}
    </ConfirmDialog>
  );
}
