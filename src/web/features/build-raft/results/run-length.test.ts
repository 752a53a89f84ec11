import { expect, it } from 'vitest';
import type { Failure } from '#protocol/build-raft/verdict.ts';
import { describeRunLength } from '#web/features/build-raft/results/run-length.ts';
import { englishWorkbench } from '#i18n/en/workbench.ts';

const CRASH = { type: 'crash', at: 0, member: 's1' } as const;
const FAILURE: Failure = {
  step: 1,
  test: 'test',
  seed: 1,
  violation: { rule: 'election-liveness', facts: [], members: [], indexes: [] },
  run: { members: ['s1'], events: Array.from({ length: 600 }, (_, id) => ({ ...CRASH, id })) },
  eventsBeforeShrinking: 2780,
};

it.each([
  [0, ['Reduced from 2780 events to 600.']],
  [2180, [expect.stringContaining('600 of the run’s 2780 events')]],
  [400, ['Reduced from 2780 events to 1000.', expect.stringContaining('600 of the run’s 1000')]],
])('does not count %i omitted events as removed by shrinking', (omittedEvents, sentences) => {
  expect(describeRunLength({ ...FAILURE, omittedEvents }, englishWorkbench.tests)).toEqual(
    sentences,
  );
});
