/** Moves for tests of manual clusters and puzzles. */

import { assertDefined, elementAt } from '#base/assert.ts';
import type { Prng } from '#base/prng.ts';
import type { Move } from '#protocol/manual-run.ts';
import { parseMoves } from '#protocol/move-text.ts';

export const movesOf = (text: string): readonly Move[] => assertDefined(parseMoves(text), text);

/** Other types weigh 1. With equal weights, a cluster would hardly ever commit anything. */
const WEIGHTS: Partial<Record<Move['type'], number>> = {
  deliver: 24,
  'deliver-all': 2,
  timeout: 3,
  write: 4,
  read: 2,
  restart: 4,
  reconnect: 3,
};

export function randomMove(prng: Prng, possible: readonly Move[]): Move {
  const pick = <T>(items: readonly T[]): T => elementAt(items, prng.nextUint32() % items.length);
  const types = [...new Set(possible.map(({ type }) => type))];
  const chosen = pick(
    types.flatMap((type) => Array.from({ length: WEIGHTS[type] ?? 1 }, () => type)),
  );
  return pick(possible.filter(({ type }) => type === chosen));
}
