/** A lesson's title and progress, with a link back to the page that lists it. */

import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { listRouteOf } from '#web/features/course/lesson-list.ts';
import { OpenInPlayground } from '#web/features/course/OpenInPlayground.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import '#web/features/course/lesson-header.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface LessonHeaderProps {
  readonly lesson: LessonView;
  /** Fits the header on one line, for the top of a phone's screen. */
  readonly isCompact?: boolean;
}

export function LessonHeader({ lesson, isCompact = false }: LessonHeaderProps): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { name, title, chapter, stepIndex, stepCount } = lesson;
  const list = listRouteOf(name);
  const listName = list.page === 'course' ? messages.allLessons : messages.allExamples;
  const heading = (
    <h2>
      <Sentence text={title} />
    </h2>
  );
  if (isCompact)
    return (
      <header className="lesson-header-compact">
        <PageLink to={list} aria-label={listName}>
          ←
        </PageLink>
        {heading}
        <span className="lesson-position">{messages.shortPosition(stepIndex + 1, stepCount)}</span>
      </header>
    );
  return (
    <div className="lesson-header">
      <PageLink to={list} title={listName}>
        <span aria-hidden>← </span>
        {chapter === undefined ? listName : <Sentence text={chapter} />}
      </PageLink>
      <span className="lesson-position">{messages.position(stepIndex + 1, stepCount)}</span>
      <div className="lesson-progress" aria-hidden>
        <i style={{ width: `${(100 * (stepIndex + 1)) / stepCount}%` }} />
      </div>
      <OpenInPlayground />
      {heading}
    </div>
  );
}
