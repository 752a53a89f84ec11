/** Keeps clicks working on buttons that move while pressed. */

import { useEffect } from 'react';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';

/** Pointer movement between press and release (CSS px) that still counts as a click. */
const SLACK = 8;

interface Press {
  readonly button: HTMLButtonElement;
  readonly x: number;
  readonly y: number;
}

/** Returns true if the user deliberately moved the pointer off the button to cancel the click. */
function isTakenAway({ button, x, y }: Press, event: MouseEvent): boolean {
  if (Math.hypot(event.clientX - x, event.clientY - y) <= SLACK) return false;
  const { left, right, top, bottom } = boxInWindow(button);
  return (
    event.clientX < left || event.clientX > right || event.clientY < top || event.clientY > bottom
  );
}

/**
 * Captures the pointer on pressed buttons.
 *
 * A notice or bookmark can appear at any time and shift a button between press and release, and the
 * browser would send the click to whatever is then under the pointer. Deliberately moving off the
 * button before releasing still cancels the click.
 */
export function useSteadyPress(): void {
  useEffect(() => {
    let press: Press | undefined;
    const onPointerDown = (event: PointerEvent): void => {
      press = undefined;
      if (event.button !== 0 || event.pointerType !== 'mouse' || !(event.target instanceof Element))
        return;
      const button = event.target.closest('button');
      if (button === null) return;
      button.setPointerCapture(event.pointerId);
      press = { button, x: event.clientX, y: event.clientY };
    };
    const onClick = (event: MouseEvent): void => {
      const pressed = press;
      press = undefined;
      // Keyboard and scripted clicks have a `detail` of 0.
      if (pressed === undefined || event.detail === 0 || !isTakenAway(pressed, event)) return;
      event.preventDefault();
      event.stopPropagation();
    };
    window.addEventListener('pointerdown', onPointerDown, true);
    window.addEventListener('click', onClick, true);
    return () => {
      window.removeEventListener('pointerdown', onPointerDown, true);
      window.removeEventListener('click', onClick, true);
    };
  }, []);
}
