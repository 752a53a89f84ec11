/**
 * Votes, pre-votes, leases and transfers in every role (paper §5.2; dissertation §3.10, §6.2,
 * §9.6).
 */

import { describe, expect, it } from 'vitest';
import { NO_NODE, nodeId } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import type { MsgVote } from '#etcd/raft/message.ts';
import type { RoleType } from '#etcd/raft/state.ts';
import {
  TestNode,
  msgApp,
  msgAppResp,
  msgHeartbeat,
  msgVote,
  msgVoteResp,
  sentTo,
  type TestNodeOptions,
} from '#etcd/raft/testing/build.ts';
import { id, Network, type NetworkOptions } from '#etcd/raft/testing/network.ts';

const ROLES: readonly RoleType[] = ['follower', 'pre-candidate', 'candidate', 'leader'];

/** Creates a node with the given role and term, whose log ends at index 3 in term 2. */
function nodeIn(role: RoleType, at: number, start: TestNodeOptions = {}): TestNode {
  const before = role === 'candidate' || role === 'leader' ? at - 1 : at;
  const lone = new TestNode({
    log: [1, 1, 2],
    term: before,
    ...start,
    config: { preVote: role === 'pre-candidate', ...start.config },
  });
  if (role === 'leader') lone.lead();
  else if (role !== 'follower') {
    lone.node.campaign();
    lone.flush();
  }
  expect(lone.status).toMatchObject({ role, term: at });
  return lone;
}

describe('the vote matrix', () => {
  const TYPES: readonly MsgVote['type'][] = ['MsgVote', 'MsgPreVote'];
  for (const type of TYPES) {
    for (const role of ROLES) {
      for (const difference of [-1, 0, 1]) {
        for (const isUpToDate of [true, false]) {
          const name = `${role} asked by ${type} of term ${difference < 0 ? 'below' : difference > 0 ? 'above' : 'its own'}, log ${isUpToDate ? 'up to date' : 'old'}`;
          it(name, () => {
            const lone = nodeIn(role, 4);
            const before = lone.status;
            const asked = 4 + difference;
            const [answer] = lone.step(
              msgVote(type, { from: 3, term: asked }, isUpToDate ? 9 : 1, isUpToDate ? 1 : 9),
            );
            if (difference < 0) {
              // A stale vote request is ignored. A stale pre-vote is rejected with the current
              // term.
              if (type === 'MsgVote') expect(answer).toBeUndefined();
              else
                expect(answer).toEqual(
                  msgVoteResp('MsgPreVoteResp', { from: 1, to: 3, term: 4 }, true),
                );
              expect(lone.status).toMatchObject({ role, term: 4, vote: before.vote });
              return;
            }
            const isFree = difference > 0 || (role !== 'leader' && role !== 'candidate');
            const isGranted = isUpToDate && isFree;
            const respType = type === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp';
            const ownTerm = type === 'MsgVote' && difference > 0 ? 5 : 4;
            expect(answer).toEqual(
              msgVoteResp(
                respType,
                { from: 1, to: 3, term: isGranted ? asked : ownTerm },
                !isGranted,
              ),
            );
            if (type === 'MsgPreVote')
              expect(lone.status).toMatchObject({ role, term: 4, vote: before.vote });
            else if (difference > 0)
              expect(lone.status).toMatchObject({
                role: 'follower',
                term: 5,
                vote: isGranted ? id(3) : NO_NODE,
              });
            else expect(lone.status.vote).toBe(isGranted ? id(3) : before.vote);
          });
        }
      }
    }
  }

  it.each([
    [NO_NODE, NO_NODE, true],
    [NO_NODE, id(2), false],
    [id(3), NO_NODE, true],
    [id(3), id(2), true],
    [id(2), NO_NODE, false],
  ])(
    'in the current term, with vote %o and leader %o, grants the vote: %s',
    (vote, lead, isGranted) => {
      const lone = new TestNode({
        log: [1],
        term: 2,
        ...(vote === NO_NODE ? {} : { vote: Number(vote) }),
      });
      if (lead !== NO_NODE) lone.step(msgHeartbeat({ from: Number(lead), term: 2 }));
      const [answer] = sentTo(
        lone.step(msgVote('MsgVote', { from: 3, term: 2 }, 1, 1)),
        3,
        'MsgVoteResp',
      );
      expect(answer?.reject).toBe(!isGranted);
    },
  );
});

describe('pre-votes', () => {
  it('request the next term without changing the term or vote', () => {
    const lone = nodeIn('follower', 4, { config: { preVote: true } });
    lone.node.campaign();
    expect(lone.status).toMatchObject({
      role: 'pre-candidate',
      term: 4,
      vote: NO_NODE,
      lead: NO_NODE,
    });
    expect(lone.flush()).toEqual([
      msgVote('MsgPreVote', { from: 1, to: 2, term: 5 }, 2, 3),
      msgVote('MsgPreVote', { from: 1, to: 3, term: 5 }, 2, 3),
    ]);
  });

  it('start a real election when won', () => {
    const lone = nodeIn('pre-candidate', 4);
    const sent = lone.step(msgVoteResp('MsgPreVoteResp', { from: 2, term: 5 }));
    expect(lone.status).toMatchObject({ role: 'candidate', term: 5, vote: id(1) });
    expect(sentTo(sent, 3, 'MsgVote')).toHaveLength(1);
  });

  it('revert to follower in the same term when lost', () => {
    const lone = nodeIn('pre-candidate', 4);
    lone.step(
      msgVoteResp('MsgPreVoteResp', { from: 2, term: 4 }, true),
      msgVoteResp('MsgPreVoteResp', { from: 3, term: 4 }, true),
    );
    expect(lone.status).toMatchObject({ role: 'follower', term: 4 });
  });

  it('are counted separately from real votes', () => {
    const pre = nodeIn('pre-candidate', 4);
    pre.step(
      msgVoteResp('MsgVoteResp', { from: 2, term: 4 }),
      msgVoteResp('MsgVoteResp', { from: 3, term: 4 }),
    );
    expect(pre.status.role).toBe('pre-candidate');
    const candidate = nodeIn('candidate', 4);
    candidate.step(
      msgVoteResp('MsgPreVoteResp', { from: 2, term: 4 }),
      msgVoteResp('MsgPreVoteResp', { from: 3, term: 4 }),
    );
    expect(candidate.status.role).toBe('candidate');
  });

  it('adopt the term of a higher-term rejection', () => {
    const lone = nodeIn('pre-candidate', 4);
    lone.step(msgVoteResp('MsgPreVoteResp', { from: 2, term: 9 }, true));
    expect(lone.status).toMatchObject({ role: 'follower', term: 9 });
  });

  it('keep a partitioned node from disrupting the cluster', () => {
    const net = new Network([1, 2, 3], { preVote: true, checkQuorum: true });
    net.elect(1);
    net.isolate(3);
    net.tick(3, 60);
    expect(net.node(3).basicStatus()).toMatchObject({
      role: 'pre-candidate',
      term: net.node(1).basicStatus().term,
    });
    net.heal();
    net.tick(3, 20);
    net.tick(1, 1);
    expect(net.node(1).basicStatus()).toMatchObject({ role: 'leader' });
    expect(net.node(3).basicStatus()).toMatchObject({ role: 'follower', lead: id(1) });
  });

  /**
   * Creates a cluster that is migrating to pre-vote. Node 3 enabled it last, after reaching a
   * higher term with a stale log while isolated.
   */
  function migrated(): Network {
    const net = new Network([1, 2, 3]);
    for (const n of [1, 2]) {
      net.ownOptions.set(n, { preVote: true });
      net.restart(n);
    }
    net.elect(1);
    net.isolate(3);
    net.elect(3);
    net.propose(1, 'x');
    expect(
      [1, 3].map((n) => net.node(n).basicStatus()).map(({ role, term }) => [role, term]),
    ).toEqual([
      ['leader', 2],
      ['candidate', 3],
    ]);
    net.ownOptions.set(3, { preVote: true });
    net.restart(3);
    return net;
  }

  it('during migration, do not leave a higher-term pre-candidate stuck', () => {
    const net = migrated();
    net.heal();
    for (let i = 0; i < 2; i++) {
      net.elect(3); // its log is stale, and it ignores the lower-term rejections
      expect(net.node(1).basicStatus()).toMatchObject({ role: 'leader', term: 2 });
      expect(net.node(3).basicStatus()).toMatchObject({ role: 'pre-candidate', term: 3 });
    }
    net.tick(1, 1); // the heartbeat response carries the higher term
    expect(net.node(1).basicStatus()).toMatchObject({ role: 'follower', term: 3 });
    net.elect(1);
    expect([1, 2, 3].map((n) => net.node(n).basicStatus().lead)).toEqual([id(1), id(1), id(1)]);
  });

  it('during migration, let the other nodes elect a leader without the old one', () => {
    const net = migrated();
    net.heal();
    net.isolate(1);
    for (let i = 0; i < 4 && net.node(2).basicStatus().role !== 'leader'; i++)
      for (const n of [3, 2]) net.elect(n);
    expect(net.node(2).basicStatus()).toMatchObject({ role: 'leader' });
    expect(net.node(3).basicStatus()).toMatchObject({ role: 'follower', lead: id(2) });
    expect(net.node(2).basicStatus().term).toBeGreaterThan(3);
  });

  it('during migration, let a higher-term node without pre-vote rejoin', () => {
    // Node 3 runs without pre-vote and rejoins with a higher term.
    const net = new Network([1, 2, 3], { checkQuorum: true });
    net.elect(1);
    net.isolate(3);
    net.tick(3, 60);
    const { term: higher } = net.node(3).basicStatus();
    expect(higher).toBeGreaterThan(net.node(1).basicStatus().term);
    net.heal();
    net.tick(1, 2); // the leader learns the higher term from the heartbeat response
    for (
      let i = 0;
      i < 60 && ![1, 2, 3].some((n) => net.node(n).basicStatus().role === 'leader');
      i++
    )
      for (const n of [1, 2, 3]) net.tick(n, 1);
    const leaders = [1, 2, 3].filter((n) => net.node(n).basicStatus().role === 'leader');
    expect(leaders).toHaveLength(1);
    expect(net.node(leaders[0] ?? 1).basicStatus().term).toBeGreaterThanOrEqual(higher);
  });
});

describe('messages with a lower term', () => {
  it.each([
    [{ preVote: true, checkQuorum: false }, 1],
    [{ preVote: false, checkQuorum: true }, 1],
    [{ preVote: false, checkQuorum: false }, 0],
  ])('from a stale leader with config %o get %i response(s)', (config, count) => {
    for (const message of [
      msgApp({ from: 2, term: 3 }, 1, 1),
      msgHeartbeat({ from: 2, term: 3 }),
    ]) {
      const lone = nodeIn('follower', 4, { config });
      const sent = lone.step(message);
      expect(sent).toEqual(count === 0 ? [] : [msgAppResp({ from: 1, to: 2, term: 4 }, 0)]);
    }
  });
});

describe('CheckQuorum', () => {
  it('makes a leader step down after an election timeout without quorum contact', () => {
    const lone = nodeIn('leader', 4, { config: { checkQuorum: true } });
    lone.step(msgAppResp({ from: 2, term: 4 }, 4));
    for (let i = 0; i < 10; i++) lone.node.tick();
    expect(lone.status.role).toBe('leader'); // node 2 was active in this interval
    for (let i = 0; i < 10; i++) lone.node.tick();
    expect(lone.status).toMatchObject({ role: 'follower', term: 4, lead: NO_NODE });
    expect(lone.eventsOf('quorum-not-active')).toEqual([
      { type: 'quorum-not-active', active: [id(1)] },
    ]);
  });

  it('does not make a leader step down when disabled', () => {
    const lone = nodeIn('leader', 4);
    for (let i = 0; i < 100; i++) lone.node.tick();
    expect(lone.status.role).toBe('leader');
  });

  it.each(['MsgVote', 'MsgPreVote'] as const)(
    'ignores a higher-term %s while the leader is active',
    (type) => {
      const lone = nodeIn('follower', 4, { config: { checkQuorum: true } });
      lone.step(msgHeartbeat({ from: 2, term: 4 }));
      expect(lone.step(msgVote(type, { from: 3, term: 5 }, 9, 9))).toEqual([]);
      expect(lone.status.term).toBe(4);
      expect(lone.eventsOf('vote-ignored-in-lease')[0]).toMatchObject({
        lead: id(2),
        remainingTicks: 10,
      });
      for (let i = 0; i < 9; i++) lone.node.tick();
      expect(lone.step(msgVote(type, { from: 3, term: 5 }, 9, 9))).toEqual([]);
      lone.node.setRandomizedElectionTimeout(19);
      lone.node.tick();
      // The lease has expired.
      expect(lone.step(msgVote(type, { from: 3, term: 5 }, 9, 9))).toHaveLength(1);
    },
  );

  it('makes a leader ignore vote requests during its own lease', () => {
    const lone = nodeIn('leader', 4, { config: { checkQuorum: true } });
    expect(lone.step(msgVote('MsgVote', { from: 3, term: 9 }, 9, 9))).toEqual([]);
    expect(lone.status.role).toBe('leader');
  });

  it('does not block a leadership transfer', () => {
    const lone = nodeIn('follower', 4, { config: { checkQuorum: true } });
    lone.step(msgHeartbeat({ from: 2, term: 4 }));
    expect(lone.step(msgVote('MsgVote', { from: 3, term: 5 }, 9, 9, true))).toEqual([
      msgVoteResp('MsgVoteResp', { from: 1, to: 3, term: 5 }),
    ]);
  });
});

describe('leadership transfer', () => {
  const transferred = (options: NetworkOptions = {}): Network => {
    const net = new Network([1, 2, 3], options);
    net.elect(1);
    return net;
  };

  it.each([{}, { preVote: true, checkQuorum: true }])(
    'completes in one round when the transferee is up to date (%o)',
    (options) => {
      const net = transferred(options);
      net.node(1).transferLeader(id(2));
      net.settle();
      expect(net.node(2).basicStatus()).toMatchObject({ role: 'leader' });
      expect(net.node(1).basicStatus()).toMatchObject({ role: 'follower', lead: id(2) });
      // A transfer skips the pre-vote phase even when it is enabled.
      expect(net.peer(2).events.filter(({ type }) => type === 'became-pre-candidate')).toEqual([]);
    },
  );

  it('waits for a slow transferee to catch up and drops proposals meanwhile', () => {
    const net = transferred();
    net.isolate(3);
    net.propose(1, 'x');
    net.node(1).transferLeader(id(3));
    net.settle();
    expect(net.node(1).propose(utf8('y'))).toEqual({
      type: 'proposal-dropped',
      reason: 'transfer-in-progress',
    });
    expect(net.node(1).basicStatus().transferee).toBe(id(3));
    net.heal();
    net.tick(1, 1);
    expect(net.node(3).basicStatus()).toMatchObject({ role: 'leader' });
  });

  it('sends MsgTimeoutNow only once the transferee has the last entry', () => {
    const lone = nodeIn('leader', 4);
    lone.step(msgAppResp({ from: 2, term: 4 }, 4));
    lone.node.propose(utf8('a'));
    lone.node.transferLeader(id(3));
    lone.flush();
    expect(sentTo(lone.step(msgAppResp({ from: 3, term: 4 }, 4)), 3, 'MsgTimeoutNow')).toEqual([]);
    expect(sentTo(lone.step(msgAppResp({ from: 2, term: 4 }, 5)), 2, 'MsgTimeoutNow')).toEqual([]);
    const sent = lone.step(msgAppResp({ from: 3, term: 4 }, 5));
    expect(sentTo(sent, 3, 'MsgTimeoutNow')).toEqual([
      { type: 'MsgTimeoutNow', from: id(1), to: id(3), term: 4 },
    ]);
    expect(lone.eventsOf('timeout-now-sent')).toEqual([{ type: 'timeout-now-sent', peer: id(3) }]);
    expect(lone.eventsOf('timeout-now-sent-at-once')).toEqual([]);
  });

  it('immediately sends missing entries to a lagging transferee', () => {
    const lone = nodeIn('leader', 4);
    lone.step({
      type: 'MsgHeartbeatResp',
      from: id(3),
      to: id(1),
      term: lone.status.term,
      context: utf8(''),
    });
    lone.step(msgAppResp({ from: 2, term: 4 }, 4), msgAppResp({ from: 3, term: 4 }, 3));
    lone.node.tick();
    lone.flush();
    expect(lone.status.electionElapsed).toBe(1);
    lone.node.transferLeader(id(3));
    expect(lone.status).toMatchObject({ transferee: id(3), electionElapsed: 0 });
    expect(lone.eventsOf('transfer-started')).toEqual([
      { type: 'transfer-started', term: 4, peer: id(3) },
    ]);
    expect(lone.eventsOf('timeout-now-sent-at-once')).toEqual([]);
    expect(sentTo(lone.flush(), 3, 'MsgApp')).toHaveLength(1);
  });

  it('is aborted after an election timeout', () => {
    const net = transferred();
    net.isolate(3);
    net.node(1).transferLeader(id(3));
    net.tick(1, 9);
    expect(net.node(1).basicStatus().transferee).toBe(id(3));
    net.tick(1, 1);
    expect(net.node(1).basicStatus()).toMatchObject({ role: 'leader', transferee: NO_NODE });
    expect(net.node(1).propose(utf8('y'))).toBeUndefined();
  });

  it('is forwarded from a follower to the leader', () => {
    const net = transferred();
    net.node(2).transferLeader(id(2));
    net.settle();
    expect(net.node(2).basicStatus().role).toBe('leader');
  });

  it('ignores a transfer to the leader itself, a learner or an unknown node', () => {
    const net = new Network([1, 2, 3], { learners: [3] });
    net.elect(1);
    for (const target of [1, 3, 9]) {
      net.node(1).transferLeader(id(target));
      net.settle();
      expect(net.node(1).basicStatus()).toMatchObject({ role: 'leader', transferee: NO_NODE });
    }
    expect(
      net
        .peer(1)
        .events.slice(-3)
        .map(({ type }) => type),
    ).toEqual(['transfer-to-self', 'transfer-to-learner', 'progress-missing']);
  });

  it('is aborted by a request for a different node, but not for the same one', () => {
    const lone = nodeIn('leader', 4);
    lone.node.transferLeader(id(2));
    lone.node.transferLeader(id(2));
    expect(lone.eventsOf('transfer-already-in-progress')).toHaveLength(1);
    lone.node.transferLeader(id(3));
    expect(lone.eventsOf('transfer-aborted')).toMatchObject([{ peer: id(2) }]);
    expect(lone.status.transferee).toBe(id(3));
    lone.node.transferLeader(id(1));
    expect(lone.status.transferee).toBe(NO_NODE);
  });

  it('does not make a candidate or a removed node campaign on MsgTimeoutNow', () => {
    const candidate = nodeIn('candidate', 4);
    candidate.step({ type: 'MsgTimeoutNow', from: id(2), to: id(1), term: candidate.status.term });
    expect(candidate.eventsOf('timeout-now-ignored')).toHaveLength(1);
    const outside = new TestNode({ self: 9, term: 2, log: [1] });
    outside.step({ type: 'MsgTimeoutNow', from: id(2), to: id(9), term: outside.status.term });
    expect(outside.status.role).toBe('follower');
    expect(outside.eventsOf('unpromotable')).toEqual([
      { type: 'unpromotable', reason: 'not-in-configuration' },
    ]);
  });
});

describe('forgetLeader', () => {
  it('lets a follower vote immediately', () => {
    const lone = nodeIn('follower', 4, { config: { checkQuorum: true } });
    lone.step(msgHeartbeat({ from: 2, term: 4 }));
    lone.node.forgetLeader();
    expect(lone.status).toMatchObject({ lead: NO_NODE, term: 4, role: 'follower' });
    expect(lone.step(msgVote('MsgVote', { from: 3, term: 5 }, 9, 9))).toHaveLength(1);
  });

  it('is ignored with lease-based reads and on a leader', () => {
    const lone = nodeIn('follower', 4, { config: { checkQuorum: true, readOnly: 'lease-based' } });
    lone.step(msgHeartbeat({ from: 2, term: 4 }));
    lone.node.forgetLeader();
    expect(lone.status.lead).toBe(id(2));
    const leader = nodeIn('leader', 4);
    leader.node.forgetLeader();
    expect(leader.status).toMatchObject({ role: 'leader', lead: id(1) });
  });
});

describe('campaigning', () => {
  it('is ignored by a leader', () => {
    const lone = nodeIn('leader', 4);
    lone.node.campaign();
    expect(lone.status).toMatchObject({ role: 'leader', term: 4 });
    expect(lone.eventsOf('campaign-ignored-by-leader')).toHaveLength(1);
  });

  it('never happens on a learner, even after an election timeout', () => {
    const lone = new TestNode({ voters: [2, 3], learners: [1] });
    for (let i = 0; i < 100; i++) lone.node.tick();
    lone.node.campaign();
    expect(lone.status).toMatchObject({ role: 'follower', term: 0 });
    expect(lone.eventsOf('unpromotable')).toEqual([{ type: 'unpromotable', reason: 'learner' }]);
  });

  it('never happens with an empty configuration', () => {
    const lone = new TestNode({ voters: [] });
    for (let i = 0; i < 100; i++) lone.node.tick();
    expect(lone.status.role).toBe('follower');
  });
});

it('preserves 64-bit node IDs', () => {
  const big = nodeId(0x8e9e05c52164694dn);
  const lone = new TestNode({ voters: [1, 2, 3] });
  lone.step({ ...msgVote('MsgVote', { from: 2, term: 1 }, 0, 0), from: big });
  expect(lone.status.vote).toBe(big);
});
