/** A lesson's title and progress, with a link back to the page that lists it. */

import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useLecturePlace } from '#web/features/course/lecture/use-lecture-place.ts';
import { listRouteOf, plannerRoute } from '#web/features/course/lesson-list.ts';
import { OpenInPlayground } from '#web/features/course/OpenInPlayground.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { StepListButton } from '#web/features/course/StepListButton.tsx';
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
  const place = useLecturePlace();
  const list = place ? plannerRoute(place.lecture.id) : listRouteOf(name);
  const allName = list.page === 'course' ? messages.allLessons : messages.allExamples;
  const listName = place ? messages.sheet : allName;
  const [number, count] = place
    ? [place.sceneNumber, place.lecture.scenes.length]
    : [stepIndex + 1, stepCount];
  const { position } = place ? messages.lecture : messages;
  const percent = place ? 100 * place.progress : (100 * number) / count;
  const heading = (
    <h2>
      <Sentence text={place?.scene.title ?? title} />
    </h2>
  );
  // A lecture's progress counts scenes of several lessons.
  const hasList = !place && lesson.isSuspended !== true;
  const shortPosition = messages.shortPosition(number, count);
  const bar = (
    <span className="lesson-progress-bar" aria-hidden>
      <i style={{ width: `${percent}%` }} />
    </span>
  );
  if (isCompact)
    return (
      <header className="lesson-header-compact">
        <PageLink to={list} aria-label={listName}>
          ←
        </PageLink>
        {heading}
        {hasList ? (
          <StepListButton lesson={lesson} className="lesson-position">
            {shortPosition}
          </StepListButton>
        ) : (
          <span className="lesson-position">{shortPosition}</span>
        )}
      </header>
    );
  return (
    <div
      className="lesson-header"
      data-new-scene={place?.scene.steps[0] === stepIndex + 1 || undefined}
    >
      <PageLink to={list} title={listName}>
        <span aria-hidden>← </span>
        {place || chapter === undefined ? listName : <Sentence text={chapter} />}
      </PageLink>
      <span className="lesson-position">{position(number, count)}</span>
      {hasList ? (
        <StepListButton lesson={lesson} className="lesson-progress" label={messages.steps}>
          {bar}
        </StepListButton>
      ) : (
        <div className="lesson-progress">{bar}</div>
      )}
      {!place && <OpenInPlayground />}
      {heading}
    </div>
  );
}
