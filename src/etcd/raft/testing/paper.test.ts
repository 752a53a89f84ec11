/** Tests each rule in sections 5.1 to 5.4.2 of the Raft paper. */

import { describe, expect, it } from 'vitest';
import { NO_NODE } from '#base/brand.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { RoleType } from '#etcd/raft/state.ts';
import {
  entriesOf,
  entry,
  TestNode,
  msgApp,
  msgAppResp,
  msgHeartbeat,
  msgReject,
  msgSnap,
  msgVote,
  msgVoteResp,
  sentTo,
  snapshotAt,
  type TestNodeOptions,
} from '#etcd/raft/testing/build.ts';
import { id, Network } from '#etcd/raft/testing/network.ts';

/**
 * Creates a node in the given role with log terms 1 and 2. Its term is 2, or 3 for a candidate or
 * leader.
 */
function inRole(role: RoleType, start: TestNodeOptions = {}): TestNode {
  const lone = new TestNode({
    log: [1, 2],
    commit: 1,
    applied: 1,
    ...start,
    config: { preVote: role === 'pre-candidate', ...start.config },
  });
  if (role === 'leader') lone.lead();
  else if (role !== 'follower') {
    lone.node.campaign();
    lone.flush();
  }
  expect(lone.status.role).toBe(role);
  return lone;
}
const ROLES: readonly RoleType[] = ['follower', 'pre-candidate', 'candidate', 'leader'];

describe('§5.1 terms', () => {
  it.each(ROLES)('a %s that sees a higher term updates its own and becomes follower', (role) => {
    const lone = inRole(role);
    lone.step(msgApp({ from: 2, term: 9 }, 2, 2));
    expect(lone.status).toMatchObject({ role: 'follower', term: 9, lead: id(2), vote: NO_NODE });
    expect(lone.eventsOf('became-follower').at(-1)).toMatchObject({
      reason: 'higher-term',
      lead: id(2),
    });
  });

  it.each(ROLES)('a %s adopts the higher term of a vote request, with no leader', (role) => {
    const lone = inRole(role);
    lone.step(msgVote('MsgVote', { from: 2, term: 9 }, 8, 2));
    expect(lone.status).toMatchObject({ role: 'follower', term: 9, lead: NO_NODE, vote: id(2) });
  });

  it.each(ROLES)('a %s rejects a request with a stale term without changing state', (role) => {
    const lone = inRole(role);
    const { term: own, role: before, lead, vote } = lone.status;
    const sent = lone.step(
      msgApp({ from: 2, term: 1 }, 1, 1, [entry(1, 2)], 2),
      msgHeartbeat({ from: 2, term: 1 }, 2),
      msgVote('MsgVote', { from: 2, term: 1 }, 9, 9),
      msgSnap({ from: 2, term: 1 }, snapshotAt(9, 1, [1, 2, 3])),
    );
    expect(lone.status).toMatchObject({ term: own, role: before, lead, vote });
    // With pre-vote enabled, the stale leader is notified of the newer term. See the handling of
    // lower terms.
    const responds = role === 'pre-candidate';
    expect(sent.map(({ type }) => type)).toEqual(responds ? ['MsgAppResp', 'MsgAppResp'] : []);
    expect(lone.eventsOf('lower-term-ignored')).toHaveLength(responds ? 2 : 4);
  });
});

describe('§5.1 with rejectStaleTerms', () => {
  const config = { rejectStaleTerms: true };

  it.each(ROLES)('a %s answers each stale request with a rejection in its own term', (role) => {
    const lone = inRole(role, { config });
    const { term, role: before, lead, vote } = lone.status;
    const sent = lone.step(
      msgApp({ from: 2, term: 1 }, 1, 1, [entry(1, 2)], 2),
      msgHeartbeat({ from: 2, term: 1 }, 2),
      msgSnap({ from: 2, term: 1 }, snapshotAt(9, 1, [1, 2, 3])),
      msgVote('MsgVote', { from: 2, term: 1 }, 9, 9),
    );
    expect(lone.status).toMatchObject({ term, role: before, lead, vote });
    expect(sent).toMatchObject(
      ['MsgAppResp', 'MsgAppResp', 'MsgAppResp', 'MsgVoteResp'].map((type) => ({
        type,
        to: id(2),
        term,
        reject: true,
      })),
    );
  });

  it.each(ROLES)('a %s does not answer a stale response', (role) => {
    const stale = { from: 2, term: 1 };
    const responses = [
      msgAppResp(stale, 1),
      msgReject(stale, 0, 0, 0),
      msgVoteResp('MsgVoteResp', stale, true),
    ];
    expect(inRole(role, { config }).step(...responses)).toEqual([]);
  });

  it('a leader does not take a late rejection of its earlier term for a log mismatch', () => {
    const lone = inRole('leader', { config });
    expect(lone.step(msgReject({ from: 2, term: lone.status.term }, 0, 0, 0))).toEqual([]);
    expect(lone.eventsOf('append-rejection-received')).toEqual([]);
  });

  it('a candidate counts a vote that follows a late rejection from the same voter', () => {
    const lone = inRole('candidate', { config });
    const voter = { from: 2, term: lone.status.term };
    lone.step(msgVoteResp('MsgVoteResp', voter, true), msgVoteResp('MsgVoteResp', voter));
    expect(lone.status.role).toBe('leader');
  });
});

describe.each([true, false])('§5.2 with paperElections = %s', (paperElections) => {
  const config = { paperElections };
  const later = { from: 2, term: 9 };
  const outdated = msgVote('MsgVote', later, 1, 1);

  /** Returns whether a message resets a timer that has run for 3 of its 99 ticks. */
  function resetsTimer(role: RoleType, message: Message): boolean {
    const lone = inRole(role, { config });
    lone.node.setRandomizedElectionTimeout(99);
    for (let i = 0; i < 3; i++) lone.node.tick();
    lone.step(message);
    const isReset = lone.status.randomizedElectionTimeout !== 99;
    expect(lone.status).toMatchObject({
      role: 'follower',
      term: 9,
      electionElapsed: isReset ? 0 : 3,
    });
    return isReset;
  }

  it.each(ROLES)('a higher term alone resets the timer of a %s only as the rules say', (role) => {
    for (const message of [outdated, msgVoteResp('MsgVoteResp', later, true)])
      expect(resetsTimer(role, message)).toBe(!paperElections || role === 'leader');
  });

  it.each(ROLES)('a %s resets its timer for a granted vote or a new leader', (role) => {
    for (const message of [msgVote('MsgVote', later, 8, 2), msgApp(later, 2, 2)])
      expect(resetsTimer(role, message)).toBe(true);
  });

  it('a candidate that a majority rejects stays a candidate only in the paper', () => {
    const lone = inRole('candidate', { config });
    lone.step(...[2, 3].map((from) => msgVoteResp('MsgVoteResp', { from, term: 3 }, true)));
    expect(lone.status.role).toBe(paperElections ? 'candidate' : 'follower');
  });

  it('a follower that knows the leader grants its unused vote only in the paper', () => {
    const lone = inRole('follower', { config });
    lone.step(msgApp({ from: 3, term: 9 }, 2, 2));
    expect(lone.step(outdated)).toMatchObject([{ reject: true }]);
    expect(lone.step(msgVote('MsgVote', later, 2, 2))).toMatchObject([{ reject: !paperElections }]);
    expect(lone.status.lead).toBe(id(3));
  });
});

describe('§5.2 leader election', () => {
  it('servers start up as followers', () => {
    expect(new TestNode().status.role).toBe('follower');
  });

  it('a leader sends periodic heartbeats to all followers', () => {
    const lone = inRole('leader', { config: { heartbeatTicks: 3 } });
    for (let i = 0; i < 2; i++) lone.node.tick();
    expect(lone.flush()).toEqual([]);
    lone.node.tick();
    const sent = lone.flush();
    expect(sent.map(({ type, to }) => [type, to])).toEqual([
      ['MsgHeartbeat', id(2)],
      ['MsgHeartbeat', id(3)],
    ]);
  });

  it('a follower that times out increments its term, votes for itself and requests votes in parallel', () => {
    const lone = inRole('follower');
    for (let i = 0; i < 20; i++) lone.node.tick();
    expect(lone.status).toMatchObject({ role: 'candidate', term: 3, vote: id(1) });
    const sent = lone.flush();
    expect(sent).toEqual([
      msgVote('MsgVote', { from: 1, to: 2, term: 3 }, 2, 2),
      msgVote('MsgVote', { from: 1, to: 3, term: 3 }, 2, 2),
    ]);
    expect(lone.eventsOf('election-started')[0]).toMatchObject({
      reason: 'timeout',
      ticks: lone.eventsOf('election-timeout-drawn')[0]?.ticks,
    });
  });

  it('a follower stays a follower while it receives messages from a leader or grants votes', () => {
    for (const hear of [msgHeartbeat({ from: 2, term: 2 }), msgApp({ from: 2, term: 2 }, 2, 2)]) {
      const lone = inRole('follower');
      for (let i = 0; i < 100; i++) {
        lone.node.tick();
        if (i % 9 === 0) lone.step(hear);
      }
      expect(lone.status).toMatchObject({ role: 'follower', term: 2 });
    }
    const voter = inRole('follower');
    for (let i = 0; i < 9; i++) voter.node.tick();
    voter.step(msgVote('MsgVote', { from: 2, term: 2 }, 2, 2));
    expect(voter.status).toMatchObject({ vote: id(2), electionElapsed: 0 });
  });

  it.each([
    [1, [], 'leader'],
    [3, [true], 'leader'],
    [3, [false], 'candidate'],
    [3, [], 'candidate'],
    [3, [false, false], 'follower'],
    [5, [true, true], 'leader'],
    [5, [true, false], 'candidate'],
    [5, [true, false, false], 'candidate'],
    [5, [false, false, false], 'follower'],
    [5, [true], 'candidate'],
  ] as const)(
    'with %i voters, a self-vote and responses %o, the node ends as %s (majority rule)',
    (n, answers, role) => {
      const voters = Array.from({ length: n }, (_, i) => i + 1);
      const lone = new TestNode({ voters });
      lone.node.campaign();
      lone.flush();
      for (const [i, granted] of answers.entries())
        lone.step(msgVoteResp('MsgVoteResp', { from: i + 2, term: 1 }, !granted));
      expect(lone.status).toMatchObject({ role, term: 1 });
    },
  );

  it("only each voter's first response counts", () => {
    const lone = new TestNode({ voters: [1, 2, 3, 4, 5] });
    lone.node.campaign();
    lone.flush();
    lone.step(
      msgVoteResp('MsgVoteResp', { from: 2, term: 1 }),
      msgVoteResp('MsgVoteResp', { from: 2, term: 1 }),
    );
    expect(lone.status.role).toBe('candidate');
    lone.step(
      msgVoteResp('MsgVoteResp', { from: 3, term: 1 }, true),
      msgVoteResp('MsgVoteResp', { from: 3, term: 1 }),
    );
    expect(lone.status.role).toBe('candidate');
  });

  it('each server votes for at most one candidate in a term, first come first served', () => {
    const lone = new TestNode();
    expect(lone.step(msgVote('MsgVote', { from: 2, term: 1 }, 0, 0))).toEqual([
      msgVoteResp('MsgVoteResp', { from: 1, to: 2, term: 1 }),
    ]);
    expect(lone.step(msgVote('MsgVote', { from: 3, term: 1 }, 0, 0))).toEqual([
      msgVoteResp('MsgVoteResp', { from: 1, to: 3, term: 1 }, true),
    ]);
    expect(lone.eventsOf('vote-rejected')[0]).toMatchObject({
      reason: 'voted-for-other',
      vote: id(2),
      peer: id(3),
    });
    // A repeated request gets the same response, because the first may have been lost.
    expect(lone.step(msgVote('MsgVote', { from: 2, term: 1 }, 0, 0))).toEqual([
      msgVoteResp('MsgVoteResp', { from: 1, to: 2, term: 1 }),
    ]);
  });

  it('a vote survives a restart', () => {
    const lone = new TestNode({ term: 4, vote: 2 });
    expect(lone.step(msgVote('MsgVote', { from: 3, term: 4 }, 0, 0))).toEqual([
      msgVoteResp('MsgVoteResp', { from: 1, to: 3, term: 4 }, true),
    ]);
  });

  it.each(['candidate', 'pre-candidate'] as const)(
    'a %s becomes a follower on a message from a leader in its term',
    (role) => {
      for (const hear of [
        msgApp({ from: 2, term: role === 'candidate' ? 3 : 2 }, 2, 2),
        msgHeartbeat({ from: 2, term: role === 'candidate' ? 3 : 2 }),
        msgSnap({ from: 2, term: role === 'candidate' ? 3 : 2 }, snapshotAt(9, 2, [1, 2, 3])),
      ]) {
        const lone = inRole(role);
        lone.step(hear);
        expect(lone.status).toMatchObject({ role: 'follower', lead: id(2), term: hear.term });
        expect(lone.eventsOf('became-follower').at(-1)).toMatchObject({
          reason: 'leader-of-this-term',
        });
      }
    },
  );

  it('a candidate that times out starts a new election in a new term', () => {
    const lone = inRole('candidate');
    for (let i = 0; i < 20; i++) lone.node.tick();
    expect(lone.status).toMatchObject({ role: 'candidate', term: 4, vote: id(1) });
  });

  it('randomized election timeouts cover the whole fixed interval', () => {
    const drawn = new Set<number>();
    for (let seed = 1; seed <= 300; seed++)
      drawn.add(new TestNode({ seed }).status.randomizedElectionTimeout);
    expect([...drawn].sort((a, b) => a - b)).toEqual([10, 11, 12, 13, 14, 15, 16, 17, 18, 19]);
  });

  it.each(['follower', 'candidate'] as const)(
    'a %s picks a new timeout when it starts an election',
    (role) => {
      const lone = inRole(role);
      const before = lone.eventsOf('election-timeout-drawn').length;
      lone.node.campaign();
      expect(lone.eventsOf('election-timeout-drawn')).toHaveLength(before + 1);
    },
  );

  it('the active timeout is always the last one picked', () => {
    const lone = inRole('follower');
    const inForce = new Set<number>();
    for (let i = 0; i < 20; i++) {
      lone.node.campaign();
      expect(lone.status.randomizedElectionTimeout).toBe(
        lone.eventsOf('election-timeout-drawn').at(-1)?.ticks,
      );
      inForce.add(lone.status.randomizedElectionTimeout);
    }
    expect(inForce.size).toBeGreaterThan(3);
  });

  it.each(ROLES)('a %s resets its election timer on becoming a follower', (role) => {
    const lone = inRole(role);
    lone.node.setRandomizedElectionTimeout(19);
    for (let i = 0; i < 5; i++) lone.node.tick();
    expect(lone.status.electionElapsed).toBe(5);
    // A higher term, but the stale log gets no vote.
    lone.node.step(msgVote('MsgVote', { from: 2, term: 9 }, 1, 1));
    expect(lone.status).toMatchObject({
      role: 'follower',
      term: 9,
      vote: NO_NODE,
      electionElapsed: 0,
    });
  });

  it.each(['candidate', 'leader'] as const)(
    'a follower resets its election timer on becoming %s',
    (role) => {
      const lone = inRole('follower');
      lone.node.setRandomizedElectionTimeout(19);
      for (let i = 0; i < 5; i++) lone.node.tick();
      lone.node.campaign();
      expect(lone.status.electionElapsed).toBe(0);
      for (let i = 0; i < 5; i++) lone.node.tick();
      if (role === 'leader') lone.step(msgVoteResp('MsgVoteResp', { from: 2, term: 3 }));
      expect(lone.status).toMatchObject({ role, electionElapsed: role === 'leader' ? 0 : 5 });
    },
  );

  it('random timeouts make split votes rare', () => {
    let conflicts = 0;
    for (let seed = 1; seed <= 200; seed++) {
      const timeouts = [1, 2, 3, 4, 5].map(
        (n) =>
          new TestNode({ self: n, voters: [1, 2, 3, 4, 5], seed: seed * 10 + n }).status
            .randomizedElectionTimeout,
      );
      const first = Math.min(...timeouts);
      if (timeouts.filter((ticks) => ticks === first).length > 1) conflicts += 1;
    }
    expect(conflicts / 200).toBeLessThan(0.45);
  });
});

describe('§5.3 log replication', () => {
  it('a leader appends a proposal to its log and sends it to all followers in parallel', () => {
    const lone = inRole('leader');
    lone.step(msgAppResp({ from: 2, term: 3 }, 3), msgAppResp({ from: 3, term: 3 }, 3));
    lone.node.propose(utf8('some data'));
    const sent = lone.flush();
    for (const to of [2, 3])
      expect(sentTo(sent, to, 'MsgApp')).toEqual([
        msgApp({ from: 1, to, term: 3 }, 3, 3, [entry(3, 4, 'some data')], 3),
      ]);
    expect(lone.logTerms).toEqual([1, 2, 3, 3]);
  });

  it('an entry is committed and applied once a majority has it', () => {
    const net = new Network([1, 2, 3]);
    net.elect(1);
    net.isolate(3);
    net.propose(1, 'x');
    expect(net.peer(1).applied).toEqual(['x']);
    expect(net.peer(3).applied).toEqual([]);
    expect(net.peer(1).events.findLast(({ type }) => type === 'commit-advanced')).toMatchObject({
      reason: 'quorum',
      acks: [id(1), id(2)],
    });
  });

  it.each([
    [1, [], true],
    [3, [], false],
    [3, [2], true],
    [3, [2, 3], true],
    [5, [2], false],
    [5, [2, 3], true],
    [5, [2, 3, 4, 5], true],
  ] as const)(
    'with %i voters and acknowledgments from %o, the entry is committed: %s',
    (n, acks, isCommitted) => {
      const lone = new TestNode({ voters: Array.from({ length: n }, (_, i) => i + 1) }).lead();
      for (const from of acks) lone.step(msgAppResp({ from, term: 1 }, 1));
      expect(lone.status.commit).toBe(isCommitted ? 1 : 0);
    },
  );

  it.each([[[] as number[]], [[2]], [[1, 2]], [[1]]])(
    'committing an entry commits all preceding ones, including those of earlier terms: %o',
    (log) => {
      const lone = new TestNode({ log, term: 2 }).lead();
      lone.node.propose(utf8('x'));
      lone.flush();
      lone.step(msgAppResp({ from: 2, term: 3 }, log.length + 2));
      expect(lone.status.commit).toBe(log.length + 2);
      expect(lone.status.applied).toBe(log.length + 2);
    },
  );

  it('followers learn the commit index from later messages and apply in log order', () => {
    const lone = new TestNode();
    lone.step(msgApp({ from: 2, term: 1 }, 0, 0, entriesOf(1, [1, 1, 1]), 1));
    expect(lone.status.commit).toBe(1);
    lone.step(msgHeartbeat({ from: 2, term: 1 }, 2));
    expect(lone.status.commit).toBe(2);
    lone.step(msgApp({ from: 2, term: 1 }, 1, 3, [], 9));
    expect(lone.status.commit).toBe(3);
    expect(lone.eventsOf('applied').map(({ index }) => index)).toEqual([1, 2, 3]);
  });

  it('the leader retries a rejected append from an earlier entry', () => {
    const lone = inRole('leader');
    const [probe] = sentTo(lone.step(msgReject({ from: 2, term: 3 }, 2, 0, 0)), 2, 'MsgApp');
    expect(probe).toMatchObject({ logTerm: 0, index: 0 });
    expect(probe?.entries).toHaveLength(3);
  });

  it.each([
    // previous term and index; accepted?
    [0, 0, true],
    [1, 1, true],
    [2, 2, true],
    [1, 2, false],
    [3, 3, false],
    [9, 9, false],
  ])(
    'a follower accepts entries only if it has the previous one: term %i, index %i',
    (logTerm, index, isAccepted) => {
      const lone = new TestNode({ log: [1, 2] });
      const [answer] = sentTo(
        lone.step(msgApp({ from: 2, term: 9 }, logTerm, index)),
        2,
        'MsgAppResp',
      );
      expect(answer).toMatchObject(isAccepted ? { reject: false, index } : { reject: true, index });
      if (!isAccepted) expect(lone.eventsOf('append-rejected')).toHaveLength(1);
    },
  );

  it.each([
    [2, 2, [3], [1, 2, 3]],
    [1, 1, [3, 4], [1, 3, 4]],
    [0, 0, [1], [1, 2]],
    [0, 0, [3], [3]],
    [1, 1, [2], [1, 2]],
  ])(
    'a follower overwrites only conflicting entries: previous %i/%i, entries %o',
    (logTerm, index, terms, expected) => {
      const lone = new TestNode({ log: [1, 2], term: 4 });
      lone.step(msgApp({ from: 2, term: 4 }, logTerm, index, entriesOf(index + 1, terms)));
      expect(lone.logTerms).toEqual(expected);
    },
  );

  it('a leader makes any follower’s log match its own (figure 7)', () => {
    const leaderLog = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
    const followers = [
      [1, 1, 1, 4, 4, 5, 5, 6, 6],
      [1, 1, 1, 4],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
      [1, 1, 1, 4, 4, 4, 4],
      [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];
    for (const log of followers) {
      const net = new Network([]);
      const nodes = [leaderLog, log, [] as number[]].map(
        (terms, i) => new TestNode({ self: i + 1, log: terms, term: 7, commit: 0 }),
      );
      net.filter = () => true;
      const [leader, follower, voter] = nodes;
      if (leader === undefined || follower === undefined || voter === undefined)
        throw new Error('three nodes');
      leader.node.campaign();
      // The third node only votes. The test concerns the first two.
      const queue: Message[] = leader.flush();
      leader.node.propose(EMPTY_BYTES);
      for (let i = 0; i < 500; i++) {
        const message = queue.shift();
        if (message === undefined) break;
        queue.push(...(nodes[Number(message.to) - 1]?.step(message) ?? []));
      }
      expect(leader.status.role).toBe('leader');
      expect(follower.logTerms).toEqual(leader.logTerms);
    }
  });
});

describe('§5.4.1 election restriction', () => {
  it.each([
    [[1], 1, 1, true],
    [[1], 1, 2, true],
    [[1, 1], 1, 1, false],
    [[1], 2, 1, true],
    [[1], 2, 2, true],
    [[1, 1], 2, 1, true],
    [[2], 1, 1, false],
    [[2], 1, 2, false],
    [[2, 1 + 1], 1, 9, false],
  ])(
    'a voter with log %o votes for a candidate with last entry %i/%i: %s',
    (log, logTerm, index, isGranted) => {
      const lone = new TestNode({ log, term: 3 });
      const [answer] = sentTo(
        lone.step(msgVote('MsgVote', { from: 2, term: 4 }, logTerm, index)),
        2,
        'MsgVoteResp',
      );
      expect(answer?.reject).toBe(!isGranted);
      if (!isGranted) expect(lone.eventsOf('vote-rejected')[0]?.reason).toBe('log-not-up-to-date');
    },
  );

  it('the request carries the candidate’s last entry', () => {
    for (const log of [[1], [1, 2], [1, 2, 2]]) {
      const lone = new TestNode({ log });
      lone.node.campaign();
      expect(sentTo(lone.flush(), 2, 'MsgVote')).toEqual([
        msgVote(
          'MsgVote',
          { from: 1, to: 2, term: (log.at(-1) ?? 0) + 1 },
          log.at(-1) ?? 0,
          log.length,
        ),
      ]);
    }
  });
});

describe('§5.4.2 committing entries from previous terms', () => {
  it.each([
    [1, 0],
    [2, 0],
    [3, 3],
  ])(
    'with log terms 1, 2 and 3 in term 3, acknowledging index %i commits up to %i',
    (index, commit) => {
      const lone = new TestNode({ log: [1, 2], term: 2 }).lead();
      lone.step(msgAppResp({ from: 3, term: 3 }, 1));
      const sent = lone.step(msgAppResp({ from: 2, term: 3 }, index));
      expect(lone.status.commit).toBe(commit);
      // The leader broadcasts only if the commit index advances.
      expect(sentTo(sent, 3, 'MsgApp')).toHaveLength(commit === 0 ? 0 : 1);
    },
  );

  it("an earlier term's entry is committed by counting if the rule is deliberately broken", () => {
    const lone = new TestNode({
      log: [1, 2],
      term: 2,
      config: { broken: { commitOlderTermByCounting: true } },
    }).lead();
    lone.step(msgAppResp({ from: 2, term: 3 }, 2));
    expect(lone.status.commit).toBe(2);
  });

  it("figure 8: an earlier term's entry on a majority is not committed and can be overwritten", () => {
    const five = [1, 2, 3, 4, 5];
    const s1 = new TestNode({ self: 1, voters: five, log: [1, 2], term: 3 }).lead();
    expect(s1.status).toMatchObject({ role: 'leader', term: 4 });
    s1.step(msgAppResp({ from: 2, term: 4 }, 2), msgAppResp({ from: 3, term: 4 }, 2));
    expect(s1.status.commit).toBe(0);
    // S5 has a term 3 entry at the same index. It wins the votes of nodes whose entry is
    // uncommitted, then overwrites it.
    const s2 = new TestNode({ self: 2, voters: five, log: [1, 2], term: 4 });
    const [vote] = sentTo(
      s2.step(msgVote('MsgVote', { from: 5, to: 2, term: 5 }, 3, 2)),
      5,
      'MsgVoteResp',
    );
    expect(vote?.reject).toBe(false);
    s2.step(msgApp({ from: 5, to: 2, term: 5 }, 1, 1, entriesOf(2, [3])));
    expect(s2.logTerms).toEqual([1, 3]);
  });
});
