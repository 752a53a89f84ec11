/** The random choices of a test. */

import { elementAt } from '#base/assert.ts';
import type { Prng } from '#base/prng.ts';

export class Dice {
  private readonly random: Prng;

  constructor(random: Prng) {
    this.random = random;
  }

  chance(probability: number): boolean {
    return this.random.nextFloat() < probability;
  }

  /** Returns an integer from `low` to `high`, inclusive. */
  between(low: number, high: number): number {
    return low + this.random.nextBelow(high - low + 1);
  }

  pick<T>(items: readonly T[]): T {
    return elementAt(items, this.random.nextBelow(items.length));
  }

  shuffle<T>(items: readonly T[]): T[] {
    const shuffled: T[] = [];
    for (const item of items) shuffled.splice(this.between(0, shuffled.length), 0, item);
    return shuffled;
  }

  /** Returns at least `least` of the items, in random order. */
  some<T>(items: readonly T[], least = 1): T[] {
    return this.shuffle(items).slice(0, this.between(least, items.length));
  }
}
