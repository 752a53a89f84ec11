/** A chapter's lessons, with the user's progress. Those on the chosen path are numbered. */

import { useId, type JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import type { CourseLesson, LessonGroup } from '#protocol/course/catalog.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import { savedStepOf } from '#web/features/course/page/next-lesson.ts';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface LessonRowProps {
  readonly lesson: CourseLesson;
  /** Its position on the chosen path, counting from 1, or 0 if it is not on the path. */
  readonly number: number;
  readonly isNext: boolean;
}

function LessonRow({ lesson, number, isNext }: LessonRowProps): JSX.Element {
  const messages = useMessages(englishCourse);
  const { opening } = useMessages().lesson;
  const { name, title, stepCount, minutes } = lesson;
  const stepIndex = useAppState(({ course }) => savedStepOf(lesson, course));
  const saved = useAppState(({ course }) => course.lessons[name]);
  const isOpening = useAppState((state) => state.lessonOpening === name);
  const isDone = saved?.done === true;
  const status = (): string => {
    if (isOpening) return opening;
    if (stepIndex > 0) return messages.atStep(stepIndex + 1, stepCount);
    if (saved === undefined) return messages.duration(minutes);
    return isDone ? messages.done : messages.started;
  };
  return (
    <li data-on-path={number > 0}>
      <OpenLessonLink
        name={name}
        stepIndex={stepIndex}
        className="course-lesson"
        aria-current={isNext && 'step'}
      >
        <span className="course-mark" data-done={isDone} aria-hidden>
          {isDone ? '✓' : number > 0 && number}
        </span>
        <Sentence text={title} /> <small>{status()}</small>
        {number > 0 && <span className="visually-hidden">{messages.onPath(number)}</span>}
      </OpenLessonLink>
    </li>
  );
}

interface ChapterProps {
  readonly chapter: LessonGroup;
  /** The lessons of the chosen path. */
  readonly path: readonly string[];
  /** Whether to list the lessons that are not on the path too. */
  readonly showsAll: boolean;
  /** The name of the suggested lesson. */
  readonly next: string | undefined;
}

export function Chapter({ chapter, path, showsAll, next }: ChapterProps): JSX.Element | undefined {
  const messages = useMessages(englishCourse);
  const [tag, title] = useLocalizeLessonText()(chapter.title);
  const heading = useId();
  const lessons = chapter.lessons.filter((name) => showsAll || path.includes(name));
  const saved = useAppState(({ course }) => course.lessons);
  if (lessons.length === 0) return undefined;
  const done = lessons.filter((name) => saved[name]?.done === true).length;
  const isSingle = chapter.lessons.length === 1;
  return (
    <Card as="section" className="course-chapter" aria-labelledby={heading} data-single={isSingle}>
      <header>
        <h2 id={heading} lang={tag}>
          {title.replace(/^(\d+) /, '$1 · ')}
        </h2>
        {!isSingle && <small>{messages.finished(done, lessons.length)}</small>}
      </header>
      <p>
        <Sentence text={chapter.summary} />
      </p>
      {!isSingle && (
        <div className="course-bar" aria-hidden>
          <i style={{ width: `${(100 * done) / lessons.length}%` }} />
        </div>
      )}
      <ol>
        {lessonsNamed(lessons).map((lesson) => (
          <LessonRow
            key={lesson.name}
            lesson={lesson}
            number={path.indexOf(lesson.name) + 1}
            isNext={lesson.name === next}
          />
        ))}
      </ol>
    </Card>
  );
}
