/** The course's paths and chapters, and a button that continues the chosen path. */

import { useState, type JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { COURSE_LESSONS } from '#protocol/course/outline.ts';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { Chapter } from '#web/features/course/page/Chapter.tsx';
import { CHAPTERS, lessonsNamed, pathOf } from '#web/shared/course/course-catalog.ts';
import { nextLessonOf, savedStepOf } from '#web/features/course/page/next-lesson.ts';
import { PathEnd } from '#web/features/course/page/PathEnd.tsx';
import { PathPicker } from '#web/features/course/page/PathPicker.tsx';
import { ProgressFile } from '#web/features/course/page/ProgressFile.tsx';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

function MoreLinks(): JSX.Element {
  const messages = useMessages(englishCourse);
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
      <OpenLessonLink name="be-a-member">{messages.practice}</OpenLessonLink>
      <OpenLessonLink name="final-quiz">{messages.finalQuiz}</OpenLessonLink>
      <PageLink to={{ page: 'build-raft' }}>{messages.buildRaft}</PageLink>
      <PageLink to={{ page: 'course', path: 'glossary' }}>{messages.glossary.title}</PageLink>
      <PageLink to={{ page: 'course', path: 'teachers' }}>{messages.teachers.title}</PageLink>
    </Row>
  );
}

export function CourseOverview(): JSX.Element {
  const messages = useMessages(englishCourse);
  const localize = useLocalizeLessonText();
  const progress = useAppState((state) => state.course);
  // A phone lists only the chosen path's lessons at first.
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
      <PathPicker />
      {next?.action === 'review' && lastOnPath !== undefined && <PathEnd name={lastOnPath} />}
      <div className="course-chapters" data-shows-all={showsAll}>
        {CHAPTERS.map((chapter, at) => (
          <Chapter key={at} chapter={chapter} path={lessons} next={next?.lesson.name} />
        ))}
      </div>
      {lessons.length < COURSE_LESSONS.length && (
        <Button className="course-show-all" onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? messages.showPath : messages.showAll(COURSE_LESSONS.length)}
        </Button>
      )}
      <MoreLinks />
      <ProgressFile />
    </>
  );
}
