/** Random helpers for generating sequences: weighted choices, lists and gateway field values. */

import { createPrng, type Prng } from '#base/prng.ts';

/** A weight and a function that generates the value. */
export type Choice<T> = readonly [weight: number, make: () => T];

/** Fields of a JSON body. */
export type Fields = Record<string, unknown>;

/** Seeded random source for one sequence. Mutable. */
export class RandomSource {
  readonly #prng: Prng;

  constructor(seed: number, profile: string) {
    this.#prng = createPrng(seed, `differential/${profile}`);
  }

  /** Returns an integer in [0, bound). */
  below(bound: number): number {
    return this.#prng.nextBelow(bound);
  }

  chance(probability: number): boolean {
    return this.#prng.nextFloat() < probability;
  }

  /** Picks one item uniformly. */
  of<T>(...items: readonly [T, ...T[]]): T {
    return items[this.below(items.length)] ?? items[0];
  }

  /** Picks a generator by weight and calls it. */
  weighted<T>(choices: readonly Choice<T>[]): T {
    let at = this.#prng.nextFloat() * choices.reduce((sum, [weight]) => sum + weight, 0);
    for (const [weight, make] of choices) {
      at -= weight;
      if (at < 0) return make();
    }
    const last = choices.at(-1);
    if (last === undefined) throw new RangeError('nothing to choose from');
    return last[1]();
  }

  /** Generates between `min` and `max` items, inclusive. */
  list<T>(min: number, max: number, make: () => T): T[] {
    return Array.from({ length: min + this.below(max - min + 1) }, make);
  }

  /** Generates an object that includes each field with its own probability. */
  fields(
    ...some: readonly (readonly [probability: number, name: string, make: () => unknown])[]
  ): Fields {
    const out: Fields = {};
    for (const [probability, name, make] of some) if (this.chance(probability)) out[name] = make();
    return out;
  }
}

export const b64 = (text: string): string => Buffer.from(text, 'utf8').toString('base64');
