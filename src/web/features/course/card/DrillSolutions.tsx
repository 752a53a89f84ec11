/**
 * Drill feedback: any data that was lost, or the user's commands next to the shortest known
 * solution.
 */

import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';

export function DrillLoss({ lesson }: { readonly lesson: LessonView }): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { names } = useMessages();
  const { goToStep } = useActions();
  const { lost, stepIndex, phase } = lesson;
  if (lost.length === 0 || phase === 'standing') return undefined;
  return (
    <Card padding="compact" tone="danger" gap={8} className="lesson-loss" role="alert">
      <p>{messages.lost(names(lost))}</p>
      <Button onClick={() => goToStep(stepIndex)}>{messages.tryAgain}</Button>
    </Card>
  );
}

function Solution({
  title,
  lines,
}: {
  readonly title: string;
  readonly lines: readonly string[];
}): JSX.Element {
  return (
    <section>
      <h3>{title}</h3>
      <ol>
        {lines.map((line, i) => (
          <li key={i}>
            <code>
              <CommandLine line={line} />
            </code>
          </li>
        ))}
      </ol>
    </section>
  );
}

export function DrillSolutions({ ways }: Pick<LessonView, 'ways'>): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  if (ways === undefined) return undefined;
  const { own, known } = ways;
  return (
    <Stack className="lesson-ways">
      <Solution title={messages.ownWay(own.length)} lines={own} />
      <Solution
        title={messages.knownWay(Math.min(own.length, known.length))}
        lines={own.length < known.length ? own : known}
      />
    </Stack>
  );
}
