/** Distinguishes a run that is moving from one that waits while an example's caption is read. */

import type { PlaygroundState } from '#web/store/state.ts';

/** Returns the wall µs for which the opening frame is held, or 0 if it is not. */
export const readingTimeOf = ({ frame, lesson }: PlaygroundState): number =>
  frame?.playing === true ? (lesson?.illustration?.readingMicros ?? 0) : 0;

export const isMoving = (state: PlaygroundState): boolean =>
  state.frame?.playing === true && readingTimeOf(state) === 0;
