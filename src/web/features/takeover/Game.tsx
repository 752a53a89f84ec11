/** Difficulty and player settings. A class can take turns on one screen. */

import type { JSX } from 'react';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { TAKEOVER_DIFFICULTIES, PLAYERS_MAX } from '#web/store/takeover-game.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

const NAME_MAX = 30;

/** Lists the players and their scores, and marks whose turn is next. */
function Players(): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { namePlayer } = useActions();
  const { players, next } = useAppState((state) => state.game);
  return (
    <Stack as="ol" gap={4} className="takeover-players" aria-label={messages.players}>
      {players.map(({ name, right, answers }, i) => (
        <li key={i} aria-current={i === next}>
          <input
            aria-label={messages.nameOf(i + 1)}
            value={name}
            placeholder={messages.player(i + 1)}
            maxLength={NAME_MAX}
            onChange={({ target }) => namePlayer(i, target.value)}
          />
          <span>{messages.score(right, answers)}</span>
        </li>
      ))}
    </Stack>
  );
}

export function Game(): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { setGrade, setPlayers } = useActions();
  const { grade, players } = useAppState((state) => state.game);
  const [only] = players;
  return (
    <Stack gap={12} className="takeover-game">
      <Row gap={6} wrap role="group" aria-label={messages.grade}>
        {TAKEOVER_DIFFICULTIES.map((each) => (
          <Button key={each} aria-pressed={each === grade} onClick={() => setGrade(each)}>
            {messages.grades[each]}
          </Button>
        ))}
      </Row>
      <p className="takeover-count">
        <label>
          {messages.players}{' '}
          <Select
            value={players.length}
            options={Array.from({ length: PLAYERS_MAX }, (_, i) => [i + 1, `${i + 1}`])}
            onChange={setPlayers}
          />
        </label>
        {players.length === 1 && only !== undefined && only.answers > 0 && (
          <span>{messages.score(only.right, only.answers)}</span>
        )}
      </p>
      {players.length > 1 && <Players />}
    </Stack>
  );
}
