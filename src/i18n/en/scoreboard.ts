/** The scoreboard of Build Raft's step 7, in the page and in check-raft's report. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishScoreboard = defineNamespace('scoreboard', {
  title: 'Scoreboard',
  heading: 'Measure (lower is better)',
  yours: 'Yours',
  budget: 'Budget',
  reference: 'Reference',
  over: 'over budget',
  unmeasured: 'No result',
  notMeasured: (test: string) => `The test “${test}” could not be measured.`,
  notMeasuredReason:
    'The checker could not set up the situation for this test with your code. This does not mean that your code is wrong, but the test has not passed. In a course, ask your instructor to review it.',
  measures: {
    idleMessages: 'Idle cluster (messages)',
    writeMs: 'One write (ms)',
    writeBytes: 'Consecutive writes (bytes)',
    burstBytes: 'Concurrent writes (bytes)',
    repairMessages: 'Log repair (messages)',
    failoverMs: 'Leader crash (ms)',
    starvation: 'Outdated rival (ms)',
  },
});
