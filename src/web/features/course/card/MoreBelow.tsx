import { useEffect, useState, type JSX, type RefObject } from 'react';
import { reducedMotion } from '#web/shared/hooks/frame-ticker.ts';
import { usePlayerMessages } from '#web/features/course/player-messages.ts';

/** Hidden height, in px, that is too small to hold a line of text. */
const SLACK = 8;

/** Returns whether anything other than the button that leaves the lesson is below the fold. */
function hasMore(scroller: HTMLElement): boolean {
  const fold = scroller.getBoundingClientRect().bottom + SLACK;
  return [...scroller.querySelectorAll(':scope > :not(.lesson-leave, :empty)')].some(
    (part) => part.getBoundingClientRect().bottom > fold,
  );
}

/** Shows that the card can be scrolled, because phones hide their scroll bars. */
export function MoreBelow({
  scroller,
}: {
  readonly scroller: RefObject<HTMLElement | null>;
}): JSX.Element {
  const messages = usePlayerMessages();
  const [isShown, setIsShown] = useState(false);
  useEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    const measure = (): void => setIsShown(hasMore(element));
    const [resized, changed] = [new ResizeObserver(measure), new MutationObserver(measure)];
    resized.observe(element);
    changed.observe(element, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['open'],
    });
    element.addEventListener('scroll', measure);
    return () => {
      resized.disconnect();
      changed.disconnect();
      element.removeEventListener('scroll', measure);
    };
  }, [scroller]);
  const scrollDown = (): void =>
    scroller.current?.scrollBy({
      top: 0.7 * scroller.current.clientHeight,
      behavior: reducedMotion().matches ? 'auto' : 'smooth',
    });
  // Keyboards and screen readers reach the content without this button.
  return (
    <div className="lesson-more" aria-hidden>
      {isShown && (
        <button type="button" tabIndex={-1} onClick={scrollDown}>
          {messages.more} ↓
        </button>
      )}
    </div>
  );
}
