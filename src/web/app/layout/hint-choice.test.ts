/** A recovery hint must name all the members that are needed, and none that cannot help. */
import { describe, expect, it } from 'vitest';
import type { Frame, MemberView, QuorumRemedy } from '#protocol/frame.ts';
import { english } from '#web/i18n/en/messages.ts';
import type { Milestone } from '#web/store/milestones.ts';
import { chooseHint as choose, type Hint } from '#web/app/layout/hint-choice.ts';

const member = (
  name: string,
  life: MemberView['life'],
  more: Partial<MemberView> = {},
): MemberView => ({ name, life, ...more }) as MemberView; // the other fields are unused
/** Defaults to a running simulation with no pending request. */
const chooseHint = (
  frame: Omit<Parameters<typeof choose>[0], 'playing' | 'waiting'>,
  seen: readonly Milestone[],
  more = {},
): Hint => choose({ playing: true, waiting: false, ...frame, ...more }, seen);
const noLeader = (rescue: readonly string[], remedy?: QuorumRemedy): Frame['headline'] => ({
  type: 'no-leader',
  electing: [],
  quorumPossible: false,
  rescue,
  ...(remedy && { remedy }),
});
const HEAL: QuorumRemedy = { type: 'heal' };

it('suggests restarting all members needed for a quorum, or healing the network', () => {
  const members = [
    member('a', 'dead'),
    member('b', 'dead'),
    member('c', 'dead'),
    member('d', 'dead'),
    member('e', 'up'),
  ];
  expect(chooseHint({ members, partition: [], headline: noLeader(['b', 'c']) }, [])).toEqual({
    id: 'no-quorum',
    who: 'b',
    others: ['c'],
  });
  const partition = [['a', 'b'], ['c', 'd'], ['e']];
  expect(chooseHint({ members, partition, headline: noLeader([], HEAL) }, []).id).toBe('heal');
});

it('suggests the heal or thaw that restores quorum, ignoring other faults', () => {
  const members = [member('a', 'frozen'), member('b', 'frozen'), member('c', 'up')];
  const headline = noLeader([], { type: 'thaw', member: 'b' });
  expect(chooseHint({ members, partition: [['a'], ['b', 'c']], headline }, [])).toMatchObject({
    id: 'thaw',
    who: 'b',
  });
  // Individual links are cut.
  expect(chooseHint({ members, partition: [], headline: noLeader([], HEAL) }, []).id).toBe('heal');
});

it('suggests no election, heal or thaw when quorum is permanently lost', () => {
  const lost = ['a', 'b'].map((name) => member(name, 'dead', { isLost: true }));
  for (const life of ['up', 'frozen'] as const)
    for (const partition of [[], [['a', 'b'], ['c']]])
      expect(
        chooseHint({ members: [...lost, member('c', life)], partition, headline: noLeader([]) }, [])
          .id,
      ).toBe('quorum-gone');
});

it('does not suggest restarting a removed member', () => {
  const headline = { type: 'leader', leader: 'b', term: 2, commit: 5, stale: [] } as const;
  const members = [member('a', 'dead', { isLost: true }), member('b', 'up')];
  expect(chooseHint({ members, partition: [], headline }, []).id).toBe('put');
});

it('suggests a minority write only when a side is smaller than the leader’s', () => {
  const headline = { type: 'leader', leader: 'a', term: 2, commit: 5, stale: [] } as const;
  const members = ['a', 'b', 'c'].map((name) => member(name, 'up'));
  expect(chooseHint({ members, partition: [['a', 'b'], ['c']], headline }, [])).toMatchObject({
    id: 'write-minority',
    who: 'c',
  });
  expect(
    chooseHint({ members, partition: [['a', 'b'], ['c']], headline: noLeader([], HEAL) }, []).id,
  ).toBe('heal');
});

describe('hint progression', () => {
  const headline = { type: 'leader', leader: 'a', term: 2, commit: 5, stale: [] } as const;
  const members = ['a', 'b', 'c'].map((name) => member(name, 'up'));
  const calm = { members, partition: [], headline };

  it('waits for the election before suggesting a restart of the old leader', () => {
    const electing = {
      type: 'no-leader',
      electing: ['b'],
      quorumPossible: true,
      rescue: [],
    } as const;
    const killed = [member('a', 'dead'), member('b', 'up'), member('c', 'up')];
    expect(
      chooseHint({ members: killed, partition: [], headline: electing }, ['put', 'log', 'kill']).id,
    ).toBe('wait-election');
    expect(
      chooseHint({ members: killed, partition: [], headline: { ...headline, leader: 'b' } }, [
        'put',
        'log',
        'kill',
      ]).id,
    ).toBe('restart');
  });

  it('keeps the minority write hint until the request has failed', () => {
    const cut = { ...calm, partition: [['a', 'b'], ['c']] };
    expect(chooseHint(cut, ['minority'], { waiting: true }).id).toBe('write-minority');
    expect(chooseHint(cut, ['minority']).id).toBe('heal');
  });

  it('continues while paused and ends with a hint that has an action', () => {
    const seen: readonly Milestone[] = ['put', 'log', 'kill', 'cut'];
    expect(chooseHint(calm, seen).id).toBe('pause');
    expect(chooseHint(calm, [...seen, 'pause'], { playing: false }).id).toBe('step');
    expect(chooseHint(calm, [...seen, 'pause', 'step'], { playing: false }).id).toBe('run');
    expect(chooseHint(calm, [...seen, 'pause', 'step']).id).toBe('terminal');
    expect(chooseHint(calm, [...seen, 'pause', 'step', 'terminal']).id).toBe('free');
    expect(english.hints.free.action).toBeDefined();
  });
});
