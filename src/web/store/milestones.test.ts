import { expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import { suggestionFor, withMilestones } from '#web/store/milestones.ts';

const LEADER = { role: 'leader' } as const;
const DEAD = { life: 'dead' } as const;

const frameOf = (...members: Partial<MemberView>[]) => ({
  members: members.map((member) => ({ ...DEFAULT_MEMBER_VIEW, incarnation: 1, ...member })),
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
    HEALTHY,
    { ...frameOf({ ...LEADER, leadsWithoutQuorum: true }, {}, {}), partition: SIDES },
    { ...frameOf({}, LEADER, {}), partition: SIDES },
    HEALTHY,
    frameOf(DEAD, LEADER, {}),
  ].map((frame) => {
    seen = withMilestones(seen, [], frame);
    return suggestionFor(seen, frame) ?? '-';
  });
  expect(suggestions).toEqual(['kill', '-', 'restart', 'partition', '-', 'heal', '-', '-']);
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
