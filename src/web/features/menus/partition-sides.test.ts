import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import { PARTITION_PRESETS, presetLines } from '#web/store/presets.ts';
import { keepsQuorum, sidesOf } from '#web/features/menus/partition-sides.ts';

const cluster = (...changes: readonly Partial<MemberView>[]): readonly MemberView[] =>
  changes.map((change, at) => ({ ...DEFAULT_MEMBER_VIEW, name: `etcd-${at + 1}`, ...change }));

const survives = (members: readonly MemberView[]): readonly boolean[] =>
  PARTITION_PRESETS.flatMap((preset) => presetLines(preset, members)).map((line) =>
    keepsQuorum(sidesOf(line, members)),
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
