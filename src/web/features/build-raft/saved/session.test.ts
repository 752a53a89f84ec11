import { describe, expect, it } from 'vitest';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import type { CheckOptions, CheckResult, Failure } from '#protocol/build-raft/verdict.ts';
import { BACKUPS_MAX, backupsOf } from '#web/features/build-raft/saved/backups.ts';
import type { Stage } from '#web/features/build-raft/saved/saved-work.ts';
import { createSession } from '#web/features/build-raft/saved/session.ts';
import { createCopyStore } from '#web/features/build-raft/saved/work-store.ts';

const skeletonFor = (step: Stage): string => `skeleton ${step}`;

const failureIn = (step: Step): Failure => ({
  step,
  test: `test-${step}`,
  seed: 7,
  violation: { rule: 'election-safety', facts: [], members: [], indexes: [] },
  run: { members: [], events: [] },
  eventsBeforeShrinking: 0,
});

/** Returns the outcome of steps 1 to 3, each of which has one test of two runs. */
const outcomeOf = (runs: readonly number[], failure?: Failure): CheckOutcome => ({
  type: 'checked',
  changedVariables: [],
  result: {
    failure,
    tests: ([1, 2, 3] as const).map((step) => ({
      test: `test-${step}`,
      step,
      passed: runs[step - 1] ?? 0,
      planned: 2,
    })),
  },
});

function start() {
  const session = createSession(createCopyStore({ code: 'mine', step: 3 }), skeletonFor);
  const requested: CheckOptions[] = [];
  const check = async (outcome: CheckOutcome): Promise<void> => {
    const answer = Promise.resolve(outcome);
    session.runTests({
      startCheck: (_source, options) => {
        requested.push(options);
        return { answer, end: () => undefined };
      },
    });
    await answer;
  };
  return { session, requested, check, work: session.work.store.getState };
}

describe('a check', () => {
  it('opens a failure, and tries its run first until the tests pass', async () => {
    const { session, requested, check } = start();
    await check(outcomeOf([2, 2, 1], failureIn(3)));
    expect(session.store.getState().side.type).toBe('replay');
    await check(outcomeOf([2, 2, 2]));
    expect(session.store.getState().side.type).toBe('brief');
    await check(outcomeOf([2, 2, 2]));
    expect(requested.map(({ first }) => first)).toEqual([
      undefined,
      { test: 'test-3', seed: 7 },
      undefined,
    ]);
  });

  it('records the manual disk apart from the steps', async () => {
    const { session, requested, check, work } = start();
    await check(outcomeOf([2, 2, 2]));
    session.selectStep('disk');
    await check(outcomeOf([2, 2, 2]));
    expect(requested[1]).toMatchObject({ step: 4, manualDisk: true });
    expect(work()).toMatchObject({ passed: 3, passedDisk: true });
    await check(outcomeOf([0, 0, 0], failureIn(2)));
    expect(work()).toMatchObject({ passed: 3, passedDisk: false });
  });

  it('marks the manual disk when a later step passes with it', async () => {
    const { session, check, work } = start();
    const run = (result: Partial<CheckResult>): Promise<void> =>
      check({
        type: 'checked',
        changedVariables: [],
        result: { tests: [], failure: undefined, ...result },
      });
    await run({ manualDisk: true });
    session.selectStep(7);
    await run({});
    expect(work().passedDisk).toBeUndefined();
    await run({ manualDisk: true });
    expect(work().passedDisk).toBe(true);
    await run({ manualDisk: true, failure: failureIn(6) });
    expect(work().passedDisk).toBe(true);
    await run({ manualDisk: true, failure: failureIn(4) });
    expect(work().passedDisk).toBe(false);
  });

  it('does not mark step 7 if a measure has no result', async () => {
    const { session, check, work } = start();
    session.selectStep(7);
    const tests = [{ test: 'repair', step: 7, passed: 0, planned: 1, unmeasured: true }] as const;
    await check({ type: 'checked', changedVariables: [], result: { tests, failure: undefined } });
    expect(work().passed).toBe(6);
  });

  it('marks only the steps whose tests have run and still pass', async () => {
    const { check, work } = start();
    await check(outcomeOf([0, 0, 0], failureIn(3)));
    expect(work().passed).toBe(0);
    await check(outcomeOf([2, 2, 0], failureIn(3)));
    expect(work().passed).toBe(2);
    await check(outcomeOf([0, 0, 0], failureIn(3)));
    expect(work().passed).toBe(2);
    await check(outcomeOf([2, 2, 2]));
    expect(work().passed).toBe(3);
    await check(outcomeOf([2, 1, 0], failureIn(2)));
    expect(work().passed).toBe(1);
  });
});

describe('replacing the code', () => {
  it('keeps the student’s code through a series of reference solutions and a reset', () => {
    const { session, work } = start();
    for (const step of [3, 5, 1] as const) session.replaceCode(skeletonFor(step), step);
    expect(backupsOf(work())).toEqual(['mine']);
  });

  it('keeps every edited version, also when an older one is restored', () => {
    const { session, work } = start();
    session.replaceCode(skeletonFor(3));
    session.work.change({ code: 'edited reference' });
    session.replaceCode('uploaded');
    session.replaceCode('uploaded');
    expect(backupsOf(work())).toEqual(['edited reference', 'mine']);
    session.replaceCode('mine');
    expect(work().code).toBe('mine');
    expect(backupsOf(work())).toEqual(['uploaded', 'edited reference']);
  });

  it('warns before it deletes the oldest backup, and deletes none to restore one', () => {
    const { session, work } = start();
    const effect = session.effectOfReplacing;
    for (let version = 0; version < BACKUPS_MAX; version += 1) {
      expect(effect(`version ${version}`)).toBe('kept');
      session.replaceCode(`version ${version}`);
    }
    expect(backupsOf(work()).at(-1)).toBe('mine');
    expect(effect('version 3')).toBe('kept');
    expect(effect('one more')).toBe('full');
    session.replaceCode('one more');
    expect(backupsOf(work())).toHaveLength(BACKUPS_MAX);
  });
});
