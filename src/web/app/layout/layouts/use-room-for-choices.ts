/** Makes room for a step's question and choices when the picture is above the step card. */

import { useLayoutEffect, type RefObject } from 'react';
import { boxBeforeZoom } from '#web/shared/hooks/pointer-position.ts';

const OPEN_CARD = '.step-card:is([data-phase="asking"], [data-phase="doing"])';
const QUESTION = ':scope > :is(.lesson-text, .lesson-answers, .takeover-turn, .lesson-cue)';
/** The padding below the last choice, in px. */
const PADDING = 4;

/** Returns the distance from the top of the first element to the bottom of the last. */
function spanOf(elements: Iterable<Element>): number {
  const boxes = [...elements].map((element) => boxBeforeZoom(element));
  return (boxes.at(-1)?.bottom ?? 0) - (boxes[0]?.top ?? 0);
}

function measure(main: HTMLElement): void {
  const output = spanOf(main.querySelectorAll('.lesson-picture > .transcript [data-highlight]'));
  main.style.setProperty('--output-height', `${Math.ceil(output)}px`);
  const card = main.querySelector(OPEN_CARD);
  const body = card?.querySelector('.lesson-body');
  if (!card || !body) return;
  const missing = spanOf(body.querySelectorAll(QUESTION)) + 2 * PADDING - body.clientHeight;
  if (missing < 1) return;
  const height = Math.ceil(boxBeforeZoom(card).height + missing);
  main.style.setProperty('--card-height', `${height}px`);
  main.toggleAttribute('data-crowded', true);
}

/**
 * Sets `data-crowded` and the heights that guided-layout.css needs if the choices do not fit. The
 * card keeps its height for the rest of the step, so the picture stays still after an answer.
 */
export function useRoomForChoices(layout: RefObject<HTMLElement | null>, step: string): void {
  useLayoutEffect(() => {
    const main = layout.current;
    if (main === null) return undefined;
    let frame = 0;
    // Resizing the card inside a ResizeObserver's callback would be reported as a loop.
    const schedule = (): void => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => measure(main));
    };
    let width = main.clientWidth;
    const resized = new ResizeObserver(() => {
      if (width !== main.clientWidth) main.removeAttribute('data-crowded');
      width = main.clientWidth;
      schedule();
    });
    const changed = new MutationObserver(schedule);
    for (const part of main.children) resized.observe(part);
    changed.observe(main, { subtree: true, childList: true, attributeFilter: ['data-highlight'] });
    measure(main);
    return () => {
      cancelAnimationFrame(frame);
      resized.disconnect();
      changed.disconnect();
      main.removeAttribute('data-crowded');
    };
  }, [layout, step]);
}
