/**
 * A classroom poll, showing the hand count for each answer and then the correct one. The teacher
 * decides when to reveal it.
 */

import type { CSSProperties, JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { HandCount } from '#web/features/course/card/HandCount.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { pollAt } from '#web/store/polls.ts';

export function Poll({ lesson }: { readonly lesson: LessonView }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const hands = useAppState((state) => pollAt(state.polls, lesson).hands);
  const { memberChoices, right } = lesson;
  const answers =
    memberChoices?.map((name) => ({ text: { en: name }, isTrue: name === right })) ??
    lesson.answers;
  const all = hands.reduce((sum, count) => sum + count, 0);
  return (
    <ol className="lesson-answers lesson-poll" aria-label={messages.answers}>
      {answers.map(({ text, isTrue }, i) => {
        const count = hands[i] ?? 0;
        // CSSProperties lacks custom properties.
        const style = { '--share': all === 0 ? 0 : count / all } as CSSProperties;
        return (
          <li key={i} data-state={isTrue === true ? 'true' : 'open'} style={style}>
            <kbd aria-hidden>{i + 1}</kbd>
            <span>
              <Sentence text={text} />
              {isTrue === true && <span className="lesson-verdict">✓ {messages.right}</span>}
            </span>
            <HandCount lesson={lesson} answer={i} />
          </li>
        );
      })}
    </ol>
  );
}
