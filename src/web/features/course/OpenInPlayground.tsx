import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Leaves the lesson and keeps its cluster. */
export function OpenInPlayground(): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { continueInPlayground } = useActions();
  return (
    <button type="button" className="text-button lesson-leave" onClick={continueInPlayground}>
      {messages.openInPlayground}
    </button>
  );
}
