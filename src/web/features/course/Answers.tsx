/** A question's answers, chosen by click or number key, and then marked according to the run. */

import type { JSX } from 'react';
import type { LessonView } from '#protocol/lesson.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Shows what the user clicked and the correct answer. */
function Clicked({ lesson }: { readonly lesson: LessonView }): JSX.Element | undefined {
  const messages = useMessages().lesson;
  const { chosen, right, click } = lesson;
  if (chosen === undefined || click === undefined) return undefined;
  const name = (what: string): string => (click === 'entry' ? messages.entry(what) : what);
  const state = right === undefined ? 'open' : right === chosen ? 'true' : 'false';
  return (
    <p className="lesson-clicked" data-state={state}>
      {messages.chosen(name(chosen))}{' '}
      {right !== undefined && (right === chosen ? messages.right : messages.was(name(right)))}
    </p>
  );
}

export function Answers({ lesson }: { readonly lesson: LessonView }): JSX.Element | undefined {
  const messages = useMessages().lesson;
  const { answerLesson } = useActions();
  const { answers, chosen, phase } = lesson;
  if (answers.length === 0) return <Clicked lesson={lesson} />;
  return (
    <ol className="lesson-answers" aria-label={messages.answers}>
      {answers.map(({ text, isTrue }, i) => {
        const isChosen = chosen === `${i + 1}`;
        // Wrong answers that were not chosen get no mark.
        const state = isTrue === true ? 'true' : isTrue === false && isChosen ? 'false' : 'open';
        return (
          <li key={i}>
            <button
              type="button"
              data-state={state}
              aria-pressed={isChosen}
              disabled={phase !== 'asking'}
              onClick={() => answerLesson(`${i + 1}`)}
            >
              <kbd aria-hidden>{i + 1}</kbd>
              <span>
                <Sentence text={text} />
                {state !== 'open' && (
                  <span className="lesson-verdict">
                    {state === 'true' ? messages.right : messages.wrong}
                  </span>
                )}
              </span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
