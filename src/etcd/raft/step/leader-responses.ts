/** The leader's handling of peer responses and delivery reports (paper §5.3). */

import type { LogIndex } from '#base/brand.ts';
import { maybeCommit } from '#etcd/raft/replication/commit.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import {
  isTermRejection,
  type MsgAppResp,
  type MsgHeartbeatResp,
  type MsgSnapStatus,
  type MsgUnreachable,
} from '#etcd/raft/message.ts';
import {
  becomeProbe,
  becomeProbeAfterFailure,
  becomeReplicate,
  canBumpCommit,
  unpause,
  lowerNext,
  pauseProbe,
  raiseMatch,
  type Progress,
} from '#etcd/raft/replication/progress.ts';
import { acknowledgeReads, releasePostponedReads } from '#etcd/raft/reads/reads.ts';
import {
  broadcastAppend,
  maybeSendAppend,
  peerProgressView,
} from '#etcd/raft/replication/replicate.ts';
import { continueTransfer } from '#etcd/raft/elections/transfer.ts';

/** Handles an append acknowledgment or rejection. */
export function handleAppendResponse(
  raft: RaftState,
  role: LeaderRole,
  message: MsgAppResp,
  progress: Progress,
): void {
  progress.recentActive = true;
  // This answers a message that the node sent in an earlier term, and says nothing about the log.
  if (raft.settings.rejectStaleTerms && isTermRejection(message)) return;
  if (message.reject) handleRejection(raft, role, message, progress);
  else handleAcknowledgement(raft, role, message, progress);
}

function handleRejection(
  raft: RaftState,
  role: LeaderRole,
  message: MsgAppResp,
  progress: Progress,
): void {
  const { from: peer, index, rejectHint, logTerm } = message;
  raft.emit({
    type: 'append-rejection-received',
    peer,
    hint: rejectHint,
    hintTerm: logTerm,
    index,
  });
  // The peer has `logTerm` at the hint, so our log can match only where its term is no higher. This
  // skips whole terms at once.
  const hint: LogIndex =
    logTerm > 0 ? raft.log.findConflictByTerm(rejectHint, logTerm).index : rejectHint;
  if (!lowerNext(progress, index, hint)) return;
  raft.emit({ type: 'progress-decreased', peer, progress: peerProgressView(raft, peer, progress) });
  if (progress.flow.type === 'replicate') {
    becomeProbe(progress);
    raft.emit({
      type: 'progress-changed',
      peer,
      progress: peerProgressView(raft, peer, progress),
      reason: 'rejected',
    });
  }
  maybeSendAppend(raft, role, peer, 'send');
}

function handleAcknowledgement(
  raft: RaftState,
  role: LeaderRole,
  message: MsgAppResp,
  progress: Progress,
): void {
  const { from: peer, index } = message;
  // Acknowledging the current match index still ends probing.
  const isNews =
    raiseMatch(progress, index) || (progress.match === index && progress.flow.type === 'probe');
  if (!isNews) return;
  resumeFlow(raft, message, progress);
  if (maybeCommit(raft, role)) {
    releasePostponedReads(raft, role);
    broadcastAppend(raft, role);
  } else if (peer !== raft.id && canBumpCommit(progress, raft.log.committed)) {
    // The peer has the entries but does not know that they are committed.
    maybeSendAppend(raft, role, peer, 'send');
  }
  if (peer === raft.id) return;
  while (maybeSendAppend(raft, role, peer, 'skip'));
  continueTransfer(raft, role, peer, progress);
}

/** Frees in-flight messages or switches the peer to replicate state after an acknowledgment. */
export function resumeFlow(raft: RaftState, message: MsgAppResp, progress: Progress): void {
  const { from: peer, index } = message;
  const { flow } = progress;
  if (flow.type === 'replicate') {
    flow.inflights.freeUpTo(index);
    return;
  }
  if (flow.type === 'snapshot') {
    // Any match from which the log can continue is enough. The peer may have received the entries
    // another way.
    if (progress.match + 1 < raft.log.firstIndex()) return;
    raft.emit({
      type: 'replication-resumed',
      peer,
      progress: peerProgressView(raft, peer, progress),
    });
    becomeProbe(progress);
  }
  becomeReplicate(progress, raft.inflightLimits);
  raft.emit({
    type: 'progress-changed',
    peer,
    progress: peerProgressView(raft, peer, progress),
    reason: flow.type === 'snapshot' ? 'caught-up' : 'matched',
  });
}

/**
 * Marks the peer as active, resends anything that it may have missed, and counts the response
 * toward pending reads.
 */
export function handleHeartbeatResponse(
  raft: RaftState,
  role: LeaderRole,
  message: MsgHeartbeatResp,
  progress: Progress,
): void {
  const { from: peer, context } = message;
  progress.recentActive = true;
  unpause(progress);
  if (progress.match < raft.log.lastIndex() || progress.flow.type === 'probe')
    maybeSendAppend(raft, role, peer, 'send');
  acknowledgeReads(raft, role, peer, context);
}

/** Handles the application's report on a snapshot transfer. */
export function handleSnapshotStatus(
  raft: RaftState,
  message: MsgSnapStatus,
  progress: Progress,
): void {
  if (progress.flow.type !== 'snapshot') return;
  const { from: peer, reject } = message;
  if (reject) becomeProbeAfterFailure(progress);
  else becomeProbe(progress);
  raft.emit({
    type: 'snapshot-reported',
    peer,
    failed: reject,
    progress: peerProgressView(raft, peer, progress),
  });
  // Wait for an append or heartbeat response before sending again.
  pauseProbe(progress);
}

/**
 * Handles a report of an undelivered message. In-flight entries may be lost, so fall back to
 * probing.
 */
export function handleUnreachable(
  raft: RaftState,
  message: MsgUnreachable,
  progress: Progress,
): void {
  const { from: peer } = message;
  if (progress.flow.type === 'replicate') becomeProbe(progress);
  raft.emit({ type: 'peer-unreachable', peer, progress: peerProgressView(raft, peer, progress) });
}
