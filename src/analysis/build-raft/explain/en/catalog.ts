import type { ExplanationCatalog } from '#analysis/build-raft/explain/catalog.ts';
import { CAUSES } from '#analysis/build-raft/explain/en/causes.ts';
import { DISK_FACTS, DISK_TITLES } from '#analysis/build-raft/explain/en/disk.ts';
import { EFFICIENCY } from '#analysis/build-raft/explain/en/efficiency.ts';
import { LIVENESS } from '#analysis/build-raft/explain/en/liveness.ts';
import { RULES } from '#analysis/build-raft/explain/en/rules.ts';
import { SNAPSHOT_FACTS, SNAPSHOT_TITLES } from '#analysis/build-raft/explain/en/snapshots.ts';
import { TEST_TITLES } from '#analysis/build-raft/explain/en/tests.ts';
import { VIOLATIONS } from '#analysis/build-raft/explain/en/violations.ts';

export const ENGLISH_EXPLANATIONS: ExplanationCatalog = {
  rules: RULES,
  facts: { ...VIOLATIONS, ...CAUSES, ...LIVENESS, ...DISK_FACTS, ...SNAPSHOT_FACTS, ...EFFICIENCY },
  tests: { ...TEST_TITLES, ...DISK_TITLES, ...SNAPSHOT_TITLES },
  goTo: {
    vote: 'Go to the vote',
    election: 'Go to the election',
    commit: 'Go to the commit',
    write: 'Go to the write',
    message: 'Go to the message',
    crash: 'Go to the crash',
    reply: 'Go to the reply',
    event: 'Go to the cause',
  },
  list: (items) =>
    items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`,
  sentenceGap: ' ',
  period: '.',
};
