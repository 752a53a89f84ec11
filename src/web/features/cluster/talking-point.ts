/** The slide on the projector in Present mode. */

import { relationTo } from '#protocol/bookmark.ts';
import type { PlaygroundState } from '#web/store/state.ts';

type Shown = Pick<PlaygroundState, 'frame' | 'bookmarks' | 'branches' | 'clicker'>;

const relationOf = ({ frame, branches, clicker }: Shown) =>
  frame && relationTo(clicker, branches.find(({ current }) => current)?.id, Math.floor(frame.now));

/** Returns the question of the bookmark that the clicker is heading for, if it has one. */
export const openQuestionOf = (state: Shown): string | undefined =>
  relationOf(state) === 'before'
    ? state.bookmarks.find(({ id }) => id === state.clicker?.bookmark)?.question
    : undefined;

export const isDemoOver = (state: Shown): boolean =>
  state.clicker?.isLast === true && state.frame?.playing === false && relationOf(state) === 'at';

/** Returns the open question, or else the captions at the paused moment, or else ''. */
export function talkingPointOf(state: Shown): string {
  const { frame, bookmarks } = state;
  const question = openQuestionOf(state);
  if (question !== undefined || frame === undefined || frame.playing) return question ?? '';
  const names = bookmarks
    .filter(({ here, at, name }) => here && at === Math.floor(frame.now) && name !== '')
    .map(({ name }) => name);
  return [...new Set(names)].join(' · ');
}

/**
 * Returns whether the rest of the run may answer a question: one that is open or still to come, or
 * one that the teacher asks at a bookmark in the middle of the demo.
 */
export function hasAnswerAhead(state: Shown): boolean {
  const now = Math.floor(state.frame?.now ?? 0);
  const ahead = state.bookmarks.filter(({ here, at }) => here && at > now);
  return (
    openQuestionOf(state) !== undefined ||
    ahead.some(({ question }) => question !== undefined) ||
    (ahead.length > 0 && talkingPointOf(state) !== '')
  );
}
