/** The course's paths and chapters, and a button that continues the chosen path. */

import { useState, useId, type JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { COURSE_LESSONS } from '#protocol/course/outline.ts';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { Activities } from '#web/features/course/page/Activities.tsx';
import { Chapter } from '#web/features/course/page/Chapter.tsx';
import {
  CHAPTERS,
  lessonsNamed,
  pathOf,
  minutesOf,
  PATHS,
} from '#web/shared/course/course-catalog.ts';
import { nextLessonOf, savedStepOf } from '#web/features/course/page/next-lesson.ts';
import { PathEnd } from '#web/features/course/page/PathEnd.tsx';
import { ProgressFile } from '#web/features/course/page/ProgressFile.tsx';
import { UnsavedProgress } from '#web/features/course/page/SaveProgress.tsx';
import { useLocalizeLessonText, Sentence } from '#web/features/course/Sentence.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useAppState, useMessages, useActions } from '#web/shared/hooks/playground-context.ts';

function MoreLinks(): JSX.Element {
  const messages = useMessages(englishCourse);
  const progress = useAppState((state) => state.course);
  const lessonLink = (name: string, text: string): readonly JSX.Element[] =>
    lessonsNamed([name]).map((lesson) => (
      <OpenLessonLink key={name} name={name} stepIndex={savedStepOf(lesson, progress)}>
        {text}
      </OpenLessonLink>
    ));
  return (
    <Row
      as="nav"
      gap={24}
      lineGap={0}
      align="stretch"
      wrap
      className="course-links"
      aria-label={messages.more}
    >
      {lessonLink('be-a-member', messages.practice)}
      {lessonLink('final-quiz', messages.finalQuiz)}
      <PageLink to={{ page: 'build-raft' }}>{messages.buildRaft}</PageLink>
      <PageLink to={{ page: 'course', path: 'glossary' }}>{messages.glossary.title}</PageLink>
      <PageLink to={{ page: 'course', path: 'teachers' }}>{messages.teachers.title}</PageLink>
    </Row>
  );
}

/** Lets the user choose the path that Continue and Next follow. */
function PathPicker(): JSX.Element {
  const messages = useMessages(englishCourse);
  const { choosePath } = useActions();
  const chosen = useAppState(({ course }) => course.path);
  const group = useId();
  return (
    <div className="course-paths" role="radiogroup" aria-label={messages.paths}>
      {PATHS.map(({ id, title, summary, lessons }) => (
        <Card key={id} as="label" className="course-path">
          <input
            type="radio"
            name={group}
            checked={id === chosen}
            onChange={() => choosePath(id)}
          />
          <strong>
            <Sentence text={title} />
          </strong>{' '}
          <small>
            {messages.lessons(lessons.length)} · {messages.duration(minutesOf(lessons))}
          </small>{' '}
          <span className="course-path-summary">
            <Sentence text={summary} />
          </span>
        </Card>
      ))}
    </div>
  );
}

export function CourseOverview(): JSX.Element {
  const messages = useMessages(englishCourse);
  const localize = useLocalizeLessonText();
  const progress = useAppState((state) => state.course);
  const [showsAll, setShowsAll] = useState(false);
  const { lessons } = pathOf(progress.path);
  const next = nextLessonOf(lessonsNamed(lessons), progress);
  const lastOnPath = lessons.at(-1);
  return (
    <>
      <div className="course-heading">
        <PageHeading title={messages.title} summary={messages.about} />
        {next !== undefined && (
          <OpenLessonLink
            name={next.lesson.name}
            stepIndex={savedStepOf(next.lesson, progress)}
            className={`${buttonClass('primary', 'large')} course-next`}
          >
            {messages[next.action](localize(next.lesson.title)[1])} <span aria-hidden>→</span>
          </OpenLessonLink>
        )}
      </div>
      <UnsavedProgress />
      <PathPicker />
      {next?.action === 'review' && lastOnPath !== undefined && <PathEnd name={lastOnPath} />}
      <div className="course-chapters" data-shows-all={showsAll}>
        {CHAPTERS.map((chapter, at) => (
          <Chapter
            key={at}
            chapter={chapter}
            path={lessons}
            showsAll={showsAll}
            next={next?.lesson.name}
          />
        ))}
      </div>
      {lessons.length < COURSE_LESSONS.length && (
        <Button className="course-show-all" onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? messages.showPath : messages.showAll(COURSE_LESSONS.length)}
        </Button>
      )}
      <Activities />
      <MoreLinks />
      <ProgressFile />
    </>
  );
}
