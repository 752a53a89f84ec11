import { expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import { suggestionFor, withMilestones } from '#web/store/milestones.ts';

const LEADER = { role: 'leader' } as const;
const DEAD = { life: 'dead' } as const;

const frameOf = (...members: Partial<MemberView>[]) => ({
  members: members.map((member, at) => ({
    ...DEFAULT_MEMBER_VIEW,
    name: `etcd-${at + 1}`,
    incarnation: 1,
    ...member,
  })),
  headline: { type: 'booting' } as const,
  links: [],
  partition: [],
  isRewound: false,
});
const HEALTHY = frameOf(LEADER, {}, {});
const SIDES = [['etcd-1'], ['etcd-2', 'etcd-3']];

it('suggests one action at a time, and none during an election', () => {
  expect(suggestionFor([], HEALTHY)).toBe('put');
  let seen: readonly string[] = ['put'];
  const suggestions = [
    HEALTHY,
    frameOf(DEAD, {}, {}),
    frameOf(DEAD, LEADER, {}),
    frameOf({ incarnation: 2, applied: 9 }, { ...LEADER, lastIndex: 10 }, {}),
    HEALTHY,
    { ...HEALTHY, partition: SIDES },
    { ...frameOf({ ...LEADER, leadsWithoutQuorum: true }, {}, {}), partition: SIDES },
    { ...frameOf({}, LEADER, {}), partition: SIDES },
    { ...frameOf({ revision: 2 }, { ...LEADER, revision: 3 }, {}), partition: SIDES },
    HEALTHY,
    frameOf(DEAD, LEADER, {}),
  ].map((frame) => {
    seen = withMilestones(seen, [], frame);
    return suggestionFor(seen, frame) ?? '-';
  });
  expect(suggestions).toEqual([
    'kill',
    '-',
    'restart',
    '-',
    'partition',
    '-',
    '-',
    'putAgain',
    'heal',
    'course',
    '-',
  ]);
});

it('suggests no write if the cut leaves every member with the leader', () => {
  const links = [{ from: 'etcd-2', to: 'etcd-3', cut: true, note: '' }];
  expect(suggestionFor(['put', 'kill'], { ...HEALTHY, links })).toBe('heal');
});

it.each([
  ['two voters', frameOf(LEADER, {}, { learner: true })],
  ['a frozen member', frameOf(LEADER, {}, { life: 'frozen' })],
  ['a wiped member', frameOf(LEADER, {}, { ...DEAD, isLost: true })],
])('suggests no fault that would cost the quorum of a cluster with %s', (_, frame) => {
  expect(suggestionFor(['put'], frame)).toBeUndefined();
});

it('does not take a member that has not started yet for a killed one', () => {
  expect(withMilestones([], [], frameOf({ ...DEAD, incarnation: 0 }))).toEqual([]);
});

it('suggests restoring the quorum only if restarts can do that', () => {
  const suggest = (...rescue: string[]) =>
    suggestionFor([], {
      ...frameOf(DEAD, DEAD, {}),
      headline: { type: 'no-leader', electing: [], quorumPossible: false, rescue },
    });
  expect(suggest('etcd-1')).toBe('restoreQuorum');
  expect(suggest()).toBeUndefined();
});
