/** Lists the lessons by chapter. `npm run docs` generates the list from the lesson files. */

import { useRef, type JSX } from 'react';
import type { CourseLesson } from '#protocol/course/catalog.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import catalog from '#web/features/course/page/catalog.json' with { type: 'json' };
import { Chapter } from '#web/features/course/page/Chapter.tsx';
import { nextLessonOf, savedStepOf } from '#web/features/course/page/next-lesson.ts';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { englishCourse } from '#web/i18n/en/learning/course.ts';
import { FileInput } from '#web/shared/components/FileInput.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { useAppState, useNamespace } from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import { progressToFile } from '#web/store/saved/progress-file.ts';
import '#web/features/course/page/course.css';

const COURSE: readonly CourseLesson[] = catalog.lessons;

/** Exports and imports course progress. */
function ProgressFile(): JSX.Element {
  const messages = useNamespace('course', englishCourse);
  const progress = useAppState((state) => state.course);
  const input = useRef<HTMLInputElement>(null);
  return (
    <div className="course-progress">
      <button
        type="button"
        className="button"
        onClick={() => saveFile('course.json', progressToFile(progress), 'application/json')}
      >
        {messages.saveProgress}
      </button>
      <button type="button" className="button" onClick={() => input.current?.click()}>
        {messages.loadProgress}
      </button>
      <FileInput input={input} label={messages.loadProgress} />
      <p>{messages.progress}</p>
    </div>
  );
}

export function CoursePage(): JSX.Element {
  const messages = useNamespace('course', englishCourse);
  const localize = useLocalizeLessonText();
  const progress = useAppState((state) => state.course);
  const next = nextLessonOf(COURSE, progress);
  return (
    <div className="course">
      <div className="course-heading">
        <PageHeading title={messages.title} summary={messages.about} />
        {next !== undefined && (
          <OpenLessonLink
            name={next.lesson.name}
            beat={savedStepOf(next.lesson, progress)}
            className="button button-strong course-next"
          >
            {messages[next.action](localize(next.lesson.title)[1])} <span aria-hidden>→</span>
          </OpenLessonLink>
        )}
      </div>
      <div className="course-chapters">
        {catalog.chapters.map(({ title, lessons }) => (
          <Chapter
            key={title.en}
            title={localize(title)[1]}
            lessons={COURSE.filter(({ name }) => lessons.includes(name))}
            next={next?.lesson.name}
          />
        ))}
      </div>
      <ProgressFile />
    </div>
  );
}
