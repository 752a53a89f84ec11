import type { JSX } from 'react';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { highlightProps } from '#web/features/course/highlight.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface ColumnMarksProps {
  readonly index: number;
  /** The grid line at which the column starts. */
  readonly line: number;
  readonly highlights: readonly LessonHighlight[];
}

/** The parts that cover a whole column of the log: its outline, answer button and verdict. */
export function ColumnMarks({ index, line, highlights }: ColumnMarksProps): JSX.Element {
  const messages = useMessages(englishLessonPanels).log;
  const { answerLesson } = useActions();
  const question = useAppState(({ lesson }) => (lesson?.click === 'entry' ? lesson : undefined));
  const isCorrect = question?.right === `${index}`;
  const isWrong = !isCorrect && question?.right !== undefined;
  return (
    <div
      className="panel-column"
      style={{ gridColumn: `${line} / span 1` }}
      {...highlightProps(
        highlights,
        (each) => each.kind === 'entry' && each.index === index && each.name === undefined,
      )}
    >
      {question?.phase === 'asking' && (
        <Button
          variant="plain"
          aria-label={messages.choose(index)}
          onClick={() => answerLesson(`${index}`)}
        />
      )}
      {(isCorrect || question?.chosen === `${index}`) && (
        <p data-verdict={isCorrect ? 'correct' : isWrong ? 'wrong' : 'open'}>
          <span aria-hidden>{isCorrect ? '✓' : isWrong ? '✕' : '?'}</span>
          <span className="visually-hidden">
            {index}: {isCorrect ? messages.correct : messages.chosen}
          </span>
        </p>
      )}
    </div>
  );
}
