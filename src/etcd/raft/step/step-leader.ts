/** Message handling for leaders. */

import { NO_NODE, type NodeId } from '#base/brand.ts';
import { compareIds } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole, Votes } from '#etcd/raft/raft-state.ts';
import type { StepResult } from '#etcd/raft/error.ts';
import {
  handleAppendResponse,
  handleHeartbeatResponse,
  handleSnapshotStatus,
  handleUnreachable,
} from '#etcd/raft/step/leader-responses.ts';
import type { Message } from '#etcd/raft/message.ts';
import { propose } from '#etcd/raft/proposal.ts';
import { jointVote } from '#etcd/raft/membership/quorum.ts';
import { handleReadIndex } from '#etcd/raft/reads/reads.ts';
import { broadcastAppend, broadcastHeartbeat } from '#etcd/raft/replication/replicate.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import { handleTransferLeader } from '#etcd/raft/elections/transfer.ts';

/** Handles a message in the current term. */
export function stepLeader(raft: RaftState, role: LeaderRole, message: Message): StepResult {
  switch (message.type) {
    case 'MsgBeat':
      broadcastHeartbeat(raft, role);
      return undefined;
    case 'MsgCheckQuorum':
      checkQuorum(raft, role);
      return undefined;
    case 'MsgProp': {
      const error = propose(raft, role, message.entries);
      if (error === undefined) broadcastAppend(raft, role);
      return error;
    }
    case 'MsgReadIndex':
      handleReadIndex(raft, role, message);
      return undefined;
    case 'MsgAppResp':
    case 'MsgHeartbeatResp':
    case 'MsgSnapStatus':
    case 'MsgUnreachable':
    case 'MsgTransferLeader':
      stepPeer(raft, role, message);
      return undefined;
    default:
      // Ignore MsgForgetLeader and late votes. No other node can be the leader in this term.
      return undefined;
  }
}

/** Handles messages that concern one peer's progress. */
function stepPeer(
  raft: RaftState,
  role: LeaderRole,
  message: Extract<
    Message,
    {
      readonly type:
        | 'MsgAppResp'
        | 'MsgHeartbeatResp'
        | 'MsgSnapStatus'
        | 'MsgUnreachable'
        | 'MsgTransferLeader';
    }
  >,
): void {
  const progress = role.progress.get(message.from);
  if (progress === undefined) {
    raft.emit({ type: 'progress-missing', peer: message.from });
    return;
  }
  switch (message.type) {
    case 'MsgAppResp':
      return handleAppendResponse(raft, role, message, progress);
    case 'MsgHeartbeatResp':
      return handleHeartbeatResponse(raft, role, message, progress);
    case 'MsgSnapStatus':
      return handleSnapshotStatus(raft, message, progress);
    case 'MsgUnreachable':
      return handleUnreachable(raft, message, progress);
    case 'MsgTransferLeader':
      return handleTransferLeader(raft, role, message, progress);
  }
}

/**
 * Steps down unless a quorum has been active since the last check (dissertation §6.2). Safety does
 * not need this, since an isolated leader can neither commit nor confirm a read. Stepping down lets
 * its clients fail over, and its followers vote again.
 */
export function checkQuorum(raft: RaftState, role: LeaderRole): void {
  const heard: Votes = new Map();
  const active: NodeId[] = [];
  for (const [id, progress] of role.progress) {
    const isActive = id === raft.id || progress.recentActive;
    heard.set(id, isActive);
    if (isActive) active.push(id);
    if (id !== raft.id) progress.recentActive = false;
  }
  if (jointVote(raft.config.voters, raft.config.outgoing, heard) === 'won') return;
  raft.emit({ type: 'quorum-not-active', active: active.sort(compareIds) });
  becomeFollower(raft, raft.term, NO_NODE, 'quorum-not-active');
}
