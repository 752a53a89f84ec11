import { expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import { presetLines } from '#web/store/presets.ts';

const LEADER = { role: 'leader' } as const;

const cluster = (...members: Partial<MemberView>[]): MemberView[] =>
  members.map((member, at) => ({
    ...DEFAULT_MEMBER_VIEW,
    name: `etcd-${at + 1}`,
    incarnation: 1,
    ...member,
  }));

const leaderOf = (members: readonly MemberView[]) => shownLeaderOf(members)?.name;

it('prefers the leader with a quorum to a stale one', () => {
  const stale = { role: 'leader', term: 2, leadsWithoutQuorum: true } as const;
  expect(leaderOf(cluster(stale, { role: 'leader', term: 3 }, {}))).toBe('etcd-2');
  expect(leaderOf(cluster(stale, {}, {}))).toBe('etcd-1');
  expect(leaderOf(cluster({ role: 'leader', life: 'dead' }, {}, {}))).toBeUndefined();
});

it('isolates a follower that is running', () => {
  const members = cluster({ life: 'dead' }, { role: 'leader' }, {});
  expect(presetLines('isolate-follower', members)).toEqual(['play isolate etcd-3']);
});

it('does not offer to isolate the leader when there is none', () => {
  expect(presetLines('isolate-leader', cluster({}, {}, {}))).toEqual([]);
});

it('repairs by healing, then starting the members that are down', () => {
  const members = cluster({ life: 'crashed' }, {}, { life: 'dead', incarnation: 0 });
  expect(presetLines('calm', members)).toEqual([
    'play heal --all',
    'play restart etcd-1',
    'play start etcd-3',
  ]);
});

it('counts a frozen leader only until a later term starts', () => {
  const frozen = { role: 'leader', life: 'frozen', term: 2 } as const;
  const elected = { role: 'leader', term: 3, leadsWithoutQuorum: true } as const;
  expect(leaderOf(cluster(frozen, { term: 2 }))).toBe('etcd-1');
  expect(leaderOf(cluster(frozen, { term: 3 }))).toBeUndefined();
  expect(leaderOf(cluster(frozen, elected))).toBe('etcd-2');
});

it.each([3, 4, 5, 6, 7, 9])('splits %i members into neighbors, whichever is leader', (count) => {
  for (let at = 0; at < count; at++) {
    const roles = Array.from({ length: count }, (_, i) => (i === at ? LEADER : {}));
    const minority = Array.from(
      { length: Math.floor((count - 1) / 2) },
      (_, i) => `etcd-${((at + i) % count) + 1}`,
    );
    const [line = ''] = presetLines('split', cluster(...roles));
    expect(line.split(' ')[2]?.split(',').toSorted()).toEqual(minority.toSorted());
  }
});

it('does not take a stale leader or a learner for a follower', () => {
  const stale = { role: 'leader', leadsWithoutQuorum: true } as const;
  const members = cluster(stale, { learner: true }, LEADER, {});
  expect(presetLines('isolate-follower', members)).toEqual(['play isolate etcd-4']);
});

it('counts only voters toward a majority, and does not restart a removed member', () => {
  const removed = { life: 'dead', ended: 'removed' } as const;
  const members = cluster(LEADER, removed, { learner: true }, {}, {});
  expect(presetLines('kill-majority', members)).toEqual(['play kill etcd-1 etcd-4']);
  expect(presetLines('split', members)).toEqual([
    'play partition etcd-1 / etcd-2,etcd-3,etcd-4,etcd-5',
  ]);
  expect(presetLines('calm', members)).toEqual(['play heal --all']);
});
