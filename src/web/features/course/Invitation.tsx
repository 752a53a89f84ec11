/** The course invitation on a first visit, and the button to resume a lesson later. */

import type { JSX } from 'react';
import type { PlaygroundState } from '#web/store/state.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/**
 * Returns whether to show the invitation: the user has not yet done anything or started a lesson.
 */
export const isInvited = ({ course, lesson, mode, preferences }: PlaygroundState): boolean =>
  mode === 'page' &&
  lesson === undefined &&
  !course.declined &&
  Object.keys(course.lessons).length === 0 &&
  preferences.seen.length === 0;

export function Invitation(): JSX.Element {
  const messages = useMessages().lesson;
  const { declineCourse, openLesson } = useActions();
  const opening = useAppState((state) => state.lessonOpening !== undefined);
  return (
    <p className="told hint">
      <span>{opening ? messages.opening : messages.invitation}</span>
      <button
        type="button"
        className="button button-strong"
        disabled={opening}
        onClick={() => openLesson()}
      >
        {messages.begin}
      </button>
      <button type="button" className="text-button" disabled={opening} onClick={declineCourse}>
        {messages.decline}
      </button>
    </p>
  );
}

/** Resumes the last lesson. */
export function LessonButton(): JSX.Element | undefined {
  const messages = useMessages().lesson;
  const { openLesson } = useActions();
  const last = useAppState((state) => (state.lesson === undefined ? state.course.last : undefined));
  const opening = useAppState((state) => state.lessonOpening !== undefined);
  if (last === undefined) return undefined;
  return (
    <button type="button" className="button" disabled={opening} onClick={() => openLesson(last)}>
      {messages.goOn(lessonNumber(last))}
    </button>
  );
}

/** Returns a lesson's number in the course, or its name if it has none. */
export const lessonNumber = (name: string): string => `${Number.parseInt(name, 10) || name}`;
