/**
 * The only source of randomness: xoshiro128** seeded by splitmix32. Each use has its own named
 * stream, so adding a draw in one place does not shift the others. The state is stored as four
 * 32-bit words.
 */

/** A mutable stream of pseudorandom numbers with a single owner. */
export interface Prng {
  /** Returns a uniform integer in [0, 2^32). */
  nextUint32(): number;
  /** Returns a uniform integer in [0, bound), where 1 <= bound <= 2^32. */
  nextBelow(bound: number): number;
  /** Returns a uniform float in [0, 1) with 32 bits of precision. */
  nextFloat(): number;
  /** Returns the state, for checkpoints. */
  save(): readonly [number, number, number, number];
  /** Replaces the state with one saved from another stream. */
  load(state: readonly [number, number, number, number]): void;
}

const rotl = (x: number, k: number): number => (x << k) | (x >>> (32 - k));

function* splitmix32(seed: number): Generator<number, never> {
  let a = seed >>> 0;
  for (;;) {
    a = (a + 0x9e3779b9) >>> 0;
    let t = a ^ (a >>> 16);
    t = Math.imul(t, 0x21f0aaad);
    t ^= t >>> 15;
    t = Math.imul(t, 0x735a2d97);
    yield (t ^ (t >>> 15)) >>> 0;
  }
}

/** Hashes a stream name with FNV-1a over UTF-16 code units. */
function hashName(name: string): number {
  let h = 0x811c9dc5;
  for (let i = 0; i < name.length; i++) {
    h ^= name.charCodeAt(i);
    h = Math.imul(h, 0x01000193) >>> 0;
  }
  return h;
}

/** Continues a stream from saved state. */
export function restorePrng(state: readonly [number, number, number, number]): Prng {
  // The words stay signed between draws, because storing an unsigned 32-bit value allocates.
  let [a, b, c, d] = state;
  const nextUint32 = (): number => {
    const result = Math.imul(rotl(Math.imul(b, 5), 7), 9) >>> 0;
    const t = b << 9;
    c ^= a;
    d ^= b;
    b ^= c;
    a ^= d;
    c ^= t;
    d = rotl(d, 11);
    return result;
  };
  const nextFloat = (): number => nextUint32() / 2 ** 32;
  return {
    nextUint32,
    nextFloat,
    nextBelow: (bound) => Math.floor(nextFloat() * bound),
    save: () => [a >>> 0, b >>> 0, c >>> 0, d >>> 0],
    load: (other) => void ([a, b, c, d] = other),
  };
}

/**
 * Creates a stream.
 * @param seed the run's seed, an integer in [0, 2^53)
 * @param stream the stream name, such as `election/etcd-1` or `network`
 */
export function createPrng(seed: number, stream: string): Prng {
  const mix = splitmix32(
    (seed ^ hashName(stream) ^ Math.imul(Math.floor(seed / 2 ** 32), 0x9e3779b9)) >>> 0,
  );
  return restorePrng([mix.next().value, mix.next().value, mix.next().value, mix.next().value]);
}
