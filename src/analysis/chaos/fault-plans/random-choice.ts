/** Random choices shared by the fault plans. */

import type { Prng } from '#base/prng.ts';

/** Returns a random item. An empty list consumes no random number. */
export const pick = <T>(random: Prng, list: readonly T[]): T | undefined =>
  list.length === 0 ? undefined : list[random.nextBelow(list.length)];

/** Returns the items in random order. */
export function shuffle<T>(list: readonly T[], random: Prng): readonly T[] {
  const rest = [...list];
  const out: T[] = [];
  while (rest.length > 0) out.push(...rest.splice(random.nextBelow(rest.length), 1));
  return out;
}
