/**
 * Applies the user's manual decisions on votes and term changes (paper §5.1, §5.2). Each handler
 * returns whether it applied the decision.
 */

import type { ManualAction } from '#base/manual-action.ts';
import { NO_NODE } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import { campaign, countVote } from '#etcd/raft/elections/election.ts';
import type { Message, MsgVote, MsgVoteResp } from '#etcd/raft/message.ts';
import { broadcastAppend } from '#etcd/raft/replication/replicate.ts';
import { becomeFollower, becomeLeader } from '#etcd/raft/roles.ts';
import { sendAfterAppend } from '#etcd/raft/send.ts';
import { ballotOf, recordVote } from '#etcd/raft/elections/vote.ts';

/** Grants or rejects a vote regardless of the rules. */
export function decideVote(raft: RaftState, message: MsgVote, { does }: ManualAction): boolean {
  if (does !== 'grant' && does !== 'refuse') return false;
  const isReal = message.type === 'MsgVote';
  if (isReal && message.term > raft.term)
    becomeFollower(raft, message.term, NO_NODE, 'higher-term');
  const reject = does === 'refuse';
  const ballot = ballotOf(raft, message);
  raft.emit(
    reject
      ? { type: 'vote-rejected', ...ballot, reason: closestRejectionReason(raft, message) }
      : { type: 'vote-cast', ...ballot },
  );
  const type = isReal ? 'MsgVoteResp' : 'MsgPreVoteResp';
  // A candidate counts only responses in its own term, so a vote in a stale term must carry that
  // term.
  sendAfterAppend(raft, {
    type,
    from: raft.id,
    to: message.from,
    term: reject ? raft.term : message.term,
    reject,
  });
  if (!reject && isReal && message.term === raft.term) recordVote(raft, message.from);
  return true;
}

/** Picks the closest rejection reason, because the trace has none for an arbitrary rejection. */
const closestRejectionReason = (
  raft: RaftState,
  message: MsgVote,
): 'lower-term' | 'voted-for-other' | 'log-not-up-to-date' => {
  if (message.term < raft.term) return 'lower-term';
  return raft.vote !== NO_NODE && raft.vote !== message.from
    ? 'voted-for-other'
    : 'log-not-up-to-date';
};

/**
 * Wins or declines an election regardless of the vote count. For a pre-candidate, `lead` starts the
 * real election.
 */
export function decideVoteResponse(
  raft: RaftState,
  message: MsgVoteResp,
  { does }: ManualAction,
): boolean {
  const { role } = raft;
  if (role.type !== 'candidate' && role.type !== 'pre-candidate') return false;
  if (
    (message.type === 'MsgVoteResp') !== (role.type === 'candidate') ||
    (does !== 'lead' && does !== 'wait' && does !== 'step-down')
  )
    return false;
  countVote(raft, role, message);
  if (does === 'step-down') becomeFollower(raft, raft.term, NO_NODE, 'election-lost');
  else if (does === 'lead' && role.type === 'candidate') broadcastAppend(raft, becomeLeader(raft));
  else if (does === 'lead') campaign(raft, 'election');
  return true;
}

/** Stays or becomes leader in a term that another node has claimed. */
export function decideTerm(raft: RaftState, message: Message, { does }: ManualAction): boolean {
  const { role } = raft;
  if (
    does !== 'lead' ||
    message.term < raft.term ||
    message.type === 'MsgVoteResp' ||
    message.type === 'MsgPreVoteResp'
  )
    return false;
  if (role.type === 'leader' && message.term > raft.term) {
    raft.term = message.term;
    raft.emit({ type: 'became-leader', term: raft.term });
    return true;
  }
  if (role.type !== 'candidate') return false;
  raft.term = message.term;
  broadcastAppend(raft, becomeLeader(raft));
  return true;
}
