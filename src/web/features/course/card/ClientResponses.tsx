import type { JSX } from 'react';
import type { LessonView } from '#protocol/lesson.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { usePlayerMessages } from '#web/features/course/player-messages.ts';

/** Shows the responses that clients received in this lesson step. */
export function ClientResponses({ heard }: Pick<LessonView, 'heard'>): JSX.Element | undefined {
  const messages = usePlayerMessages();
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
