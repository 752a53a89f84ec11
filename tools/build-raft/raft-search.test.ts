import { describe, expect, it } from 'vitest';
import { findBreaches, followUp } from '#analysis/build-raft/suite/invariants/follow-up.ts';
import { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { runTest } from '#analysis/build-raft/suite/raft-test.ts';
import { scheduleSearch } from '#analysis/build-raft/suite/search/search.ts';
import { playToEnd, type TestRun } from '#analysis/build-raft/suite/test-run.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { seedOf } from '#analysis/build-raft/suite/variants.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { assertDefined } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import { DEFAULT_BASE_SEED } from '#protocol/build-raft/verdict.ts';
import { BUGS, editedExample, loadStyles } from './raft-bugs.ts';
import { SOLUTIONS } from './raft-solutions.ts';

const STYLES = await loadStyles();

const named = <T extends { name: string }>(items: readonly T[], name: string) =>
  assertDefined(
    items.find((item) => item.name === name),
    name,
  );

/** Yields single runs of the search, before any follow-up. */
function* plainRuns(program: Program, step: Step, count: number) {
  for (let seed = 1; seed <= count; seed++) {
    const [size, maxLog] = [seed % 3 === 0 ? 3 : 5, step === 6 ? 4 : undefined];
    const cluster = new Cluster(program, {
      step,
      size,
      maxLog,
      manualDisk: program.manualDisk === true,
    });
    const simulation = new Simulation(cluster, seed);
    for (const member of cluster.ids) simulation.perform({ type: 'start', member });
    yield scheduleSearch(1).search((play) => ({
      ...playToEnd(simulation, play, createPrng(seed, 'test')),
      isSuspicious: false,
    }));
  }
}

/** Checks a run against the promises that api.d.ts makes about the environment. */
function expectLegal({ actions, step }: Cluster) {
  const requests = actions.flatMap((one) => (one.type === 'request' ? one.sentBy : []));
  const operations = actions.flatMap((one) => (one.type === 'invoke' ? one.operation.type : []));
  const firstSteps = [
    operations.length > 0 ? 2 : 1,
    actions.some(({ type }) => type === 'crash') ? 4 : 1,
    operations.some((type) => type !== 'put') || new Set(requests).size < requests.length ? 5 : 1,
  ];
  expect(Math.max(...firstSteps)).toBeLessThanOrEqual(step);
}

describe('a run that breaks no rule', () => {
  function find(name: string, step: Step, kind: string, accepts: (run: TestRun) => boolean) {
    for (const run of plainRuns(named(BUGS, name).program, step, 300)) {
      if (run.cluster.violation !== undefined || findBreaches(run.cluster)[0]?.kind !== kind)
        continue;
      const followed = followUp(run, 1);
      if (accepts(followed)) return followed;
    }
    throw new Error(`No run of ${name} shows ${kind}.`);
  }

  it.each([
    ['won-without-majority', 'election-safety', 'step4-disk-vote-not-saved', 4],
    ['unsaved-grant', 'election-safety', 'step4-search-late-vote', 4],
    ['unknown-copies', 'durability', 'step2-counts-duplicate-acknowledgments', 3],
    ['missing-copy-counted', 'durability', 'step2-match-index-from-own-log', 3],
    ['missing-copy-acknowledged', 'durability', 'step4-disk-heartbeat-acknowledges-memory', 4],
    ['electable-without-entry', 'leader-completeness', 'step3-figure-8', 3],
    ['old-entry-committed', 'leader-completeness', 'step3-figure-8', 3],
    ['unconfirmed-read', 'linearizability', 'step5-read-shares-pending-round', 5],
  ] as const)('is continued from %s until it breaks %s', (kind, rule, name, step) => {
    const { cluster } = find(name, step, kind, (run) => run.cluster.violation?.rule === rule);
    expectLegal(cluster);
    // The schedule alone is harmless.
    const fixed = new Cluster(nativeProgram(named(BUGS, name).original), cluster.options);
    for (const action of cluster.actions) fixed.perform(action);
    expect(fixed.violation).toBeUndefined();
  });

  it.each([
    ['outdated-candidate', 'step3-compares-length-only', 3],
    ['unsaved-term-counted', 'step4-crossed-term-not-saved', 4],
    ['followed-old-leader', 'step2-accepts-old-leader', 2],
    ['removed-without-conflict', 'step2-always-truncates', 2],
    ['acknowledged-without-leader', 'step6-acknowledges-stale-snapshot', 6],
  ] as const)('is only suspicious after %s', (kind, name, step) => {
    expect(find(name, step, kind, (run) => run.cluster.violation === undefined).isSuspicious).toBe(
      true,
    );
  });
});

describe('the schedule search', () => {
  function search(name: string) {
    const bug = named(BUGS, name);
    const test = assertDefined(
      TESTS.find(({ id }) => id === bug.test),
      'test',
    );
    return runTest(bug.program, test, seedOf(DEFAULT_BASE_SEED, test, test.seeds - 1)).cluster;
  }

  it.each([
    ['step4-search-late-vote', 'election-safety'],
    ['step5-search-empty-result', 'exactly-once'],
    ['step5-search-figure-8-by-read', 'leader-completeness'],
    ['step6-search-own-match-survives-election', 'durability'],
    ['step6-search-own-match-index-survives-truncation', 'durability'],
  ])('catches %s with the default seed', (name, rule) => {
    expect(search(name).violation?.rule).toBe(rule);
  });

  it('finds the same run every time', () => {
    expect(search('step4-search-late-vote').actions).toEqual(
      search('step4-search-late-vote').actions,
    );
  });

  const unusual = ['COMMITS_WHAT_ALL_HOLD', 'COMMITS_PREVIOUS_TERM'].map((name) => ({
    name,
    step: 5,
    program: editedExample(name, named(STYLES, name).edits),
  }));

  it.each([...unusual, ...sampleEvery(6, SOLUTIONS)])(
    'does not even suspect $name',
    ({ program, step: last }) => {
      for (const step of ([1, 2, 3, 4, 5, 6] as const).filter((one) => one <= last)) {
        for (const run of plainRuns(program, step, 3)) {
          const { cluster, isSuspicious } = followUp(run, 1);
          expect([cluster.violation, isSuspicious]).toEqual([undefined, false]);
          expectLegal(cluster);
        }
      }
    },
  );
});
