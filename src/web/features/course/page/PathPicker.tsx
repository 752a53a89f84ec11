import { useId, type JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { minutesOf, PATHS } from '#web/shared/course/course-catalog.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Lets the user choose the path that Continue and Next follow. */
export function PathPicker(): JSX.Element {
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
