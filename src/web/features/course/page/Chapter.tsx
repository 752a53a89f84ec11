/** A chapter's lessons, with the user's progress. */

import { useId, type JSX } from 'react';
import type { CourseLesson } from '#protocol/course/catalog.ts';
import { lessonNumber } from '#web/features/course/lesson-number.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { savedStepOf } from '#web/features/course/page/next-lesson.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { englishCourse } from '#web/i18n/en/learning/course.ts';
import {
  useActions,
  useAppState,
  useMessages,
  useNamespace,
} from '#web/shared/hooks/playground-context.ts';

interface LessonRowProps {
  readonly lesson: CourseLesson;
  readonly isNext: boolean;
}

function LessonRow({ lesson, isNext }: LessonRowProps): JSX.Element {
  const messages = useNamespace('course', englishCourse);
  const { opening } = useMessages().lesson;
  const { name, title, beats } = lesson;
  const beat = useAppState(({ course }) => savedStepOf(lesson, course));
  const isDone = useAppState(({ course }) => course.lessons[name]?.done === true);
  const isOpening = useAppState((state) => state.lessonOpening === name);
  // Quizzes and exercises between two lessons, such as `07q-one-leader`, have no number.
  const number = /^\d+-/.test(name) ? lessonNumber(name) : '';
  const length = isDone ? messages.done : messages.steps(beats);
  const progress = beat > 0 ? messages.atStep(beat + 1, beats) : length;
  return (
    <li>
      <OpenLessonLink
        name={name}
        beat={beat}
        className="course-lesson"
        aria-current={isNext && 'step'}
      >
        <span className="course-mark" data-done={isDone} aria-hidden>
          {isDone ? '✓' : number}
        </span>
        <Sentence text={title} /> <small>{isOpening ? opening : progress}</small>
      </OpenLessonLink>
    </li>
  );
}

interface ChapterProps {
  readonly title: string;
  readonly lessons: readonly CourseLesson[];
  /** The name of the suggested lesson. */
  readonly next: string | undefined;
}

export function Chapter({ title, lessons, next }: ChapterProps): JSX.Element {
  const messages = useNamespace('course', englishCourse);
  const { paper } = useMessages().lesson;
  const { showSheets } = useActions();
  const heading = useId();
  const names = lessons.map(({ name }) => name);
  const done = useAppState(
    ({ course }) => names.filter((name) => course.lessons[name]?.done === true).length,
  );
  return (
    <section className="card course-chapter" aria-labelledby={heading}>
      <header>
        <h2 id={heading}>{title.replace(/^(\d+) /, '$1 · ')}</h2>
        <small>{messages.finished(done, names.length)}</small>
      </header>
      <div className="course-bar" aria-hidden>
        <i style={{ width: `${(100 * done) / names.length}%` }} />
      </div>
      <ol>
        {lessons.map((lesson) => (
          <LessonRow key={lesson.name} lesson={lesson} isNext={lesson.name === next} />
        ))}
      </ol>
      <button
        type="button"
        className="text-button"
        aria-describedby={heading}
        onClick={() => showSheets(names)}
      >
        {paper}
      </button>
    </section>
  );
}
