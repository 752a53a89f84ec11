/** Decides whether the cluster view is illustrated, and with which picture. */

import type { PictureView, RunIllustration } from '#protocol/lesson-picture.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Returns the picture of a run that is presented or has its own, unless a lesson is in control. */
export function runIllustrationOf(state: PlaygroundState): RunIllustration | undefined {
  const { lesson, detour, takeover, mode, stored, hasSquares } = state;
  const view = stored.illustration;
  if (lesson !== undefined) return lesson.run === undefined ? undefined : view;
  if (takeover !== undefined) return undefined;
  if (view?.isAlwaysShown === true) return view;
  if (detour !== undefined) {
    const { run, illustration } = detour.lesson;
    return (run ?? illustration) === undefined ? undefined : view;
  }
  // A position is about its logs.
  return mode === 'room' && !hasSquares ? view : undefined;
}

export const illustrationOf = (state: PlaygroundState): PictureView | undefined =>
  state.lesson?.illustration ?? runIllustrationOf(state);
