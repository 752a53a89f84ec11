/** Decides when a notice stops being true although the run and the branch stay the same. */

import type { Notice, Update } from '#protocol/controller.ts';
import type { Frame } from '#protocol/frame.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Returns the ID of the stored run that a notice offers to switch to. */
export const offeredStoredRun = (notice: Notice): string | undefined =>
  notice.type === 'experiment-kept' || (notice.type === 'replaced' && notice.isStored)
    ? notice.left
    : undefined;

const isLive = (frame: Frame | undefined): boolean => frame?.playing === true && !frame.isRewound;

/** Returns whether an update ends the situation that a notice describes. */
export function isOvertaken(notice: Notice, state: PlaygroundState, update: Update): boolean {
  const resumes = update.frame.playing && state.frame?.playing === false;
  switch (notice.type) {
    case 'replaced':
      // For a run that is not stored, the notice is the way back.
      return resumes && notice.back && notice.isStored;
    case 'run-too-large':
    case 'replay-too-large':
      return resumes;
    case 'clients-wait':
      return isLive(update.frame) && !isLive(state.frame);
    case 'bookmarks-full':
      return (update.bookmarks ?? state.bookmarks).length < state.bookmarks.length;
    default:
      return false;
  }
}
