import type { JSX } from 'react';
import { SHORT_PATH_LESSONS } from '#protocol/course/outline.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';

/** One line that says what this site is, until the user dismisses it. */
export function Introduction(): JSX.Element | undefined {
  const messages = useMessages().navigation;
  const { declineCourse } = useActions();
  const isUnwanted = useAppState(
    ({ course }) =>
      course.declined || SHORT_PATH_LESSONS.every((name) => course.lessons[name]?.done === true),
  );
  if (isUnwanted) return undefined;
  return (
    <div className="introduction">
      <p>
        <span>
          <RichTextView spans={messages.introduction} />
        </span>{' '}
        <OpenLessonLink name="what-is-etcd" path="short">
          {messages.startCourse}
        </OpenLessonLink>
      </p>
      <Button variant="icon" aria-label={messages.dismissIntroduction} onClick={declineCourse}>
        ×
      </Button>
    </div>
  );
}
