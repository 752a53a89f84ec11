import { describe, expect, it } from 'vitest';
import { IS_SAMPLED, sampleEvery, seedRange } from '#base/testing/sampling.ts';
import { checkCase } from './check-election-case.ts';
import { casesOf, FAULT_FLAGS, HARMLESS } from './election-cases.ts';

describe.each(seedRange('CAUSE_SEEDS', '1'))('with seed %i', (seed) => {
  it.each(FAULT_FLAGS)(
    '"Why?" names play %s if it causes an election',
    { timeout: 1_800_000 },
    async (key) => {
      const cases = casesOf(key, seed);
      let caused = 0;
      for (const [at, given] of sampleEvery(23, cases).entries()) {
        const problems = await checkCase(given);
        if (problems === undefined) continue;
        caused++;
        const others = HARMLESS.filter(([, cause]) => cause !== given.cause);
        const [harmless = ''] = others[(at + Math.floor(at / 4) + seed) % others.length] ?? [];
        const paired = await checkCase({ ...given, harmless });
        expect.soft([...problems, ...(paired ?? [])]).toEqual([]);
      }
      if (!IS_SAMPLED) expect(caused > 0).toBe(cases[0]?.cause !== undefined);
    },
  );
});
