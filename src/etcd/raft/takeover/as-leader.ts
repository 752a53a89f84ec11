/**
 * Applies the user's manual decisions on a leader's responses, proposals and reads (paper §5.3,
 * §5.4.2; dissertation §6.4). Each handler returns whether it applied the decision.
 */

import type { ManualAction } from '#base/manual-action.ts';
import { logIndex, type LogIndex, type NodeId } from '#base/brand.ts';
import { compareIds, isVoter } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import { handleAppendResponse, resumeFlow } from '#etcd/raft/step/leader-responses.ts';
import type { MsgAppResp, MsgProp, MsgReadIndex } from '#etcd/raft/message.ts';
import { raiseMatch } from '#etcd/raft/replication/progress.ts';
import { propose } from '#etcd/raft/proposal.ts';
import { respondToRead, releasePostponedReads } from '#etcd/raft/reads/reads.ts';
import { broadcastAppend, maybeSendAppend } from '#etcd/raft/replication/replicate.ts';

/**
 * Commits up to `index` regardless of replication.
 * @returns whether the commit index advanced
 */
function commitUpTo(raft: RaftState, role: LeaderRole, index: number): boolean {
  const { log } = raft;
  const to: LogIndex = logIndex(Math.min(index, log.lastIndex()));
  if (to <= log.committed) return false;
  const previous = log.committed;
  log.advanceCommit(to);
  const acks: NodeId[] = [];
  for (const [id, { match }] of role.progress)
    if (match >= to && isVoter(raft.config, id)) acks.push(id);
  raft.emit({
    type: 'commit-advanced',
    previous,
    index: to,
    reason: 'quorum',
    acks: acks.sort(compareIds),
  });
  releasePostponedReads(raft, role);
  return true;
}

/** Commits an index other than the quorum's, or counts a rejection as an acknowledgment. */
export function decideAppendResponse(
  raft: RaftState,
  message: MsgAppResp,
  { does, index }: ManualAction,
): boolean {
  const { role } = raft;
  const progress = role.type === 'leader' ? role.progress.get(message.from) : undefined;
  if (role.type !== 'leader' || progress === undefined || message.term !== raft.term) return false;
  if (does === 'count' && message.reject) {
    handleAppendResponse(
      raft,
      role,
      { ...message, reject: false, index: raft.log.lastIndex() },
      progress,
    );
    return true;
  }
  if (does !== 'commit' || message.reject || index === undefined) return false;
  progress.recentActive = true;
  if (raiseMatch(progress, message.index)) resumeFlow(raft, message, progress);
  if (commitUpTo(raft, role, index)) broadcastAppend(raft, role);
  while (maybeSendAppend(raft, role, message.from, 'skip'));
  return true;
}

/** Commits a proposal as soon as it is in the leader's log. */
export function decideProposal(raft: RaftState, message: MsgProp, { does }: ManualAction): boolean {
  const { role } = raft;
  if (
    role.type !== 'leader' ||
    does !== 'commit' ||
    propose(raft, role, message.entries) !== undefined
  )
    return false;
  commitUpTo(raft, role, raft.log.lastIndex());
  broadcastAppend(raft, role);
  return true;
}

/** Serves a read without confirming leadership. */
export function decideRead(
  raft: RaftState,
  message: MsgReadIndex,
  { does }: ManualAction,
): boolean {
  if (raft.role.type !== 'leader' || does !== 'answer') return false;
  respondToRead(raft, { from: message.from, context: message.context }, raft.log.committed, [
    raft.id,
  ]);
  return true;
}
