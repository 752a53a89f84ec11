import { describe, expect, it } from 'vitest';
import { IS_SAMPLED, seedRange } from '#base/testing/sampling.ts';
import { checkCase } from './check-election-case.ts';
import { casesOf, FAULT_FLAGS, HARMLESS } from './election-cases.ts';

describe.each(seedRange('CAUSE_SEEDS', '1'))('with seed %i', (seed) => {
  it.each(FAULT_FLAGS)(
    '"Why?" names play %s if it causes an election',
    { timeout: 900_000 },
    async (key) => {
      const cases = casesOf(key, seed);
      const caused = new Set<string>();
      for (const [at, given] of cases.entries()) {
        // The sample is the first case that causes an election in each preset.
        if (IS_SAMPLED && (caused.has(given.cluster.preset) || at % (given.cause ? 2 : 99) > 0))
          continue;
        const problems = await checkCase(given);
        if (problems === undefined) continue;
        caused.add(given.cluster.preset);
        const others = HARMLESS.filter(([, cause]) => cause !== given.cause);
        const [harmless = ''] = others[(at + Math.floor(at / 4) + seed) % others.length] ?? [];
        const paired = await checkCase({ ...given, harmless });
        expect.soft([...problems, ...(paired ?? [])]).toEqual([]);
      }
      expect(caused.size > 0).toBe(cases[0]?.cause !== undefined);
    },
  );
});
