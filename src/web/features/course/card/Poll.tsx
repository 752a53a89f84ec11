/**
 * A classroom poll, showing the hand count for each answer and then the correct one. The teacher
 * decides when to reveal it.
 */

import type { CSSProperties, JSX, KeyboardEvent } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { pollAt } from '#web/store/polls.ts';

const HANDS_MAX = 999;

/** Moves focus to the next answer on Enter, and from the last one to the reveal button. */
function focusNextOnEnter(event: KeyboardEvent<HTMLInputElement>): void {
  if (event.key !== 'Enter') return;
  const panel = event.currentTarget.closest('.lesson');
  const fields = [
    ...(panel?.querySelectorAll<HTMLElement>('.lesson-hands input, .lesson-next') ?? []),
  ];
  fields[fields.indexOf(event.currentTarget) + 1]?.focus();
  event.preventDefault();
}

export function Poll({ lesson }: { readonly lesson: LessonView }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { countHands } = useActions();
  const hands = useAppState((state) => pollAt(state.polls, lesson).hands);
  const { memberChoices, right, phase } = lesson;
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
            <label className="lesson-hands">
              <span className="visually-hidden">{messages.hands(i + 1)}</span>
              <input
                type="number"
                min={0}
                max={HANDS_MAX}
                value={count === 0 ? '' : count}
                placeholder="0"
                title={messages.handsHint}
                readOnly={phase !== 'asking'}
                onChange={(event) =>
                  countHands(
                    i,
                    Math.min(HANDS_MAX, Math.max(0, Math.round(Number(event.target.value)) || 0)),
                  )
                }
                onKeyDown={focusNextOnEnter}
              />
            </label>
          </li>
        );
      })}
    </ol>
  );
}
