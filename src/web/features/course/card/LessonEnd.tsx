import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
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
    <Stack className="lesson-end">
      {next !== undefined && (
        <p>
          {messages.upNext}{' '}
          <OpenLessonLink name={next.name}>
            <Sentence text={next.title} />
          </OpenLessonLink>
        </p>
      )}
      <Row gap={6} wrap className="lesson-buttons">
        <PageLink className={buttonClass()} to={list}>
          {list.page === 'course' ? messages.allLessons : messages.allExamples}
        </PageLink>
        <Button onClick={continueInPlayground}>{messages.continueInPlayground}</Button>
      </Row>
    </Stack>
  );
}
