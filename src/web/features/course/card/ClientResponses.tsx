import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Shows the responses that clients received in this lesson step. */
export function ClientResponses({ heard }: Pick<LessonView, 'heard'>): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  if (heard.length === 0) return undefined;
  return (
    <dl className="lesson-heard" aria-label={messages.heard}>
      {heard.map(({ client, line, answer, isError }, i) => (
        <div key={i}>
          <dt>
            {client}{' '}
            <code>
              <CommandLine line={line} />
            </code>
          </dt>
          <dd data-error={isError}>{answer.trim()}</dd>
        </div>
      ))}
    </dl>
  );
}
