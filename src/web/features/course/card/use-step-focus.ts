/** Manages the step card's focus and scroll position. */

import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';
import type { LessonView } from '#protocol/lesson.ts';
import { scrollToNew } from '#web/shared/hooks/scroll-to-new.ts';

type ElementRef = RefObject<HTMLElement | null>;

const isOver = ({ phase }: LessonView): boolean => phase === 'standing' || phase === 'mistake';

const startsStep = (before: LessonView, lesson: LessonView): boolean =>
  before.name !== lesson.name ||
  before.stepIndex !== lesson.stepIndex ||
  (isOver(before) && !isOver(lesson));

/** Returns false in an embed that the user is not in, in a dialog, and in the terminal. */
const mayTakeFocus = (): boolean =>
  (window.parent === window || document.hasFocus()) &&
  !document.activeElement?.closest('dialog, input, textarea');

/** Moves the focus to the card when the focused control is removed from it. */
function useFocusRescue(card: ElementRef): void {
  useLayoutEffect(() => {
    const element = card.current;
    if (element === null) return undefined;
    let focused: EventTarget | null = null;
    const onFocus = ({ target }: FocusEvent): void => void (focused = target);
    const observer = new MutationObserver(() => {
      if (!(focused instanceof Node) || focused.isConnected) return;
      focused = null;
      if (document.activeElement === document.body && mayTakeFocus())
        element.focus({ preventScroll: true });
    });
    element.addEventListener('focusin', onFocus);
    observer.observe(element, { subtree: true, childList: true });
    return () => {
      element.removeEventListener('focusin', onFocus);
      observer.disconnect();
    };
  }, [card]);
}

/** Scrolls to a section that the learner has just opened. */
function useScrollToOpened(body: ElementRef): void {
  useEffect(() => {
    const element = body.current;
    const onClick = ({ target }: MouseEvent): void => {
      if (!(target instanceof Element) || !target.closest('summary, [aria-expanded]')) return;
      requestAnimationFrame(() => scrollToNew(element, target.closest('details, .lesson-help')));
    };
    element?.addEventListener('click', onClick);
    return () => element?.removeEventListener('click', onClick);
  }, [body]);
}

/**
 * Starts each step at its first line and focuses its text, which makes screen readers read it.
 * Scrolls to results and feedback when they appear.
 */
export function useStepFocus(lesson: LessonView, card: ElementRef, body: ElementRef): void {
  const previous = useRef<LessonView>(undefined);
  useFocusRescue(card);
  useScrollToOpened(body);
  useLayoutEffect(() => {
    const before = previous.current;
    if ((before === undefined || startsStep(before, lesson)) && mayTakeFocus())
      body.current?.querySelector<HTMLElement>('.lesson-text')?.focus({ preventScroll: true });
  }, [lesson, body]);
  // Scrolling waits until the text has been fitted.
  useEffect(() => {
    const [before, scroller] = [previous.current, body.current];
    previous.current = lesson;
    if (scroller === null) return;
    if (before === undefined || startsStep(before, lesson)) {
      scroller.scrollTo({ top: 0 });
      return;
    }
    const hasNews =
      before.phase !== lesson.phase ||
      before.guided?.feedback?.type !== lesson.guided?.feedback?.type;
    // A summary or a short guided step ends while the learner is still reading its text.
    const isReading =
      lesson.type === 'understand' || (lesson.type === 'see' && lesson.guided !== undefined);
    if (hasNews && !isReading)
      scrollToNew(scroller, scroller.querySelector('.lesson-result:not(:empty)'));
  }, [lesson, body]);
}
