/** Message handling for candidates and pre-candidates (paper §5.2). */

import { NO_NODE } from '#base/brand.ts';
import type { CandidateRole, RaftState } from '#etcd/raft/raft-state.ts';
import { campaign, countVote } from '#etcd/raft/elections/election.ts';
import { dropped, type StepResult } from '#etcd/raft/error.ts';
import type { Message, MsgVoteResp } from '#etcd/raft/message.ts';
import { broadcastAppend } from '#etcd/raft/replication/replicate.ts';
import { becomeFollower, becomeLeader } from '#etcd/raft/roles.ts';
import { handleFromLeader } from '#etcd/raft/step/step-follower.ts';

/** Handles a message in the current term. */
export function stepCandidate(raft: RaftState, role: CandidateRole, message: Message): StepResult {
  switch (message.type) {
    case 'MsgProp':
      raft.emit({ type: 'proposal-dropped-without-leader', term: raft.term });
      return dropped('no-leader');
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      // Another node won this term's election.
      becomeFollower(raft, message.term, message.from, 'leader-of-this-term');
      handleFromLeader(raft, message);
      return undefined;
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      handleVoteResponse(raft, role, message);
      return undefined;
    case 'MsgTimeoutNow':
      raft.emit({
        type: 'timeout-now-ignored',
        term: raft.term,
        role: role.type,
        peer: message.from,
      });
      return undefined;
    default:
      return undefined;
  }
}

function handleVoteResponse(raft: RaftState, role: CandidateRole, message: MsgVoteResp): void {
  const isMine =
    message.type === (role.type === 'pre-candidate' ? 'MsgPreVoteResp' : 'MsgVoteResp');
  if (!isMine) return; // a response from the other election phase
  const result = countVote(raft, role, message);
  if (result === 'lost') {
    if (raft.settings.paperElections && role.type === 'candidate') return;
    // Keep the current term, because a pre-vote response may carry a future one.
    becomeFollower(raft, raft.term, NO_NODE, 'election-lost');
  } else if (result === 'won') {
    if (role.type === 'pre-candidate') campaign(raft, 'election');
    else broadcastAppend(raft, becomeLeader(raft));
  }
}
