import type { JSX } from 'react';
import { PausedBar } from '#web/app/layout/parts/Notices.tsx';
import { MembersView } from '#web/features/data/views/MembersView.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useMessages, useAppState } from '#web/shared/hooks/playground-context.ts';
import '#web/shared/styles/forms.css';
import '#web/features/data/data.css';

export function MembersDialog(): JSX.Element {
  // The page's own controls are out of reach behind the dialog.
  const isPaused = useAppState(({ frame }) => frame?.playing === false);
  return (
    <Dialog title={useMessages().controls.commands.members} isTall>
      {isPaused && <PausedBar />}
      <MembersView />
    </Dialog>
  );
}
