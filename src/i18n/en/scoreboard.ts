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
