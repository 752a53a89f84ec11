/**
 * Applies the user's manual decisions on votes and term changes (paper §5.1, §5.2). Each handler
 * returns whether it applied the decision.
 */

import type { ManualAction } from '#base/manual-action.ts';
import { NO_NODE } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import { campaign, countVote } from '#etcd/raft/elections/election.ts';
import type { Message, MsgVote, MsgVoteResp } from '#etcd/raft/message.ts';
import { broadcastAppend } from '#etcd/raft/replication/replicate.ts';
import { becomeFollower, becomeLeader } from '#etcd/raft/roles.ts';
import { sendAfterAppend } from '#etcd/raft/send.ts';
import { ballotOf } from '#etcd/raft/elections/vote.ts';

/** Grants or rejects a vote regardless of the rules. */
export function decideVote(core: RaftState, message: MsgVote, { does }: ManualAction): boolean {
  if (does !== 'grant' && does !== 'refuse') return false;
  const isReal = message.type === 'MsgVote';
  if (isReal && message.term > core.term)
    becomeFollower(core, message.term, NO_NODE, 'higher-term');
  const reject = does === 'refuse';
  const ballot = ballotOf(core, message);
  core.emit(
    reject
      ? { type: 'vote-rejected', ...ballot, reason: closestRejectionReason(core, message) }
      : { type: 'vote-cast', ...ballot },
  );
  const type = isReal ? 'MsgVoteResp' : 'MsgPreVoteResp';
  // A candidate counts only responses in its own term, so a vote in a stale term must carry that
  // term.
  sendAfterAppend(core, {
    type,
    from: core.id,
    to: message.from,
    term: reject ? core.term : message.term,
    reject,
  });
  if (!reject && isReal && message.term === core.term) {
    core.vote = message.from;
    core.electionElapsed = 0;
  }
  return true;
}

/** Picks the closest rejection reason, because the trace has none for an arbitrary rejection. */
const closestRejectionReason = (
  core: RaftState,
  message: MsgVote,
): 'lower-term' | 'voted-for-other' | 'log-not-up-to-date' => {
  if (message.term < core.term) return 'lower-term';
  return core.vote !== NO_NODE && core.vote !== message.from
    ? 'voted-for-other'
    : 'log-not-up-to-date';
};

/**
 * Wins or declines an election regardless of the vote count. For a pre-candidate, `lead` starts the
 * real election.
 */
export function decideVoteResponse(
  core: RaftState,
  message: MsgVoteResp,
  { does }: ManualAction,
): boolean {
  const { role } = core;
  if (role.type !== 'candidate' && role.type !== 'pre-candidate') return false;
  if (
    (message.type === 'MsgVoteResp') !== (role.type === 'candidate') ||
    (does !== 'lead' && does !== 'wait' && does !== 'step-down')
  )
    return false;
  countVote(core, role, message);
  if (does === 'step-down') becomeFollower(core, core.term, NO_NODE, 'election-lost');
  else if (does === 'lead' && role.type === 'candidate') broadcastAppend(core, becomeLeader(core));
  else if (does === 'lead') campaign(core, 'election');
  return true;
}

/** Stays or becomes leader in a term that another node has claimed. */
export function decideTerm(core: RaftState, message: Message, { does }: ManualAction): boolean {
  const { role } = core;
  if (
    does !== 'lead' ||
    message.term < core.term ||
    message.type === 'MsgVoteResp' ||
    message.type === 'MsgPreVoteResp'
  )
    return false;
  if (role.type === 'leader' && message.term > core.term) {
    core.term = message.term;
    core.emit({ type: 'became-leader', term: core.term });
    return true;
  }
  if (role.type !== 'candidate') return false;
  core.term = message.term;
  broadcastAppend(core, becomeLeader(core));
  return true;
}
