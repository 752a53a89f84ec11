/** Tests which messages require a decision and which choices they offer. */

import { describe, expect, it } from 'vitest';
import type { ManualPromptKind } from '#base/manual-action.ts';
import type { RaftInspection } from '#etcd/server/contract/inspection.ts';
import type { MemberStatus } from '#etcd/server/contract/step.ts';
import type { Message, MessageType } from '#etcd/raft/message.ts';
import { choicesFor, decisionKindOf, type MemberRaftState } from '#sim/takeover/question.ts';

/**
 * Returns the state of etcd-1 in a three-member cluster at term 3, with last entry 9 (term 3) and
 * commit index 8.
 */
function standing(
  role: MemberStatus['role'],
  matches: readonly [number, number] = [8, 8],
): MemberRaftState {
  const progress = matches.map((match, i) => ({ id: BigInt(i + 2), match }));
  const status = {
    id: 1n,
    role,
    term: 3,
    commit: 8,
    lastIndex: 9,
    lastTerm: 3,
    voters: [1n, 2n, 3n],
  };
  return {
    status,
    raft: { progress: role === 'leader' ? progress : [], stable: 9, votes: [] },
  } as unknown as {
    readonly status: MemberStatus;
    readonly raft: RaftInspection;
  }; // No other fields are read.
}

/** Builds a message from member 2. */
const message = (type: MessageType, fields: Readonly<Record<string, unknown>> = {}): Message =>
  ({
    type,
    from: 2n,
    to: 1n,
    term: 3,
    entries: [],
    index: 0,
    logTerm: 3,
    commit: 8,
    reject: false,
    ...fields,
  }) as unknown as Message; // Matches the shape of a decoded message.

describe('decision kinds', () => {
  it.each<readonly [string, MemberStatus['role'], Message, ManualPromptKind | undefined]>([
    ['a request for a vote', 'follower', message('MsgVote'), 'vote'],
    ['the question before it', 'leader', message('MsgPreVote', { term: 4 }), 'pre-vote'],
    ['a vote', 'candidate', message('MsgVoteResp'), 'votes'],
    ['a vote that comes late', 'leader', message('MsgVoteResp'), undefined],
    [
      'entries',
      'follower',
      message('MsgApp', { index: 9, entries: [{ index: 10, term: 3 }] }),
      'append',
    ],
    ['a commit index', 'follower', message('MsgApp', { index: 9, commit: 9 }), undefined],
    ['a probe beyond the log', 'follower', message('MsgApp', { index: 12 }), 'append'],
    ['a heartbeat', 'follower', message('MsgHeartbeat'), undefined],
    [
      'a heartbeat of an earlier term',
      'follower',
      message('MsgHeartbeat', { term: 2 }),
      'old-leader',
    ],
    ['a leader of this term', 'candidate', message('MsgHeartbeat'), 'other-leader'],
    ['a leader of a later one', 'leader', message('MsgApp', { term: 4 }), 'other-leader'],
    [
      'a later term in an answer',
      'leader',
      message('MsgHeartbeatResp', { term: 4 }),
      'other-leader',
    ],
    ['news of an entry', 'leader', message('MsgAppResp', { index: 9 }), 'commit'],
    [
      'an acknowledgement of what is committed',
      'leader',
      message('MsgAppResp', { index: 8 }),
      undefined,
    ],
    ['a refusal', 'leader', message('MsgAppResp', { index: 9, reject: true }), 'refused'],
    [
      'a refusal that is overtaken',
      'leader',
      message('MsgAppResp', { index: 7, reject: true }),
      undefined,
    ],
    [
      'a snapshot',
      'follower',
      message('MsgSnap', { snapshot: { index: 20, term: 3 } }),
      'snapshot',
    ],
    [
      'a snapshot of what is there',
      'follower',
      message('MsgSnap', { snapshot: { index: 8, term: 3 } }),
      undefined,
    ],
    ['a read', 'leader', message('MsgReadIndex', { term: 0 }), 'read'],
    ['a proposal', 'leader', message('MsgProp', { term: 0 }), 'proposal'],
    ['a proposal to pass on', 'follower', message('MsgProp', { term: 0 }), undefined],
    ['a handover', 'follower', message('MsgTimeoutNow'), 'timeout-now'],
  ])('classifies %s sent to a %s', (_, role, received, kind) => {
    expect(decisionKindOf(received, standing(role))).toBe(kind);
  });
});

describe('choices', () => {
  it('for a commit are the current commit index and each known log end', () => {
    const indexes = (answer: Message, at: MemberRaftState): readonly (number | undefined)[] =>
      choicesFor('commit', answer, at).map(({ index }) => index);
    expect(indexes(message('MsgAppResp', { index: 9 }), standing('leader'))).toEqual([8, 9]);
    const far = standing('leader', [8, 10]);
    const status = { ...far.status, lastIndex: 12 };
    expect(indexes(message('MsgAppResp', { index: 11 }), { ...far, status })).toEqual([
      8, 10, 11, 12,
    ]);
  });

  it('for a stale snapshot include refuse only if the member would refuse it', () => {
    const names = (correct: 'refuse' | 'ignore'): readonly string[] =>
      choicesFor('old-leader', message('MsgSnap', { term: 2 }), standing('follower'), {
        does: correct,
      }).map(({ does }) => does);
    expect(names('refuse')).toEqual(['refuse', 'ignore', 'acknowledge']);
    expect(names('ignore')).toEqual(['ignore', 'acknowledge']);
  });

  it('omit append when it would leave a gap in the log', () => {
    const names = (index: number): readonly string[] =>
      choicesFor(
        'append',
        message('MsgApp', { index, entries: [{ index: index + 1, term: 3 }] }),
        standing('follower'),
      ).map(({ does }) => does);
    expect(names(9)).toEqual(['append', 'refuse', 'acknowledge', 'ignore']);
    expect(names(10)).toEqual(['refuse', 'acknowledge', 'ignore']);
  });
});
