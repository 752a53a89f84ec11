import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { SafetyView } from '#protocol/safety.ts';
import { canCompareLogs, membersBehind } from '#web/features/log/log-agreement.ts';

const logs = (...ends: readonly (readonly [term: number, index: number])[]): MemberView[] =>
  ends.map(([lastTerm, lastIndex], at) => ({
    ...DEFAULT_MEMBER_VIEW,
    name: `etcd-${at + 1}`,
    lastTerm,
    lastIndex,
  }));

describe('membersBehind', () => {
  it('is empty if all logs end with the same entry', () => {
    expect(membersBehind(logs([2, 9], [2, 9]))).toEqual([]);
  });

  it('lists shorter logs, and longer ones that end in an older term', () => {
    expect(membersBehind(logs([2, 12], [3, 10], [3, 9]))).toEqual(['etcd-1', 'etcd-3']);
  });

  it('does not compare a single log, empty logs or separate clusters', () => {
    expect(membersBehind(logs([2, 9]))).toBeUndefined();
    expect(membersBehind(logs([0, 0], [0, 0]))).toBeUndefined();
    const separate = logs([2, 9], [2, 9]).map((each) => ({ ...each, role: 'leader' as const }));
    expect(membersBehind(separate)).toBeUndefined();
  });
});

it('does not compare logs after a guarantee of Raft is violated', () => {
  const check = (group: SafetyView['group'], state: SafetyView['state']): boolean =>
    canCompareLogs([{ group, state } as SafetyView]);
  expect(check('raft', 'violated')).toBe(false);
  expect(check('raft', 'holds')).toBe(true);
  expect(check('clients', 'violated')).toBe(true);
});
