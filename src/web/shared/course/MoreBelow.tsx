import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { BelowFold } from '#web/shared/course/use-below-fold.ts';

interface MoreBelowProps {
  readonly below: BelowFold;
  /** False if the card's footer has that button. */
  readonly hasButton: boolean;
}

/** Shows that the card can be scrolled. */
export function MoreBelow({ below, hasButton }: MoreBelowProps): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { hasAnything, choices, scrollDown } = below;
  // Keyboards and screen readers reach the content without this button.
  return (
    <div className="lesson-more" data-has-more={hasAnything} aria-hidden>
      {hasAnything && hasButton && (
        <Button variant="plain" tabIndex={-1} onClick={scrollDown}>
          {choices > 0 ? messages.moreChoices(choices) : messages.more} ↓
        </Button>
      )}
    </div>
  );
}
