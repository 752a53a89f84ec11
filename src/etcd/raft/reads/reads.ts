/** Linearizable reads without a log entry (dissertation §6.4). */

import { NO_NODE, type LogIndex, type NodeId } from '#base/brand.ts';
import { hasCommittedInTerm } from '#etcd/raft/replication/commit.ts';
import { isJoint } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/core.ts';
import type { MsgReadIndex } from '#etcd/raft/message.ts';
import type { ReadRequest } from '#etcd/raft/reads/read-only.ts';
import { broadcastHeartbeatWith } from '#etcd/raft/replication/replicate.ts';
import { send } from '#etcd/raft/send.ts';

/** Delivers the read index to the local application or the requesting node. */
export function respondToRead(
  core: RaftState,
  request: ReadRequest,
  index: LogIndex,
  acks: readonly NodeId[],
): void {
  core.emit({ type: 'read-confirmed', index, acks });
  const { from, context } = request;
  if (from === NO_NODE || from === core.id) core.readStates.push({ index, context });
  else
    send(core, {
      type: 'MsgReadIndexResp',
      from: core.id,
      to: from,
      term: core.term,
      index,
      context,
    });
}

/**
 * Handles a read request on the leader. A sole voter responds immediately. Otherwise, the read
 * waits for the first commit in this term.
 */
export function handleReadIndex(core: RaftState, role: LeaderRole, message: MsgReadIndex): void {
  const request = { from: message.from, context: message.context };
  const isSingle = core.config.voters.length === 1 && !isJoint(core.config);
  if (isSingle) {
    respondToRead(core, request, core.log.committed, [core.id]);
  } else if (hasCommittedInTerm(core)) {
    startRead(core, role, request);
  } else {
    // A new leader's commit index may lag behind its predecessor's.
    core.emit({ type: 'read-postponed', term: core.term });
    role.postponedReads.push(request);
  }
}

function startRead(core: RaftState, role: LeaderRole, request: ReadRequest): void {
  if (core.settings.readOnly === 'lease-based' || core.settings.broken.readWithoutQuorum === true) {
    respondToRead(core, request, core.log.committed, []);
    return;
  }
  role.reads.add(request, core.log.committed);
  role.reads.acknowledge(core.id, request.context);
  broadcastHeartbeatWith(core, role, request.context);
}

/** Starts the reads that were waiting for this leader's first commit. */
export function releasePostponedReads(core: RaftState, role: LeaderRole): void {
  if (role.postponedReads.length === 0 || !hasCommittedInTerm(core)) return;
  const requests = role.postponedReads;
  role.postponedReads = [];
  for (const request of requests) startRead(core, role, request);
}
