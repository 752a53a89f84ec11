import { expect, it } from 'vitest';

import { newMember } from '#analysis/build-raft/simulator/member.ts';
import { describeEvent } from '#node/cli/check-raft/describe-event.ts';
import { loadLabels } from '#node/cli/check-raft/labels.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

const labels = await loadLabels('en');
const { state: before } = newMember('s1', ['s1', 's2', 's3']);
const snapshot = { index: 2, term: 1, store: {}, extra: {} };
const log = [0, 1, 1, 2].map((term) => ({ term, command: null }));
const persistent = { ...before.persistent, log, snapshot };

it('describes snapshots and disk writes', () => {
  const ran: HandlerRan = {
    type: 'handler',
    id: 1,
    at: 0,
    member: 's1',
    cause: undefined,
    event: { type: 'persisted', tag: 7 },
    before,
    after: { ...before, persistent },
    effects: [{ type: 'restore', snapshot }, { type: 'persist' }, { type: 'persistLater', tag: 8 }],
  };
  expect(describeEvent(ran, labels)).toMatchObject({
    text: "s1's disk write with tag 7 completes",
    details: [
      'log [] → […3: t2], snapshot undefined → (index=2 term=1)',
      'restores the snapshot (index=2 term=1)',
      'saves its persistent state',
      'starts a disk write with tag 8',
    ],
  });
});

it('shows the state that survives a crash with the manual disk', () => {
  const crash = { type: 'crash', id: 1, at: 0, member: 's1', disk: persistent } as const;
  expect(describeEvent(crash, labels).details).toEqual([
    'on disk: currentTerm 0, votedFor null, log […3: t2]',
  ]);
});
