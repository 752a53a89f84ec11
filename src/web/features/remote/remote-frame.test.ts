import { expect, it } from 'vitest';
import type { RemoteClusterView } from '#protocol/remote.ts';
import { missingQuorum } from '#web/features/remote/remote-frame.ts';

const STATUS = {
  version: '3.5.16',
  term: 2,
  index: 1,
  applied: 1,
  revision: 1,
  dbSize: 0,
  dbSizeInUse: 0,
  quota: undefined,
};
const MEMBER = { name: '', clientUrls: [], peerUrls: [], endpoints: [], alarms: [] };

/**
 * Three voters and a learner. Each entry is the leader that the member reports, or undefined if it
 * does not answer.
 */
const clusterOf = (...leaders: readonly (string | undefined)[]): RemoteClusterView => ({
  id: '9',
  mayWrite: false,
  endpoints: [],
  members: leaders.map((leader, at) => ({
    ...MEMBER,
    id: String(at),
    isLearner: at === 3,
    status: leader === undefined ? undefined : { ...STATUS, leader },
  })),
});

it('reports a missing quorum only if there is no leader and too few voters answer', () => {
  expect(missingQuorum(clusterOf('', undefined, undefined, ''))).toEqual({
    answering: 1,
    voters: 3,
    quorum: 2,
  });
  expect(missingQuorum(clusterOf('1', undefined, undefined, undefined))).toBeUndefined();
  expect(missingQuorum(clusterOf('', '', undefined, undefined))).toBeUndefined();
  expect(missingQuorum(clusterOf())).toBeUndefined();
});
