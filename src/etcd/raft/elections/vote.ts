/**
 * Handles vote and pre-vote requests (paper §5.2, §5.4.1; dissertation §6.2 for leases and §9.6 for
 * pre-votes).
 */

import { assert } from '#base/assert.ts';
import { NO_NODE, type NodeId, type Term } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import type { RaftEventFields } from '#etcd/raft/event.ts';
import type { MsgVote } from '#etcd/raft/message.ts';
import { sendAfterAppend } from '#etcd/raft/send.ts';

type Ballot = RaftEventFields<'vote-cast'>;

/** Collects the candidate's and the voter's state for a vote event. */
export function ballotOf(core: RaftState, message: MsgVote): Ballot {
  const last = core.log.lastId();
  return {
    logTerm: last.term,
    index: last.index,
    vote: core.vote,
    message: message.type,
    peer: message.from,
    peerLogTerm: message.logTerm,
    peerIndex: message.index,
    term: core.term,
  };
}

/**
 * Returns whether to ignore a request, despite its higher term, because a leader was active within
 * the last election timeout.
 */
export function ignoresInLease(core: RaftState, message: MsgVote): boolean {
  const { checkQuorum, electionTicks } = core.settings;
  const inLease = checkQuorum && core.lead !== NO_NODE && core.electionElapsed < electionTicks;
  if (!inLease || message.transfer) return false;
  const remainingTicks = electionTicks - core.electionElapsed;
  core.emit({
    type: 'vote-ignored-in-lease',
    ...ballotOf(core, message),
    lead: core.lead,
    remainingTicks,
  });
  return true;
}

function sendVoteResponse(
  core: RaftState,
  message: MsgVote,
  to: NodeId,
  term: Term,
  reject: boolean,
): void {
  sendAfterAppend(core, {
    type: message.type === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp',
    from: core.id,
    to,
    term,
    reject,
  });
}

/** Rejects a pre-vote for a stale term, so that the sender learns the current one. */
export function rejectOldPreVote(core: RaftState, message: MsgVote): void {
  core.emit({ type: 'vote-rejected', ...ballotOf(core, message), reason: 'lower-term' });
  sendVoteResponse(core, message, message.from, core.term, true);
}

/** Returns why the vote must be rejected, or undefined if it can be granted. */
function rejectionReason(
  core: RaftState,
  message: MsgVote,
): RaftEventFields<'vote-rejected'>['reason'] | undefined {
  const { broken } = core.settings;
  const isFuturePreVote = message.type === 'MsgPreVote' && message.term > core.term;
  const isFree =
    core.vote === message.from ||
    (core.vote === NO_NODE && core.lead === NO_NODE) ||
    isFuturePreVote ||
    broken.voteTwice === true;
  if (!isFree) return core.vote === NO_NODE ? 'follows-a-leader' : 'voted-for-other';
  const isUpToDate =
    core.log.isUpToDate({ term: message.logTerm, index: message.index }) ||
    broken.voteForOutdatedLog === true;
  return isUpToDate ? undefined : 'log-not-up-to-date';
}

/**
 * Grants or rejects a vote in the current term, or a pre-vote for the current or a later term.
 * Learners vote too, because they may have been promoted without knowing it yet.
 */
export function handleVote(core: RaftState, message: MsgVote): void {
  const reason = rejectionReason(core, message);
  if (reason !== undefined) {
    core.emit({ type: 'vote-rejected', ...ballotOf(core, message), reason });
    sendVoteResponse(core, message, message.from, core.term, true);
    return;
  }
  core.emit({ type: 'vote-cast', ...ballotOf(core, message) });
  // A granted pre-vote carries the requested term. Ours may be lower, and the candidate would then
  // ignore the response.
  sendVoteResponse(core, message, message.from, message.term, false);
  if (message.type === 'MsgVote') {
    const { broken } = core.settings;
    const isFirst =
      core.vote === NO_NODE || core.vote === message.from || broken.voteTwice === true;
    assert(
      isFirst,
      () => `second vote in term ${core.term}: for ${message.from} after ${core.vote}`,
    );
    core.electionElapsed = 0;
    core.vote = message.from;
  }
}
