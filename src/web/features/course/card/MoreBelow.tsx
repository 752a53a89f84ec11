import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import type { BelowFold } from '#web/features/course/card/use-below-fold.ts';

/** Shows that the card can be scrolled. On a phone, the footer has the button for that. */
export function MoreBelow({ below }: { readonly below: BelowFold }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const isNarrow = useMedia(NARROW);
  const { hasAnything, choices, scrollDown } = below;
  // Keyboards and screen readers reach the content without this button.
  return (
    <div className="lesson-more" data-has-more={hasAnything} aria-hidden>
      {hasAnything && !isNarrow && (
        <Button variant="plain" tabIndex={-1} onClick={scrollDown}>
          {choices > 0 ? messages.moreChoices(choices) : messages.more} ↓
        </Button>
      )}
    </div>
  );
}
