/** Takeover game state: difficulty, players, turn and scores. */

import type { TakeoverView } from '#protocol/takeover.ts';

/**
 * `help` shows a rationale for each choice, `free` hides it, and `clock` also adds a time limit.
 */
export const TAKEOVER_DIFFICULTIES = ['help', 'free', 'clock'] as const;
export type TakeoverDifficulty = (typeof TAKEOVER_DIFFICULTIES)[number];

export const PLAYERS_MAX = 5;
/** Wall-clock time limit per answer in timed mode, in ms. */
export const CLOCK_MILLIS = 10_000;

export interface Player {
  /** If empty, the player is shown by number. */
  readonly name: string;
  readonly right: number;
  readonly answers: number;
}

export interface TakeoverGame {
  readonly grade: TakeoverDifficulty;
  readonly players: readonly Player[];
  /** Index of the player who answers next. */
  readonly next: number;
  /**
   * Whether feedback on the last answer is shown and must be dismissed before the next prompt.
   * Never true in timed mode.
   */
  readonly isGradeShown: boolean;
  /** Whether the user has tried something that must wait for the pending decision. */
  readonly isReminded: boolean;
}

const NEW_PLAYER: Player = { name: '', right: 0, answers: 0 };

export const INITIAL_GAME: TakeoverGame = {
  grade: 'help',
  players: [NEW_PLAYER],
  next: 0,
  isGradeShown: false,
  isReminded: false,
};

/** Sets the number of players, keeping the existing ones. */
export function withPlayers(game: TakeoverGame, count: number): TakeoverGame {
  const players = Array.from(
    { length: Math.min(PLAYERS_MAX, Math.max(1, count)) },
    (_, i) => game.players[i] ?? NEW_PLAYER,
  );
  return { ...game, players, next: game.next % players.length };
}

/** Scores a new answer. Taking over a different member restarts the game with the same players. */
export function withTakeoverUpdate(
  game: TakeoverGame,
  before: TakeoverView | undefined,
  after: TakeoverView,
): TakeoverGame {
  const isNew = before?.member !== after.member || after.answers < before.answers;
  const known: TakeoverGame = isNew
    ? {
        ...game,
        players: game.players.map(({ name }) => ({ ...NEW_PLAYER, name })),
        next: 0,
        isGradeShown: false,
        isReminded: false,
      }
    : { ...game, isReminded: game.isReminded && before.asked?.event === after.asked?.event };
  if (after.answers === (isNew ? 0 : before.answers)) return known;
  const { players, next } = known;
  const isRight = after.last?.isRight === true;
  return {
    ...known,
    players: players.map((player, i) =>
      i === next
        ? { ...player, right: player.right + (isRight ? 1 : 0), answers: player.answers + 1 }
        : player,
    ),
    next: (next + 1) % players.length,
    isGradeShown: game.grade !== 'clock',
  };
}
