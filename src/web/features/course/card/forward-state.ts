/** Decides what the step card's forward button does, and whether it is available. */

import type { LessonView } from '#protocol/lesson.ts';

export interface Forward {
  readonly move: 'reveal' | 'skip' | 'next' | 'more';
  /** Identifies the step and the move. It changes once a press has taken effect. */
  readonly meaning: string;
  /** Whether the button would skip the rest of the step, once that is in view. */
  readonly isSkip: boolean;
}

export function forwardOf(
  { name, stepIndex, phase }: Pick<LessonView, 'name' | 'stepIndex' | 'phase'>,
  { hasAudience, hasMore }: { readonly hasAudience: boolean; readonly hasMore: boolean },
): Forward {
  const stepMove =
    phase === 'standing' ? 'next' : phase === 'asking' && hasAudience ? 'reveal' : 'skip';
  const move = hasMore ? 'more' : stepMove;
  return { move, meaning: `${name} ${stepIndex} ${move}`, isSkip: stepMove === 'skip' };
}

/**
 * Returns whether the button is dimmed. It is from a press until the press takes effect, because
 * the next step may have to be simulated first. Scrolling needs no such wait.
 * @param pressed the button as it was when it was last pressed
 */
export const isWaiting = (pressed: Forward | undefined, { meaning, move }: Forward): boolean =>
  pressed?.meaning === meaning && move !== 'more';
