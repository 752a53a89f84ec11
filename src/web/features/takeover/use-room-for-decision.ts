/**
 * Makes room for a decision in the side column. An open panel shrinks instead of closing, so it
 * keeps its text and the focus, and keys that are meant for it never become an answer. Only a
 * phone hides the request form, which also closes the on-screen keyboard.
 */

import { useLayoutEffect, type RefObject } from 'react';
import { DOUBLE_PRESS_MILLIS } from '#web/shared/commands/double-press.ts';
import { boxBeforeZoom } from '#web/shared/hooks/pointer-position.ts';
import { NARROW, PHONE } from '#web/shared/styles/breakpoints.ts';

/** The body's padding, and the room for the More button, in px. */
const PADDING = 8;
const MORE = 24;
/** Matches a takeover with no open panel other than the request form. */
const LONE_TAKEOVER =
  '.work-lesson .takeover:not(:has(~ .side-panel:not([data-selected="client"])))';

function measure(turn: HTMLElement, side: HTMLElement): void {
  const [card, body] = [turn.closest('.lesson'), turn.closest('.lesson-body')];
  if (card === null || body === null) return;
  turn.removeAttribute('data-crowded');
  const { top, height } = boxBeforeZoom(turn);
  // A small screen that is shared with a lesson or a panel shows only the first choices.
  const isAlone = matchMedia(PHONE).matches && card.matches(LONE_TAKEOVER);
  const showsAll = isAlone || !matchMedia(NARROW).matches;
  const choice = [...turn.querySelectorAll('button')].at(showsAll ? -1 : 0);
  const toChoice = boxBeforeZoom(choice ?? turn).bottom - top;
  const needed = Math.min(height, toChoice + MORE);
  const frame = boxBeforeZoom(card).height - boxBeforeZoom(body).height + PADDING;
  side.style.setProperty('--decision-height', `${Math.ceil(frame + needed)}px`);
  turn.toggleAttribute('data-crowded', toChoice > body.clientHeight);
}

/**
 * Sets the height that takeover.css gives the card, and `data-crowded` if the choices still do not
 * fit below the facts.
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
    turn.toggleAttribute('data-arriving', true);
    const timer = setTimeout(() => turn.removeAttribute('data-arriving'), DOUBLE_PRESS_MILLIS);
    return () => {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
      resized.disconnect();
      side.removeAttribute('data-deciding');
    };
  }, [ref, event]);
}
