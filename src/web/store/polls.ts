/** The shows of hands in presentation mode, which last until the lesson or lecture ends. */

import type { LessonPosition } from '#protocol/course/lecture.ts';
import type { LessonView } from '#protocol/lesson.ts';

interface Poll {
  /** The count for each choice. */
  readonly hands: readonly number[];
  /** The submitted choice, or empty if there was none. Undefined while the question is open. */
  readonly revealed?: string | undefined;
}

export type Polls = Readonly<Record<string, Poll>>;

const NEW_POLL: Poll = { hands: [] };

const keyOf = ({ name, stepIndex }: LessonPosition): string => `${name} ${stepIndex}`;

export const pollAt = (polls: Polls, step: LessonPosition | undefined): Poll =>
  (step && polls[keyOf(step)]) ?? NEW_POLL;

export const withPoll = (polls: Polls, step: LessonPosition, change: Partial<Poll>): Polls => ({
  ...polls,
  [keyOf(step)]: { ...pollAt(polls, step), ...change },
});

/** Removes the polls of one lesson. */
export const withoutPolls = (polls: Polls, name: string): Polls =>
  Object.fromEntries(Object.entries(polls).filter(([key]) => !key.startsWith(`${name} `)));

/** Returns whether a question's result is shown. A bookmark's question has no right choice. */
export const isRevealed = ({ right, run, type, phase }: LessonView): boolean =>
  right !== undefined || (run !== undefined && type === 'predict' && phase === 'standing');
