/** Cuts every set of directed links among three simulated members, and checks the reports. */

import { describe, expect, it } from 'vitest';

import { sampleEvery } from '#base/testing/sampling.ts';
import { mistakesIn } from '#node/cli/diagnose/testing/link-cut-checks.ts';
import { LINK_SETS, simulateCuts, withoutProbes } from '#node/cli/diagnose/testing/link-cuts.ts';

const SCHEDULES = [true, false].flatMap((hasPreVote) =>
  [1, 3].map((times) => ({ hasPreVote, times })),
);

const CASES = LINK_SETS.map((links, at) => ({
  name: links.map((link) => link.join('>').replaceAll('etcd-', '')).join(' '),
  links,
  seed: at + 1,
}));

// The sample includes seed 23, whose majority stops logging before the old leader steps down.
describe.each(SCHEDULES)('PreVote: $hasPreVote, cuts: $times', (schedule) => {
  it.each(sampleEvery(11, CASES))('reports the truth about $name', ({ links, seed }) => {
    const stages = Object.entries(simulateCuts({ ...schedule, links, seed }));
    const mistakes = stages.flatMap(([stage, run]) => [
      ...mistakesIn(run).map((mistake) => `${stage}: ${mistake}`),
      ...mistakesIn(withoutProbes(run)).map((mistake) => `${stage}, no probes: ${mistake}`),
    ]);
    expect(mistakes).toEqual([]);
  });
});
