import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { leaderTally } from '#protocol/tally.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const PUT = 'etcdctl --endpoints=127.0.0.1:2379 put x pear &';

/** Returns the frame after running lines on five members that etcd-1 leads. */
async function after(...lines: readonly string[]): Promise<Frame> {
  const page = await new Page(new FakeStorage()).boot();
  for (const line of ['play new --nodes 5 --seed 7', 'play timeout etcd-1; sleep 0.3', ...lines])
    await page.run(line, 60_000_000);
  return page.frame;
}

const slow = (direction: '<' | '>'): string =>
  [3, 4, 5]
    .map((n) => (direction === '>' ? `etcd-1 '>' etcd-${n}` : `etcd-${n} '>' etcd-1`))
    .map((link) => `play link ${link} --latency 400ms`)
    .join('; ');

describe("a leader's tally", () => {
  it('rests on the election, and then on the last write', async () => {
    expect((await after()).tallies).toMatchObject([
      { member: 'etcd-1', subject: 'vote', counted: 3, voters: 5, outcome: 'reached' },
    ]);
    expect((await after(PUT, 'sleep 0.3')).tallies).toMatchObject([
      { entry: { label: 'x=pear' }, counted: 5, quorum: 3, outcome: 'reached' },
    ]);
  });

  it('does not count a copy until its acknowledgment arrives', async () => {
    const { tallies } = await after(slow('<'), PUT, 'sleep 0.1');
    expect(tallies).toMatchObject([{ counted: 2, uncounted: 3 }]);
    expect(tallies?.[0]?.outcome).toBeUndefined();
  });

  it('names the same entry as the messages that carry it', async () => {
    const { tallies, messages } = await after(slow('>'), PUT, 'sleep 0.1');
    expect(tallies).toMatchObject([{ counted: 2, uncounted: 0 }]);
    expect(messages.find(({ entries }) => entries > 0)?.carried).toEqual([tallies?.[0]?.entry]);
  });

  it('does not count a wiped member, whose log is empty', async () => {
    const { tallies, members } = await after(
      PUT,
      'sleep 0.3',
      'play wipe etcd-3 etcd-4; play restart etcd-3; play kill etcd-5; rm -rf etcd-5.etcd; sleep 0.5',
    );
    expect(members.slice(2)).toMatchObject(
      [3, 4, 5].map(() => ({ lastIndex: 0, log: { cells: [] } })),
    );
    expect(tallies).toBeUndefined();
    expect((await after(PUT, 'sleep 0.3', 'play wipe etcd-5')).tallies).toMatchObject([
      { counted: 4, uncounted: 0 },
    ]);
  });

  it('shows no old success once the leader is cut off', async () => {
    expect((await after('play isolate etcd-1')).tallies).toBeUndefined();
  });

  it('counts the confirmations of a pending read', async () => {
    const { tallies } = await after(slow('<'), PUT.replace('put x pear', 'get x'), 'sleep 0.1');
    expect(tallies).toMatchObject([{ subject: 'read', counted: 2, quorum: 3 }]);
  });
});

it('badges a member while it is down, and for a while after it starts', async () => {
  const { members } = await after(
    'play kill etcd-2; play restart etcd-2; sleep 5.1',
    'play kill etcd-3 etcd-4 --power-loss; play restart etcd-4; play kill etcd-5; rm -rf etcd-5.etcd',
  );
  expect(members.map(({ badge }) => badge)).toEqual([
    undefined,
    undefined,
    'power-loss',
    'power-cycled',
    'wiped',
  ]);
});

it('counts the votes of two leaders against their own configurations', () => {
  const members = ['d', 'b', 'b', 'd', 'd'].map((vote, at): MemberView => {
    const name = 'abcde'.charAt(at);
    return { ...DEFAULT_MEMBER_VIEW, name, vote, role: vote === name ? 'leader' : 'follower' };
  });
  const sizeOn = ({ vote }: MemberView): number => (vote === 'b' ? 3 : 5);
  const tallies = members
    .filter(({ role }) => role === 'leader')
    .map((leader) => {
      const size = sizeOn(leader);
      return leaderTally({
        leader,
        voters: members.slice(0, size),
        size,
        sizeOn,
        isCutOff: () => false,
      });
    });
  expect(tallies).toMatchObject([
    { member: 'b', counted: 2, voters: 3 },
    { member: 'd', counted: 3, voters: 5 },
  ]);
});

/** Returns the tally of `a`, which leads term 4 with the voters `b` and `c`. */
function tallyOf(a: Partial<MemberView>, b: Partial<MemberView>, sizeOnOthers = 3) {
  const base = { ...DEFAULT_MEMBER_VIEW, term: 4, vote: 'a' };
  const leader: MemberView = { ...base, name: 'a', role: 'leader', ...a };
  const voters = [leader, { ...base, name: 'b', ...b }, { ...base, name: 'c', term: 3 }];
  const sizeOn = (each: MemberView): number => (each === leader ? 3 : sizeOnOthers);
  return leaderTally({ leader, voters, size: 3, sizeOn, isCutOff: () => false });
}

describe('the tally of a leader of three', () => {
  it('counts only the votes of its own term and configuration', () => {
    expect(tallyOf({}, {})).toMatchObject({ counted: 2, uncounted: 0, voters: 3 });
    expect(tallyOf({}, {}, 5)).toBeUndefined();
  });

  it('shows its win if it has only old entries that every voter has', () => {
    const cell = { index: 1, term: 1, kind: 'normal', label: 'x=fig', stable: true } as const;
    const log = {
      ...DEFAULT_MEMBER_VIEW.log,
      cells: [{ ...cell, committed: false, applied: false }],
    };
    const leader: MemberView = {
      ...DEFAULT_MEMBER_VIEW,
      name: 'a',
      vote: 'a',
      role: 'leader',
      log,
    };
    const voters = [leader, { ...leader, name: 'b', role: 'follower' } as const];
    const tally = leaderTally({ leader, voters, size: 3, sizeOn: () => 3, isCutOff: () => false });
    expect(tally).toMatchObject({ subject: 'vote', outcome: 'reached' });
  });

  it('shows its win even if a voter voted again for a second leader', () => {
    expect(tallyOf({ leadsWithoutQuorum: true }, { role: 'leader', vote: 'b' })?.counted).toBe(2);
  });

  it("neither counts a learner nor commits an earlier term's entry on a majority", () => {
    const cell = { index: 2, term: 2, kind: 'empty', label: '', stable: true } as const;
    const log = {
      ...DEFAULT_MEMBER_VIEW.log,
      cells: [{ ...cell, committed: false, applied: false }],
    };
    const peer = {
      state: 'replicate',
      match: 2,
      next: 3,
      inflight: 0,
      paused: false,
      active: true,
    } as const;
    const progress = [
      { ...peer, name: 'b' },
      { ...peer, name: 'learner' },
    ];
    expect(tallyOf({ log, progress }, { log })).toMatchObject({
      term: 2,
      counted: 2,
      quorum: 2,
      outcome: 'earlier-term',
    });
  });
});
