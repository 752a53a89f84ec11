/** Difficulty and player settings. A class can take turns on one screen. */

import type { JSX } from 'react';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { TAKEOVER_DIFFICULTIES, PLAYERS_MAX } from '#web/store/takeover-game.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

const NAME_MAX = 30;

/** Lists the players and their scores, and marks whose turn is next. */
function Players(): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { namePlayer } = useActions();
  const { players, next } = useAppState((state) => state.game);
  return (
    <ol className="takeover-players" aria-label={messages.players}>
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
    </ol>
  );
}

export function Game(): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { setGrade, setPlayers } = useActions();
  const { grade, players } = useAppState((state) => state.game);
  const [only] = players;
  return (
    <div className="takeover-game">
      <div className="choice" role="group" aria-label={messages.grade}>
        {TAKEOVER_DIFFICULTIES.map((each) => (
          <button
            key={each}
            type="button"
            className="button"
            aria-pressed={each === grade}
            onClick={() => setGrade(each)}
          >
            {messages.grades[each]}
          </button>
        ))}
      </div>
      <p className="takeover-count">
        <label>
          {messages.players}{' '}
          <select
            value={players.length}
            onChange={({ target }) => setPlayers(Number(target.value))}
          >
            {Array.from({ length: PLAYERS_MAX }, (_, i) => (
              <option key={i}>{i + 1}</option>
            ))}
          </select>
        </label>
        {players.length === 1 && only !== undefined && only.answers > 0 && (
          <span>{messages.score(only.right, only.answers)}</span>
        )}
      </p>
      {players.length > 1 && <Players />}
    </div>
  );
}
