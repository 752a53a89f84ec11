/** The bookmarks at which a presenter has stopped. */

import type { PlaygroundState } from '#web/store/state.ts';

/** Returns the names of the branch's bookmarks at the paused moment, or '' if none has a name. */
export function talkingPointOf({
  frame,
  bookmarks,
}: Pick<PlaygroundState, 'frame' | 'bookmarks'>): string {
  if (frame === undefined || frame.playing) return '';
  const names = bookmarks
    .filter(({ here, at, name }) => here && at === Math.floor(frame.now) && name !== '')
    .map(({ name }) => name);
  return [...new Set(names)].join(' · ');
}
