/** The contents of the button that starts a step before its reading time is over. */

import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { TransportIcon } from '#web/features/timeline/drawing/TransportIcon.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Shows the label, above a bar that fills during the wait. */
export function PlayNow({ readingMicros }: { readonly readingMicros: number }): JSX.Element {
  const { playNow } = useMessages(englishPlayer).animation;
  return (
    <>
      <TransportIcon name="play" />
      {playNow}
      <span
        className="lesson-countdown"
        style={{ animationDuration: `${readingMicros / 1000}ms` }}
      />
    </>
  );
}
