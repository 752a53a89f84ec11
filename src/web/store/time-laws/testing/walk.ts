/** Turns random numbers into moves, choosing among those that the screen allows. */

import { elementAt } from '#base/assert.ts';
import { errorMessage } from '#base/error-message.ts';
import { Model } from '#web/store/time-laws/testing/model.ts';
import { MOVES } from '#web/store/time-laws/testing/moves.ts';
import type { Screen, Visitor } from '#web/store/time-laws/testing/visitor.ts';

const isScreen = (value: unknown): value is Screen => value instanceof Object && 'now' in value;

/** Records each use of a control, and where it led. */
const logged = (visitor: Visitor, log: string[]): Visitor =>
  new Proxy(visitor, {
    get:
      (_, name: keyof Visitor) =>
      async (...args: readonly unknown[]): Promise<unknown> => {
        log.push(`\n  ${name}(${JSON.stringify(args).slice(1, -1)})`);
        const shown: unknown = await Reflect.apply(visitor[name], visitor, args);
        if (isScreen(shown)) log.push(` → ${shown.now} µs, branch ${shown.branch}`);
        return shown;
      },
  });

/**
 * @param choices for each move, one number that selects it and one for its argument
 * @returns the first broken law and the moves that led to it, if any
 */
export async function walk(
  real: Visitor,
  choices: readonly (readonly [number, number])[],
): Promise<string | undefined> {
  const log: string[] = [];
  const visitor = logged(real, log);
  const model = new Model(await visitor.look());
  try {
    for (const [which, choice] of choices) {
      const possible = Object.values(MOVES)
        .filter(({ isPossible }) => isPossible?.(model) ?? true)
        .flatMap((move) => Array.from({ length: move.weight }, () => move));
      await elementAt(possible, which % possible.length).run({ model, visitor, choice });
    }
    return undefined;
  } catch (error) {
    return `${errorMessage(error)}\nMoves:${log.join('')}`;
  }
}
