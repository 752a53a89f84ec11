/** Compares the headline's split votes with the outcome of each election. */

import { expect, it } from 'vitest';
import { headlineIn } from '#runtime/explain/testing/page-claims.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

it.each([
  [3, false, ['play kill leader']],
  [3, true, ['play kill leader']],
  [3, false, ['play isolate leader']],
  [4, false, ['play kill leader']],
  [5, false, ['play kill leader']],
  [5, true, ['play kill leader']],
])(
  'reports only terms that no member wins (%i members, PreVote %s, %j)',
  async (nodes, preVote, faults) => {
    let splits = 0;
    for (const seed of [1, 2]) {
      const lab = new LiveRunFixture(seed, { nodes, preVote });
      const [split, won] = [new Set<number>(), new Set<number>()];
      lab.onStep = (run) => {
        const headline = headlineIn(run);
        if (headline.type === 'no-leader' && headline.splitTerm !== undefined)
          split.add(headline.splitTerm);
        for (const { status } of run.sim.core.slots)
          if (status?.role === 'leader') won.add(status.term);
      };
      await lab.untilLeader();
      await lab.pass(500_000);
      for (const line of [...faults, 'play timers align']) {
        await lab.type(line);
        await lab.pass(1000);
      }
      await lab.pass(3_000_000);
      expect([...split].filter((term) => won.has(term))).toEqual([]);
      splits += split.size;
    }
    expect(splits).toBeGreaterThan(0);
  },
);

it('reports no split while a third member can still decide between two candidates', async () => {
  const lab = new LiveRunFixture(7, { preVote: false, checkQuorum: false });
  const seen: unknown[] = [];
  lab.onStep = (run) => {
    const headline = headlineIn(run);
    if (headline.type === 'no-leader' && headline.electing.length === 2)
      seen.push(headline.splitTerm);
  };
  await lab.pass(100_000);
  await lab.type('play timeout etcd-1 etcd-2');
  await lab.untilLeader();
  expect(new Set(seen)).toEqual(new Set([undefined]));
});
