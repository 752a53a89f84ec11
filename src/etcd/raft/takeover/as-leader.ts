/**
 * Applies the user's manual decisions on a leader's responses, proposals and reads (paper §5.3,
 * §5.4.2; dissertation §6.4). Each handler returns whether it applied the decision.
 */

import type { ManualAction } from '#base/manual-action.ts';
import { logIndex, type LogIndex, type NodeId } from '#base/brand.ts';
import { compareIds, isVoter } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/core.ts';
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
function commitUpTo(core: RaftState, role: LeaderRole, index: number): boolean {
  const { log } = core;
  const to: LogIndex = logIndex(Math.min(index, log.lastIndex()));
  if (to <= log.committed) return false;
  const previous = log.committed;
  log.advanceCommit(to);
  const acks: NodeId[] = [];
  for (const [id, { match }] of role.progress)
    if (match >= to && isVoter(core.config, id)) acks.push(id);
  core.emit({
    type: 'commit-advanced',
    previous,
    index: to,
    reason: 'quorum',
    acks: acks.sort(compareIds),
  });
  releasePostponedReads(core, role);
  return true;
}

/** Commits an index other than the quorum's, or counts a rejection as an acknowledgment. */
export function decideAppendResponse(
  core: RaftState,
  message: MsgAppResp,
  { does, index }: ManualAction,
): boolean {
  const { role } = core;
  const progress = role.type === 'leader' ? role.progress.get(message.from) : undefined;
  if (role.type !== 'leader' || progress === undefined || message.term !== core.term) return false;
  if (does === 'count' && message.reject) {
    handleAppendResponse(
      core,
      role,
      { ...message, reject: false, index: core.log.lastIndex() },
      progress,
    );
    return true;
  }
  if (does !== 'commit' || message.reject || index === undefined) return false;
  progress.recentActive = true;
  if (raiseMatch(progress, message.index)) resumeFlow(core, message, progress);
  if (commitUpTo(core, role, index)) broadcastAppend(core, role);
  while (maybeSendAppend(core, role, message.from, 'skip'));
  return true;
}

/** Commits a proposal as soon as it is in the leader's log. */
export function decideProposal(core: RaftState, message: MsgProp, { does }: ManualAction): boolean {
  const { role } = core;
  if (
    role.type !== 'leader' ||
    does !== 'commit' ||
    propose(core, role, message.entries) !== undefined
  )
    return false;
  commitUpTo(core, role, core.log.lastIndex());
  broadcastAppend(core, role);
  return true;
}

/** Serves a read without confirming leadership. */
export function decideRead(
  core: RaftState,
  message: MsgReadIndex,
  { does }: ManualAction,
): boolean {
  if (core.role.type !== 'leader' || does !== 'answer') return false;
  respondToRead(core, { from: message.from, context: message.context }, core.log.committed, [
    core.id,
  ]);
  return true;
}
