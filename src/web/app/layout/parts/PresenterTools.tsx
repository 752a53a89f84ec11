/** The presenter's buttons, which end the row of controls in a lesson and in the playground. */

import type { JSX } from 'react';
import { NotesButton } from '#web/features/course/lecture/NotesButton.tsx';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { ClassroomButtons } from '#web/features/classroom/ClassroomButtons.tsx';
import '#web/app/layout/parts/presentation.css';

export function PresenterTools(): JSX.Element {
  const messages = useMessages();
  return (
    <div className="presenter-tools">
      <ClassroomButtons />
      <NotesButton />
      <CommandButton
        id="room"
        variant="icon"
        className="presentation-leave"
        aria-label={messages.header.leaveRoom}
        title={messages.header.leaveRoom}
      >
        ×
      </CommandButton>
    </div>
  );
}
