/** The field for one answer's show of hands, on the slide or in the speaker's window. */

import type { JSX, KeyboardEvent } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { pollAt } from '#web/store/polls.ts';
import '#web/features/course/card/lesson.css';

const HANDS_MAX = 999;

/** Moves to the next count on Enter, and from the last one to the slide's reveal button. */
function focusNextOnEnter(event: KeyboardEvent<HTMLInputElement>): void {
  if (event.key !== 'Enter') return;
  const field = event.currentTarget;
  const stops = [
    ...field.ownerDocument.querySelectorAll<HTMLElement>('.lesson-hands input, .lesson-next'),
  ];
  field.blur();
  stops[stops.indexOf(field) + 1]?.focus();
  event.preventDefault();
}

interface Props {
  readonly lesson: LessonView;
  /** The answer's index. */
  readonly answer: number;
}

export function HandCount({ lesson, answer }: Props): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { countHands } = useActions();
  const count = useAppState(({ polls }) => pollAt(polls, lesson).hands[answer] ?? 0);
  return (
    <label className="lesson-hands">
      <span className="visually-hidden">{messages.hands(answer + 1)}</span>
      <input
        type="number"
        min={0}
        max={HANDS_MAX}
        value={count === 0 ? '' : count}
        placeholder="0"
        title={messages.handsHint}
        readOnly={lesson.phase !== 'asking'}
        onChange={({ target }) =>
          countHands(
            answer,
            Math.min(HANDS_MAX, Math.max(0, Math.round(Number(target.value)) || 0)),
          )
        }
        onFocus={({ target }) => target.select()}
        onKeyDown={focusNextOnEnter}
      />
    </label>
  );
}
