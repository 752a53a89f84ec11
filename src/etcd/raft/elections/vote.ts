/**
 * Handles vote and pre-vote requests (paper §5.2, §5.4.1; dissertation §6.2 for leases and §9.6 for
 * pre-votes).
 */

import { assert } from '#base/assert.ts';
import { NO_NODE, type NodeId, type Term } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import type { RaftEventFields } from '#etcd/raft/event.ts';
import type { MsgVote } from '#etcd/raft/message.ts';
import { restartElectionTimer } from '#etcd/raft/roles.ts';
import { sendAfterAppend } from '#etcd/raft/send.ts';

type Ballot = RaftEventFields<'vote-cast'>;

/** Collects the candidate's and the voter's state for a vote event. */
export function ballotOf(raft: RaftState, message: MsgVote): Ballot {
  const last = raft.log.lastId();
  return {
    logTerm: last.term,
    index: last.index,
    vote: raft.vote,
    message: message.type,
    peer: message.from,
    peerLogTerm: message.logTerm,
    peerIndex: message.index,
    term: raft.term,
  };
}

/**
 * Returns whether to ignore a request, despite its higher term, because a leader was active within
 * the last election timeout. Otherwise a removed or poorly connected node could depose a working
 * leader again and again (dissertation §4.2.3). This needs CheckQuorum: a leader without a quorum
 * must step down, or its remaining followers could block every election.
 */
export function ignoresDuringLeaderLease(raft: RaftState, message: MsgVote): boolean {
  const { checkQuorum, electionTicks } = raft.settings;
  const inLease = checkQuorum && raft.lead !== NO_NODE && raft.electionElapsed < electionTicks;
  if (!inLease || message.transfer) return false;
  const remainingTicks = electionTicks - raft.electionElapsed;
  raft.emit({
    type: 'vote-ignored-in-lease',
    ...ballotOf(raft, message),
    lead: raft.lead,
    remainingTicks,
  });
  return true;
}

function sendVoteResponse(
  raft: RaftState,
  message: MsgVote,
  to: NodeId,
  term: Term,
  reject: boolean,
): void {
  sendAfterAppend(raft, {
    type: message.type === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp',
    from: raft.id,
    to,
    term,
    reject,
  });
}

/** Rejects a vote or pre-vote for a stale term, so that the sender learns the current one. */
export function rejectStaleVote(raft: RaftState, message: MsgVote): void {
  raft.emit({ type: 'vote-rejected', ...ballotOf(raft, message), reason: 'lower-term' });
  sendVoteResponse(raft, message, message.from, raft.term, true);
}

/**
 * Returns why the vote must be rejected, or undefined if it can be granted. Two rules apply:
 *
 * - One vote per term gives Election Safety. Repeating it for the same candidate is harmless, and
 *   covers a lost response.
 * - The candidate's log must be at least as up to date as this one. A committed entry is on a
 *   majority, and the winner needs a vote from one of those nodes, so every leader has every
 *   committed entry (Leader Completeness, paper §5.4.1).
 */
function rejectionReason(
  raft: RaftState,
  message: MsgVote,
): RaftEventFields<'vote-rejected'>['reason'] | undefined {
  const { broken } = raft.settings;
  const isFuturePreVote = message.type === 'MsgPreVote' && message.term > raft.term;
  const ignoresLeader = raft.settings.paperElections && message.type === 'MsgVote';
  const isFree =
    raft.vote === message.from ||
    (raft.vote === NO_NODE && (raft.lead === NO_NODE || ignoresLeader)) ||
    isFuturePreVote ||
    broken.voteTwice === true;
  if (!isFree) return raft.vote === NO_NODE ? 'follows-a-leader' : 'voted-for-other';
  const isUpToDate =
    raft.log.isUpToDate({ term: message.logTerm, index: message.index }) ||
    broken.voteForOutdatedLog === true;
  return isUpToDate ? undefined : 'log-not-up-to-date';
}

/**
 * Grants or rejects a vote in the current term, or a pre-vote for the current or a later term.
 * Learners vote too, because they may have been promoted without knowing it yet.
 */
export function handleVote(raft: RaftState, message: MsgVote): void {
  const reason = rejectionReason(raft, message);
  if (reason !== undefined) {
    raft.emit({ type: 'vote-rejected', ...ballotOf(raft, message), reason });
    sendVoteResponse(raft, message, message.from, raft.term, true);
    return;
  }
  raft.emit({ type: 'vote-cast', ...ballotOf(raft, message) });
  // A granted pre-vote carries the requested term. Ours may be lower, and the candidate would then
  // ignore the response.
  sendVoteResponse(raft, message, message.from, message.term, false);
  if (message.type === 'MsgVote') {
    const { broken } = raft.settings;
    const isFirst =
      raft.vote === NO_NODE || raft.vote === message.from || broken.voteTwice === true;
    assert(
      isFirst,
      () => `second vote in term ${raft.term}: for ${message.from} after ${raft.vote}`,
    );
    recordVote(raft, message.from);
  }
}

/** Records a granted vote, which resets the election timer. */
export function recordVote(raft: RaftState, candidate: NodeId): void {
  raft.vote = candidate;
  // etcd picks a new timeout when it adopts the term. Without one, a voter would keep the same
  // timeout through every election.
  if (raft.settings.paperElections) restartElectionTimer(raft);
  else raft.electionElapsed = 0;
}
