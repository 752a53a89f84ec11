/**
 * Choices for handling a message, selected by click or number key. Without hints, the user types
 * the commit index.
 */

import { useState, type JSX } from 'react';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import type { DecisionPrompt } from '#protocol/takeover.ts';

function CommitIndex({ asked }: { readonly asked: DecisionPrompt }): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { decide } = useActions();
  const [text, setText] = useState('');
  const { commit, last } = asked.self;
  const index = Number(text);
  const isPossible =
    text !== '' && Number.isInteger(index) && index >= commit && index <= last.index;
  return (
    <Row
      as="form"
      className="takeover-index"
      onSubmit={(event) => {
        event.preventDefault();
        if (isPossible) decide({ does: 'commit', index });
      }}
    >
      <label>
        {messages.upTo}{' '}
        <input
          type="number"
          inputMode="numeric"
          min={commit}
          max={last.index}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      <Button type="submit" variant="primary" disabled={!isPossible}>
        {messages.decide}
      </Button>
    </Row>
  );
}

export function Choices({ asked }: { readonly asked: DecisionPrompt }): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { decide } = useActions();
  const isHelped = useAppState((state) => state.game.grade === 'help');
  // In a guided lesson, a rationale would give the answer away. The verdict explains it afterward.
  const isGuided = useAppState((state) => state.lesson?.guided !== undefined);
  if (asked.kind === 'commit' && !isHelped) return <CommitIndex asked={asked} />;
  return (
    <ol className="lesson-answers" aria-label={messages.choices}>
      {asked.choices.map((choice, i) => (
        <li key={i}>
          <Button variant="plain" onClick={() => decide(choice)}>
            <kbd aria-hidden>{i + 1}</kbd>
            <span>
              {messages.choice(asked, choice)}
              {isHelped && !isGuided && (
                <span className="lesson-verdict">{messages.because(asked, choice)}</span>
              )}
            </span>
          </Button>
        </li>
      ))}
    </ol>
  );
}
