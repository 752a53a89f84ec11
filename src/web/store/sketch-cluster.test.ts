import { describe, expect, it } from 'vitest';

import { memberLine } from '#analysis/reachability/format.ts';
import { checkReachability } from '#analysis/reachability/check.ts';
import { sketchCluster, type RunningClusterSketch } from '#web/store/sketch-cluster.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';

const cells = (from: number, terms: readonly number[]): readonly LogCell[] =>
  terms.map((term, i) => ({
    index: from + i,
    term,
    kind: 'normal',
    label: '',
    committed: false,
    applied: false,
    stable: true,
  }));

/** @param logs entry terms starting at index `from`. The first member is the leader. */
function present(
  from: number,
  commit: number,
  logs: readonly (readonly number[])[],
): RunningClusterSketch | undefined {
  const members = logs.map((terms, i): MemberView => ({
    ...DEFAULT_MEMBER_VIEW,
    name: `m${i}`,
    role: i === 0 ? 'leader' : 'follower',
    term: terms.at(-1) ?? 0,
    commit,
  }));
  return sketchCluster(members, {
    from,
    to: 99,
    members: logs.map((terms, i) => ({ name: `m${i}`, cells: cells(from, terms) })),
  });
}

describe('sketch of the running cluster', () => {
  it('omits the shared log prefix and lowers the terms', () => {
    const shared = Array.from({ length: 30 }, () => 40);
    const found = present(101, 131, [
      [...shared, 41, 41],
      [...shared, 41],
      [...shared, 40],
    ]);
    expect(found).toMatchObject({ leftOut: 124, lower: 39 });
    expect(found?.drawing.map(memberLine)).toEqual([
      'm0 leader 2: 1 1 1 1 1 1 2* 2',
      'm1 term 2: 1 1 1 1 1 1 2*',
      'm2 term 1: 1 1 1 1 1 1 1*',
    ]);
  });

  it('produces a reachable state', () => {
    const found = present(1, 4, [
      [1, 1, 2, 2],
      [1, 1, 2, 2],
      [1, 1, 1],
    ]);
    expect(found).toMatchObject({ leftOut: 0, lower: 0 });
    expect(
      checkReachability(
        (found?.drawing ?? []).map((member, i) => (i === 2 ? { ...member, committed: 2 } : member)),
      ).type,
    ).toBe('possible');
  });

  it('includes all terms, marks dead members and keeps only their durable entries', () => {
    const members: readonly MemberView[] = [
      { ...DEFAULT_MEMBER_VIEW, name: 'm0', life: 'dead', role: 'leader', term: 5 },
      { ...DEFAULT_MEMBER_VIEW, name: 'm1', life: 'frozen', role: 'leader', term: 7 },
      { ...DEFAULT_MEMBER_VIEW, name: 'm2', life: 'crashed', term: 8 },
    ];
    const logs = [
      cells(1, [5, 5]).map((cell) => ({ ...cell, stable: cell.index < 2 })),
      cells(1, [5, 7]),
      cells(1, [5]),
    ];
    const found = sketchCluster(members, {
      from: 1,
      to: 9,
      members: logs.map((all, i) => ({ name: `m${i}`, cells: all })),
    });
    expect(found?.drawing.map(memberLine)).toEqual([
      'm0 term 1 dead: 1',
      'm1 leader 3: 1 3',
      'm2 term 4 dead: 1',
    ]);
  });

  it('returns undefined when the logs differ too much to sketch', () => {
    expect(present(1, 1, [Array.from({ length: 30 }, () => 1), [1]])).toBeUndefined();
  });
});
