/** A hint that names who could help names everybody whom it takes, and nobody who cannot. */
import { describe, expect, it } from 'vitest';
import type { Frame, MemberView, Remedy } from '#protocol/frame.ts';
import { english } from '#web/i18n/en/messages.ts';
import type { Milestone } from '#web/store/milestones.ts';
import { chooseHint as choose, type Hint } from '#web/app/layout/hint-choice.ts';

const member = (
  name: string,
  life: MemberView['life'],
  more: Partial<MemberView> = {},
): MemberView => ({ name, life, ...more }) as MemberView; // the rest is not looked at
/** In running time, while nobody waits, unless said otherwise. */
const chooseHint = (
  frame: Omit<Parameters<typeof choose>[0], 'playing' | 'waiting'>,
  seen: readonly Milestone[],
  more = {},
): Hint => choose({ playing: true, waiting: false, ...frame, ...more }, seen);
const noLeader = (rescue: readonly string[], remedy?: Remedy): Frame['headline'] => ({
  type: 'no-leader',
  electing: [],
  quorumPossible: false,
  rescue,
  ...(remedy && { remedy }),
});
const HEAL: Remedy = { type: 'heal' };

it('asks for all who are needed for a majority, and for the network where that is what it takes', () => {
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

it('advises the healing or thawing that helps, whatever else is cut or frozen', () => {
  const members = [member('a', 'frozen'), member('b', 'frozen'), member('c', 'up')];
  const headline = noLeader([], { type: 'thaw', member: 'b' });
  expect(chooseHint({ members, partition: [['a'], ['b', 'c']], headline }, [])).toMatchObject({
    id: 'thaw',
    who: 'b',
  });
  // Single links are cut.
  expect(chooseHint({ members, partition: [], headline: noLeader([], HEAL) }, []).id).toBe('heal');
});

it('promises no election, and advises no healing or thawing, where no majority can meet again', () => {
  const lost = ['a', 'b'].map((name) => member(name, 'dead', { isLost: true }));
  for (const life of ['up', 'frozen'] as const)
    for (const partition of [[], [['a', 'b'], ['c']]])
      expect(
        chooseHint({ members: [...lost, member('c', life)], partition, headline: noLeader([]) }, [])
          .id,
      ).toBe('quorum-gone');
});

it('does not ask to start who was removed', () => {
  const headline = { type: 'leader', leader: 'b', term: 2, commit: 5, stale: [] } as const;
  const members = [member('a', 'dead', { isLost: true }), member('b', 'up')];
  expect(chooseHint({ members, partition: [], headline }, []).id).toBe('put');
});

it('speaks of a smaller side only where one is smaller than the leader’s', () => {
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

describe('the way through the hints', () => {
  const headline = { type: 'leader', leader: 'a', term: 2, commit: 5, stale: [] } as const;
  const members = ['a', 'b', 'c'].map((name) => member(name, 'up'));
  const calm = { members, partition: [], headline };

  it('shows the election before it offers to start the old leader again', () => {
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

  it('stays until the request through the smaller side has failed', () => {
    const cut = { ...calm, partition: [['a', 'b'], ['c']] };
    expect(chooseHint(cut, ['minority'], { waiting: true }).id).toBe('write-minority');
    expect(chooseHint(cut, ['minority']).id).toBe('heal');
  });

  it('goes on in a pause, and has an end that leads further', () => {
    const seen: readonly Milestone[] = ['put', 'log', 'kill', 'cut'];
    expect(chooseHint(calm, seen).id).toBe('pause');
    expect(chooseHint(calm, [...seen, 'pause'], { playing: false }).id).toBe('step');
    expect(chooseHint(calm, [...seen, 'pause', 'step'], { playing: false }).id).toBe('run');
    expect(chooseHint(calm, [...seen, 'pause', 'step']).id).toBe('terminal');
    expect(chooseHint(calm, [...seen, 'pause', 'step', 'terminal']).id).toBe('free');
    expect(english.hints.free.action).toBeDefined();
  });
});
