/** Tracks which parts of a step are below the fold of the card. */

import { useEffect, useState, type RefObject } from 'react';
import { reducedMotion } from '#web/shared/hooks/frame-ticker.ts';
import { boxBeforeZoom } from '#web/shared/hooks/pointer-position.ts';

/** Hidden height, in px, that is too small to hold a line of text. */
const SLACK = 8;
/** The part of the visible height that one press scrolls. The rest keeps the reader's place. */
const PAGE = 0.8;
const ANYTHING = ':scope > :not(.lesson-leave, .lesson-rules, :empty), .lesson-rules > div';
const CHOICES = ':scope > .lesson-answers button[aria-disabled="false"]';
/** Leaves out notes, sources and links, which are optional. */
const ESSENTIALS = `.lesson-text, .lesson-poll, .lesson-snippet, .lesson-cue, .lesson-help,
  .takeover-turn, .lesson-result > :not(.lesson-source, button), .lesson-own-words,
  .quiz-result, .path-end`;

export interface BelowFold {
  readonly hasAnything: boolean;
  readonly hasEssentials: boolean;
  /** The number of answers or actions that can be chosen but are not fully visible. */
  readonly choices: number;
  readonly scrollDown: () => void;
}

export function useBelowFold(scroller: RefObject<HTMLElement | null>): BelowFold {
  const [hasAnything, setHasAnything] = useState(false);
  const [hasEssentials, setHasEssentials] = useState(false);
  const [choices, setChoices] = useState(0);
  useEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    const measure = (): void => {
      const fold = boxBeforeZoom(element).bottom + SLACK;
      const count = (selector: string): number =>
        [...element.querySelectorAll(selector)].filter((part) => boxBeforeZoom(part).bottom > fold)
          .length;
      setHasAnything(count(ANYTHING) > 0);
      setHasEssentials(count(`${ESSENTIALS}, ${CHOICES}`) > 0);
      setChoices(count(CHOICES));
    };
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
      top: PAGE * scroller.current.clientHeight,
      behavior: reducedMotion().matches ? 'auto' : 'smooth',
    });
  return { hasAnything, hasEssentials, choices, scrollDown };
}
