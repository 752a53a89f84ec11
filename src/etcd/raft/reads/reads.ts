/** Linearizable reads without a log entry (dissertation §6.4). */

import { NO_NODE, type LogIndex, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { hasCommittedInTerm } from '#etcd/raft/replication/commit.ts';
import { isJoint } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import type { MsgReadIndex } from '#etcd/raft/message.ts';
import type { ReadRequest } from '#etcd/raft/reads/read-only.ts';
import { readNumberOf } from '#etcd/raft/replication/heartbeat-context.ts';
import { broadcastHeartbeat } from '#etcd/raft/replication/replicate.ts';
import { send } from '#etcd/raft/send.ts';

/** Delivers the read index to the local application or the requesting node. */
export function respondToRead(
  raft: RaftState,
  request: ReadRequest,
  index: LogIndex,
  acks: readonly NodeId[],
): void {
  raft.emit({ type: 'read-confirmed', index, acks });
  const { from, context } = request;
  if (from === NO_NODE || from === raft.id) raft.readStates.push({ index, context });
  else
    send(raft, {
      type: 'MsgReadIndexResp',
      from: raft.id,
      to: from,
      term: raft.term,
      index,
      context,
    });
}

/**
 * Handles a read request on the leader. A sole voter responds immediately. Otherwise, the read
 * waits for the first commit in this term.
 */
export function handleReadIndex(raft: RaftState, role: LeaderRole, message: MsgReadIndex): void {
  const request = { from: message.from, context: message.context };
  const isSingle = raft.config.voters.length === 1 && !isJoint(raft.config);
  if (isSingle) {
    respondToRead(raft, request, raft.log.committed, [raft.id]);
  } else if (hasCommittedInTerm(raft)) {
    startRead(raft, role, request);
  } else {
    // A new leader's commit index may lag behind its predecessor's.
    raft.emit({ type: 'read-postponed', term: raft.term });
    raft.postponedReads.push(request);
  }
}

/**
 * Records the commit index for a read, and asks a quorum to confirm this node's leadership. If a
 * majority still answers in this term, no later leader had committed anything when the read
 * arrived, so that index covers every write that had completed.
 */
function startRead(raft: RaftState, role: LeaderRole, request: ReadRequest): void {
  if (raft.settings.readOnly === 'lease-based' || raft.settings.broken.readWithoutQuorum === true) {
    respondToRead(raft, request, raft.log.committed, []);
    return;
  }
  // The bug merges a retry with its first attempt, but only while that is still pending.
  const isMerged =
    raft.settings.broken.confirmReadsByContext === true &&
    readNumberOf(raft, role, request.context) > 0;
  if (!isMerged) role.reads.add(request, raft.log.committed);
  role.reads.acknowledge(raft.id, role.reads.newest);
  broadcastHeartbeat(raft, role);
}

/** Counts a heartbeat response, and answers the reads that a quorum has now acknowledged. */
export function acknowledgeReads(
  raft: RaftState,
  role: LeaderRole,
  peer: NodeId,
  context: Bytes,
): void {
  // No read was pending when the heartbeat was sent, or reads are lease-based.
  if (context.length === 0) return;
  role.reads.acknowledge(peer, readNumberOf(raft, role, context));
  for (const { request, index, acks } of role.reads.confirm(raft.config))
    respondToRead(raft, request, index, acks);
}

/** Starts the reads that were waiting for this leader's first commit. */
export function releasePostponedReads(raft: RaftState, role: LeaderRole): void {
  if (raft.postponedReads.length === 0 || !hasCommittedInTerm(raft)) return;
  const requests = raft.postponedReads;
  raft.postponedReads = [];
  for (const request of requests) startRead(raft, role, request);
}
