import { expect, it } from 'vitest';

import { withTakeoverUpdate, INITIAL_GAME, withPlayers } from '#web/store/takeover-game.ts';
import type { TakeoverView } from '#protocol/takeover.ts';

const answered = (answers: number, isRight: boolean, member = 'etcd-3'): TakeoverView =>
  ({
    member,
    asked: undefined,
    answers,
    last: answers === 0 ? undefined : { isRight },
  }) as unknown as TakeoverView; // the test reads no other fields

it('players take turns and are scored separately', () => {
  let game = withPlayers(INITIAL_GAME, 3);
  const views = [
    answered(0, false),
    answered(1, true),
    answered(1, true),
    answered(2, false),
    answered(3, true),
    answered(4, true),
  ];
  for (const [i, view] of views.entries()) game = withTakeoverUpdate(game, views[i - 1], view);
  expect(game.players.map(({ right, answers }) => [right, answers])).toEqual([
    [2, 2],
    [0, 1],
    [1, 1],
  ]);
  expect(game.next).toBe(1);
});

it('a different member resets the scores, and removing players keeps the turn valid', () => {
  const named = {
    ...withPlayers(INITIAL_GAME, 2),
    players: [
      { name: 'Ada', right: 1, answers: 2 },
      { name: 'Bo', right: 0, answers: 1 },
    ],
    next: 1,
    isGradeShown: true,
  };
  expect(withTakeoverUpdate(named, answered(3, true), answered(0, false, 'etcd-1'))).toMatchObject({
    players: [
      { name: 'Ada', answers: 0 },
      { name: 'Bo', answers: 0 },
    ],
    next: 0,
  });
  expect(withPlayers(named, 1)).toMatchObject({ players: [{ name: 'Ada' }], next: 0 });
  expect(withPlayers(named, 99).players).toHaveLength(5);
});
