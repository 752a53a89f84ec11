import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { PARTITION_PRESETS, presetLines } from '#web/store/presets.ts';
import { keepsQuorum } from '#web/features/menus/partition-sides.ts';
import { partitionGroups } from '#web/features/menus/cluster-view-menu.ts';
import { english } from '#i18n/en/page.ts';

const cluster = (...changes: readonly Partial<MemberView>[]): readonly MemberView[] =>
  changes.map((change, at) => ({ ...DEFAULT_MEMBER_VIEW, name: `etcd-${at + 1}`, ...change }));

const survives = (members: readonly MemberView[]): readonly boolean[] =>
  PARTITION_PRESETS.flatMap((preset) => presetLines(preset, members)).map((line) =>
    keepsQuorum(line, { members }),
  );

describe('partition presets', () => {
  it('keep a quorum in a healthy cluster of three', () => {
    expect(survives(cluster({ role: 'leader' }, {}, {}))).toEqual([true, true, true]);
  });

  it('leave no quorum if one of three members is down', () => {
    expect(survives(cluster({ life: 'dead' }, { role: 'leader' }, {}))).toEqual([
      false,
      false,
      false,
    ]);
  });

  it('differ if one of five members is down', () => {
    const members = cluster({ role: 'leader' }, {}, {}, {}, { life: 'dead' });
    expect(survives(members)).toEqual([true, true, false]);
  });

  it('do not count learners', () => {
    expect(survives(cluster({ role: 'leader' }, { learner: true }))).toEqual([true, true]);
  });
});

it('the partition menu offers a restart only if every split would stop the cluster', () => {
  const firstItem = (members: readonly MemberView[]) =>
    partitionGroups({ members } as Frame, english)[0]?.[0];
  const down = { life: 'dead', incarnation: 1 } as const;
  expect(firstItem(cluster(down, { role: 'leader' }, {}))).toMatchObject({
    text: 'Restart etcd-1 first, to keep a majority',
    line: 'play restart etcd-1',
  });
  expect(firstItem(cluster(down, { role: 'leader' }, {}, {}, {}))?.id).toBe('isolate-leader');
});

it('the partition menu does not count removed members', () => {
  const removed = { life: 'dead', ended: 'removed' } as const;
  const members = cluster({ role: 'leader' }, {}, {}, removed, removed);
  expect(partitionGroups({ members } as Frame, english).flat()).toContainEqual(
    expect.objectContaining({ text: 'Split into groups of 1 and 2' }),
  );
});
