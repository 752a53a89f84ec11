/** A small sample of `npm run false-alarms`. */
import { describe, expect, it } from 'vitest';
import { checkPurity } from '#analysis/build-raft/purity/check-purity.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import { isLeader } from '#analysis/build-raft/suite/public-state.ts';
import { runTest, type RaftTest } from '#analysis/build-raft/suite/raft-test.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import { loadProgram } from '#runtime/build-raft/load-program.ts';
import { SOLUTIONS } from './raft-solutions.ts';

/** An election, then a write and a read as far as the solution supports them. */
const shortTest = (step: Step): RaftTest => ({
  id: 'short',
  step,
  sizes: [3],
  seeds: 1,
  play(simulation) {
    const clients = new Clients(simulation);
    simulation.run(5000, () => simulation.cluster.members.some(isLeader));
    if (step > 1) clients.submit('c1', { type: 'put', key: 'x', value: '1' });
    if (step >= 5) clients.submit('c2', { type: 'get', key: 'x' });
    clients.run(5000, () => !clients.isBusy('c1') && !clients.isBusy('c2'));
    return undefined;
  },
});

describe.each(sampleEvery(6, nonEmpty(SOLUTIONS, 'solutions')))('$name', (solution) => {
  const { step, source, program } = solution;

  it('passes its share of the tests', () => {
    const share = TESTS.filter((_, index) => index % 3 === SOLUTIONS.indexOf(solution) % 3);
    for (const test of share.filter((candidate) => candidate.step <= step))
      expect(runTest(program, test, 1).cluster.violation, test.id).toBeUndefined();
  });

  it('behaves the same in the sandbox as in the native program, and is pure', async () => {
    const loaded = await loadProgram(source);
    if (loaded.type === 'error') throw new Error(loaded.error.detail);
    try {
      const { events } = runTest(program, shortTest(step), 1).cluster;
      const { cluster } = runTest(loaded.program, shortTest(step), 1);
      expect(cluster.events).toEqual(events);
      expect(checkPurity(cluster)).toBeUndefined();
    } finally {
      loaded.dispose();
    }
  });
});

it.each(SOLUTIONS.filter(({ step }) => step < 5))('$name fails the next step', (solution) => {
  const tests = TESTS.filter(({ step }) => step === solution.step + 1);
  const fails = (seed: number): boolean =>
    tests.some((test) => runTest(solution.program, test, seed).cluster.violation !== undefined);
  expect([1, 2, 3, 4, 5].some(fails)).toBe(true);
});
