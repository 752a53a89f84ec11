/** Lists all lessons by chapter, with the user's progress. */

import { useRef, type JSX } from 'react';
import { progressToFile } from '#web/store/saved/progress-file.ts';
import type { LessonSummary } from '#protocol/lesson.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { lessonNumber } from '#web/features/course/lesson-number.ts';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { useLessonSummaries } from '#web/features/course/use-lesson-summaries.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { FileInput } from '#web/shared/components/FileInput.tsx';
import { saveFile } from '#web/shared/save-file.ts';
import '#web/shared/styles/prompt-panel.css';
import '#web/features/course/lesson.css';

function Lesson({ head }: { readonly head: LessonSummary }): JSX.Element {
  const messages = useMessages().lesson;
  const progress = useAppState((state) => state.course.lessons[head.name]);
  const opening = useAppState((state) => state.lessonOpening);
  const { openLesson } = useActions();
  const isBegun = progress !== undefined && progress.beat > 0;
  return (
    <li>
      <span className="lesson-number">{head.isQuiz ? '?' : lessonNumber(head.name)}</span>
      <span>
        <Sentence text={head.title} />
      </span>
      <span className="quiet">
        {progress?.done === true
          ? messages.done
          : isBegun
            ? messages.place(progress.beat + 1, head.beats)
            : ''}
      </span>
      <button
        type="button"
        className="button"
        disabled={opening !== undefined}
        onClick={() => openLesson(head.name)}
      >
        {isBegun ? messages.resume : messages.open}
      </button>
    </li>
  );
}

/** Exports and imports course progress. */
function Progress(): JSX.Element {
  const messages = useMessages();
  const course = useAppState((state) => state.course);
  const unopened = useAppState((state) => state.unopened);
  const input = useRef<HTMLInputElement>(null);
  return (
    <section className="course-progress">
      <p className="quiet">{messages.lesson.progress}</p>
      <button
        type="button"
        className="button"
        onClick={() => saveFile('course.json', progressToFile(course), 'application/json')}
      >
        {messages.lesson.saveProgress}
      </button>
      <button type="button" className="button" onClick={() => input.current?.click()}>
        {messages.lesson.readProgress}
      </button>
      <FileInput input={input} label={messages.lesson.readProgress} />
      {unopened !== undefined && (
        <p role="alert">{messages.files.notOpened(unopened.name, unopened.reason)}</p>
      )}
    </section>
  );
}

export function CourseDialog(): JSX.Element {
  const messages = useMessages().lesson;
  const localize = useLocalizeLessonText();
  const { showSheets } = useActions();
  const heads = useLessonSummaries();
  const loadFailed = useAppState((state) => state.loadFailed);
  const chapterOf = ({ chapter }: LessonSummary): string =>
    chapter === undefined ? '' : localize(chapter)[1];
  const chapters = [...new Set(heads?.map(chapterOf))];
  return (
    <Dialog title={messages.course} isTall>
      <p>{messages.about}</p>
      {heads === undefined && !loadFailed && <p className="quiet">{messages.listing}</p>}
      <Progress />
      {chapters.map((chapter) => (
        <section key={chapter} className="course-chapter">
          <header>
            <h3>{chapter}</h3>
            <button
              type="button"
              className="text-button"
              onClick={() =>
                showSheets(
                  (heads ?? [])
                    .filter((head) => chapterOf(head) === chapter)
                    .map(({ name }) => name),
                )
              }
            >
              {messages.paper}
            </button>
          </header>
          <ol>
            {heads
              ?.filter((head) => chapterOf(head) === chapter)
              .map((head) => (
                <Lesson key={head.name} head={head} />
              ))}
          </ol>
        </section>
      ))}
    </Dialog>
  );
}
