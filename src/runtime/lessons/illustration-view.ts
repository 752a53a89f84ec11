/** Builds the parts that a header's `picture:` adds to the playground's own views. */

import type { IllustrationView } from '#protocol/example-labels.ts';
import type { LessonPicture } from '#protocol/lesson-picture.ts';
import type { PlayedStep } from '#runtime/lessons/played-lesson.ts';

/**
 * The transcript and labels are simulated in advance, so they are only true until the learner acts.
 * @param departedAt the time of the learner's first command, in virtual µs
 */
export function illustrationOf(
  picture: LessonPicture,
  { transcript = [], labels, to }: PlayedStep,
  departedAt?: number,
): IllustrationView {
  const view = { picture, highlights: [], transcript, labels, checkedUntil: to, readingMicros: 0 };
  if (departedAt === undefined) return view;
  return {
    ...view,
    transcript: transcript.filter(({ output }) => (output.at(-1)?.at ?? Infinity) <= departedAt),
    labels: labels.filter(({ at }) => at < departedAt),
    checkedUntil: Math.min(to, departedAt - 1),
  };
}
