/** The parts of each step's brief that are the same in every language. */

import type { Stage } from '#web/features/build-raft/saved/saved-work.ts';

export const PAPER_URL = 'https://raft.github.io/raft.pdf';

export const STEP_LESSONS: Readonly<Record<Stage, readonly string[]>> = {
  1: ['terms-and-elections', 'split-votes', 'quorum'],
  2: ['replicating-a-write', 'partitions', 'log-matching'],
  3: ['election-restriction', 'figure-8', 'safety-properties'],
  4: ['persistence'],
  5: ['read-index', 'timeouts'],
  6: ['snapshots'],
  7: ['split-votes', 'log-matching'],
  disk: ['persistence'],
};
