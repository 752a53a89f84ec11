import { expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import { activeLeaderOf, presetLines } from '#web/store/presets.ts';

const cluster = (...members: Partial<MemberView>[]): MemberView[] =>
  members.map((member, at) => ({
    ...DEFAULT_MEMBER_VIEW,
    name: `etcd-${at + 1}`,
    incarnation: 1,
    ...member,
  }));

it('prefers the leader with a quorum to a stale one', () => {
  const stale = { role: 'leader', term: 2, leadsWithoutQuorum: true } as const;
  expect(activeLeaderOf(cluster(stale, { role: 'leader', term: 3 }, {}))).toBe('etcd-2');
  expect(activeLeaderOf(cluster(stale, {}, {}))).toBe('etcd-1');
  expect(activeLeaderOf(cluster({ role: 'leader', life: 'dead' }, {}, {}))).toBeUndefined();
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
