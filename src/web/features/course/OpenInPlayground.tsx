import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Leaves the lesson and keeps its cluster. */
export function OpenInPlayground(): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { continueInPlayground } = useActions();
  return (
    <Button variant="text" className="lesson-leave" onClick={continueInPlayground}>
      {messages.openInPlayground}
    </Button>
  );
}
