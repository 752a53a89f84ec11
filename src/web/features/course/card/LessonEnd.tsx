import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { listRouteOf } from '#web/features/course/lesson-list.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { useNextLesson } from '#web/features/course/use-lesson-summaries.ts';

/** Shows where to go after a lesson's last step. */
export function LessonEnd({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { continueInPlayground } = useActions();
  const next = useNextLesson(name, true);
  const list = listRouteOf(name);
  return (
    <div className="lesson-end">
      {next !== undefined && (
        <p>
          {messages.upNext}{' '}
          <OpenLessonLink name={next.name}>
            <Sentence text={next.title} />
          </OpenLessonLink>
        </p>
      )}
      <div className="lesson-buttons">
        <PageLink className="button" to={list}>
          {list.page === 'course' ? messages.allLessons : messages.allExamples}
        </PageLink>
        <button type="button" className="button" onClick={continueInPlayground}>
          {messages.continueInPlayground}
        </button>
      </div>
    </div>
  );
}
