/**
 * Tests manual decisions. A correct one must match the node's normal step, and any other must be
 * applied as given.
 */

import { describe, expect, it } from 'vitest';
import type { ManualAction } from '#base/manual-action.ts';
import { utf8 } from '#base/bytes.ts';
import type { Message } from '#etcd/raft/message.ts';
import {
  entriesOf,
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
import { id } from '#etcd/raft/testing/network.ts';

/** Creates a node in term 3 with log terms 1, 2, 2. */
const follower = (start: TestNodeOptions = {}): TestNode =>
  new TestNode({ log: [1, 2, 2], term: 3, ...start });
const candidate = (voters: readonly number[] = [1, 2, 3, 4, 5]): TestNode => {
  const lone = follower({ voters });
  lone.node.campaign();
  lone.flush();
  return lone;
};
/** Creates a leader in term 4, with its empty entry at index 4 followed by one proposal. */
const leader = (voters: readonly number[] = [1, 2, 3, 4, 5]): TestNode => {
  const lone = follower({ voters }).lead();
  lone.node.propose(utf8('x'));
  lone.flush();
  return lone;
};

function decided(lone: TestNode, message: Message, decision?: ManualAction) {
  lone.node.step(message, decision);
  const sent = lone.flush();
  return { status: lone.status, log: lone.logTerms, sent };
}

describe('a correct decision', () => {
  it.each<readonly [string, () => TestNode, Message, ManualAction]>([
    ['a vote', follower, msgVote('MsgVote', { from: 2, term: 4 }, 2, 3), { does: 'grant' }],
    [
      'no vote',
      () => follower({ vote: 3 }),
      msgVote('MsgVote', { from: 2, term: 3 }, 2, 3),
      { does: 'refuse' },
    ],
    [
      'no vote for an old log',
      follower,
      msgVote('MsgVote', { from: 2, term: 4 }, 1, 9),
      { does: 'refuse' },
    ],
    ['a pre-vote', follower, msgVote('MsgPreVote', { from: 2, term: 4 }, 2, 3), { does: 'grant' }],
    [
      'entries that fit',
      follower,
      msgApp({ from: 2, term: 3 }, 2, 3, entriesOf(4, [3]), 2),
      { does: 'append' },
    ],
    [
      'entries in the place of others',
      follower,
      msgApp({ from: 2, term: 3 }, 1, 1, entriesOf(2, [3])),
      { does: 'append' },
    ],
    [
      'entries behind a hole',
      follower,
      msgApp({ from: 2, term: 3 }, 3, 7, entriesOf(8, [3])),
      { does: 'refuse' },
    ],
    [
      'a vote too few',
      candidate,
      msgVoteResp('MsgVoteResp', { from: 2, term: 4 }),
      { does: 'wait' },
    ],
    [
      'a majority',
      () => candidate([1, 2, 3]),
      msgVoteResp('MsgVoteResp', { from: 2, term: 4 }),
      { does: 'lead' },
    ],
    [
      'a majority that has an entry',
      () => leader([1, 2, 3]),
      msgAppResp({ from: 2, term: 4 }, 5),
      { does: 'commit', index: 5 },
    ],
    ['no majority yet', leader, msgAppResp({ from: 2, term: 4 }, 5), { does: 'commit', index: 0 }],
    ['somebody in a later term', leader, msgHeartbeat({ from: 2, term: 6 }), { does: 'step-down' }],
    ['a refusal', leader, msgReject({ from: 2, term: 4 }, 3, 1, 1), { does: 'resend' }],
  ])('matches the normal step for %s', (_, node, message, decision) => {
    const [own, byHand] = [decided(node(), message), decided(node(), message, decision)];
    // A rejection hint is only an estimate, so any value is acceptable.
    const guess = { rejectHint: 0, logTerm: 0 };
    const tidy = ({ sent, ...rest }: typeof own) => ({
      ...rest,
      sent: sent.map((each) =>
        each.type === 'MsgAppResp' && each.reject ? { ...each, ...guess } : each,
      ),
    });
    expect(tidy(byHand)).toEqual(tidy(own));
  });
});

describe('an incorrect decision', () => {
  it('grants a second vote in a term, or a vote in a stale term', () => {
    const second = decided(follower({ vote: 3 }), msgVote('MsgVote', { from: 2, term: 3 }, 2, 3), {
      does: 'grant',
    });
    expect(second.status.vote).toBe(id(2));
    expect(sentTo(second.sent, 2, 'MsgVoteResp')).toMatchObject([{ term: 3, reject: false }]);
    const late = decided(follower({ vote: 3 }), msgVote('MsgVote', { from: 2, term: 2 }, 2, 3), {
      does: 'grant',
    });
    expect(late.status).toMatchObject({ term: 3, vote: id(3) });
    expect(sentTo(late.sent, 2, 'MsgVoteResp')).toMatchObject([{ term: 2, reject: false }]);
  });

  it('ignores a message without changing state', () => {
    const before = follower().status;
    const { status, sent } = decided(follower(), msgVote('MsgVote', { from: 2, term: 9 }, 9, 9), {
      does: 'ignore',
    });
    expect({ status, sent }).toMatchObject({
      status: { term: before.term, vote: before.vote },
      sent: [],
    });
  });

  it('appends mismatched entries but keeps committed ones', () => {
    const strange = decided(follower(), msgApp({ from: 2, term: 3 }, 3, 3, entriesOf(4, [3]), 4), {
      does: 'append',
    });
    expect(strange).toMatchObject({ log: [1, 2, 2, 3], status: { commit: 4 } });
    const ahead = follower({ log: [1, 2, 3], term: 4, commit: 2 });
    const old = decided(ahead, msgApp({ from: 2, term: 2 }, 1, 1, entriesOf(2, [1, 2])), {
      does: 'append',
    });
    expect(old).toMatchObject({ log: [1, 2, 2], status: { term: 4, commit: 2 } });
    expect(sentTo(old.sent, 2, 'MsgAppResp')).toMatchObject([{ term: 2, index: 3, reject: false }]);
  });

  it('acknowledges entries or a snapshot without storing them', () => {
    const { log, sent } = decided(
      follower(),
      msgApp({ from: 2, term: 3 }, 2, 3, entriesOf(4, [3, 3])),
      { does: 'acknowledge' },
    );
    expect({ log, sent }).toMatchObject({
      log: [1, 2, 2],
      sent: [{ type: 'MsgAppResp', index: 5, reject: false }],
    });
    const kept = decided(follower(), msgSnap({ from: 2, term: 3 }, snapshotAt(9, 3, [1, 2, 3])), {
      does: 'acknowledge',
    });
    expect(kept).toMatchObject({
      log: [1, 2, 2],
      sent: [{ type: 'MsgAppResp', index: 9, reject: false }],
    });
  });

  it('becomes leader without a quorum, or stays leader in a higher term', () => {
    const few = decided(candidate(), msgVoteResp('MsgVoteResp', { from: 2, term: 4 }, true), {
      does: 'lead',
    });
    expect(few.status).toMatchObject({ role: 'leader', term: 4 });
    const on = decided(leader(), msgHeartbeat({ from: 2, term: 7 }), { does: 'lead' });
    expect(on.status).toMatchObject({ role: 'leader', term: 7 });
  });

  it('commits entries that only a minority has or that a follower rejected', () => {
    expect(
      decided(leader(), msgAppResp({ from: 2, term: 4 }, 5), { does: 'commit', index: 5 }).status
        .commit,
    ).toBe(5);
    expect(
      decided(leader([1, 2, 3]), msgReject({ from: 2, term: 4 }, 3, 1, 1), { does: 'count' }).status
        .commit,
    ).toBe(5);
    expect(
      decided(leader(), msgAppResp({ from: 2, term: 4 }, 5), { does: 'commit', index: 99 }).status
        .commit,
    ).toBe(5);
  });

  it('falls back to the normal step if it does not apply to the message or role', () => {
    const message = msgApp({ from: 2, term: 3 }, 2, 3, entriesOf(4, [3]));
    for (const does of ['grant', 'lead', 'commit', 'campaign', 'count'] as const)
      expect(decided(follower(), message, { does })).toEqual(decided(follower(), message));
  });
});
