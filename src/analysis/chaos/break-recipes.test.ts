import { describe, expect, it } from 'vitest';

import { BREAK_RECIPES, breakPlan, findBreak } from '#analysis/chaos/break-recipes.ts';
import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import { runChaos } from '#analysis/chaos/run.ts';
import { shrink } from '#analysis/chaos/shrink.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { sampleEvery, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

const RECIPES = Object.entries(BREAK_RECIPES) as readonly (readonly [
  BrokenRule,
  (typeof BREAK_RECIPES)[BrokenRule] & object,
])[]; // The entries come from this record, so the keys are rules.

/** Seeds to try first, as found by `npm run breaks`. A stale seed only makes the search longer. */
const LIKELY_SEEDS: Partial<Record<BrokenRule, number>> = {
  'vote-twice': 3,
  'vote-for-outdated-log': 4,
  'commit-without-majority': 3,
  'keep-conflicting': 3,
  'lead-into-higher-term': 3,
  'read-without-quorum': 8,
  'lease-clock': 3,
  'watch-resume': 3,
  'compact-too-far': 5,
  'watch-back-in-time': 7,
  'revision-regression': 3,
  'stale-read-retry': 4,
};

describe('each broken rule is detected, and a correct cluster passes under the same faults', () => {
  it.each(sampleEvery(24, RECIPES))('%s', (rule, recipe) => {
    const found = findBreak(rule, recipe, createEtcdHost, LIKELY_SEEDS[rule]);
    expect(found, `nothing found in ${recipe.seedsMax} seeds`).toBeDefined();
    expect(recipe.seen).toContain(found?.result.violations[0]?.property);
    expect(
      runChaos(breakPlan(rule, recipe, found?.seed ?? 1, false), createEtcdHost()).violations,
    ).toEqual([]);
  });
});

describe('shrinking', () => {
  it(
    'reduces a failing run to a shorter scenario that reproduces the violation',
    FULL_RUN_ONLY,
    () => {
      const recipe = BREAK_RECIPES['no-check-quorum'];
      const found =
        recipe === undefined ? undefined : findBreak('no-check-quorum', recipe, createEtcdHost);
      if (found === undefined) throw new Error('nothing found');
      const { spec, endedAt, healedAt } = found.result;
      const short = shrink(
        { spec, property: 'stale-leader', endedAt, healedAt, disruption: false },
        createEtcdHost,
      );
      expect(short?.commands).toBeLessThan(spec.commands.length);
      expect(short?.text).toMatch(/^play new .*\n(?:@.*\n)*play run \d+(?:ms|us)\n$/);
      const play = (broken: readonly BrokenRule[]) =>
        runCheckedScenario(
          { text: short?.text ?? '', broken, disruption: false, atEnd: 'nothing' },
          createEtcdHost(),
        ).violations;
      expect(play(['no-check-quorum'])).toEqual([short?.violation]);
      expect(play([])).toEqual([]);
    },
  );
});
