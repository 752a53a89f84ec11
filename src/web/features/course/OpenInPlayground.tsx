import type { JSX } from 'react';
import { useActions } from '#web/shared/hooks/playground-context.ts';
import { usePlayerMessages } from '#web/features/course/player-messages.ts';

/** Leaves the lesson and keeps its cluster. */
export function OpenInPlayground(): JSX.Element {
  const messages = usePlayerMessages();
  const { continueInPlayground } = useActions();
  return (
    <button type="button" className="text-button lesson-leave" onClick={continueInPlayground}>
      {messages.openInPlayground}
    </button>
  );
}
