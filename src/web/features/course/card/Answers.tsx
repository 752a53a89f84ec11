/** A question's answers, chosen by click or number key, and then marked according to the run. */

import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';

export function Answers({ lesson }: { readonly lesson: LessonView }): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { answerLesson } = useActions();
  const { answers, chosen, phase } = lesson;
  if (answers.length === 0) return undefined;
  const isAsking = phase === 'asking';
  return (
    <ol className="lesson-answers" aria-label={messages.answers}>
      {answers.map(({ text, isTrue }, i) => {
        const isChosen = chosen === `${i + 1}`;
        // Wrong answers that were not chosen get no mark.
        const state = isTrue === true ? 'true' : isTrue === false && isChosen ? 'false' : 'open';
        return (
          <li key={i} data-ruled-out={isTrue === false && !isChosen}>
            {/* A button with the `disabled` attribute would lose the focus. */}
            <Button
              variant="plain"
              data-state={state}
              aria-pressed={isChosen}
              aria-disabled={!isAsking}
              onClick={() => isAsking && answerLesson(`${i + 1}`)}
            >
              {state !== 'open' && (
                <span
                  className="lesson-mark"
                  role="img"
                  aria-label={isTrue === true ? messages.correctAnswer : messages.wrongAnswer}
                >
                  {isTrue === true ? '✓' : '✕'}
                </span>
              )}
              <span>
                <Sentence text={text} />{' '}
                {isChosen && <small className="lesson-yours">· {messages.yourAnswer}</small>}
              </span>
              {isAsking && <kbd aria-hidden>{i + 1}</kbd>}
            </Button>
          </li>
        );
      })}
    </ol>
  );
}
