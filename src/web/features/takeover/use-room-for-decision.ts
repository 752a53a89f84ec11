/**
 * Makes room for a decision in the side column. An open panel shrinks instead of closing, so it
 * keeps its text and the focus, and keys that are meant for it never become an answer.
 */

import { useLayoutEffect, type RefObject } from 'react';
import { boxBeforeZoom } from '#web/shared/hooks/pointer-position.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';

/** The body's padding, and the room for the More button, in px. */
const PADDING = 8;
const MORE = 24;

function measure(turn: HTMLElement, side: HTMLElement): void {
  const [card, body] = [turn.closest('.lesson'), turn.closest('.lesson-body')];
  if (card === null || body === null) return;
  turn.removeAttribute('data-crowded');
  const { top, height } = boxBeforeZoom(turn);
  const toFirstChoice = boxBeforeZoom(turn.querySelector('button') ?? turn).bottom - top;
  // A phone also needs room for the cluster.
  const needed = matchMedia(NARROW).matches ? Math.min(height, toFirstChoice + MORE) : height;
  const frame = boxBeforeZoom(card).height - boxBeforeZoom(body).height + PADDING;
  side.style.setProperty('--decision-height', `${Math.ceil(frame + needed)}px`);
  turn.toggleAttribute('data-crowded', toFirstChoice + PADDING / 2 > body.clientHeight);
}

/**
 * Sets the height that takeover.css gives the card, and `data-crowded` if no choice fits even then.
 * @param event identifies the decision that is due, if any
 */
export function useRoomForDecision(
  ref: RefObject<HTMLElement | null>,
  event: number | undefined,
): void {
  useLayoutEffect(() => {
    const turn = ref.current;
    const side = turn?.closest<HTMLElement>('.side');
    if (!turn || !side || event === undefined) return undefined;
    let frame = 0;
    // Resizing the card inside the observer's callback would be reported as a loop.
    const resized = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => measure(turn, side));
    });
    for (const part of [turn, turn.parentElement ?? side]) resized.observe(part);
    side.toggleAttribute('data-deciding', true);
    measure(turn, side);
    side.scrollTop = 0;
    return () => {
      cancelAnimationFrame(frame);
      resized.disconnect();
      side.removeAttribute('data-deciding');
    };
  }, [ref, event]);
}
