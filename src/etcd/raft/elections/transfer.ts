/** Leadership transfer (dissertation §3.10). */

import { NO_NODE, type NodeId } from '#base/brand.ts';
import { isLearner } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/core.ts';
import type { MsgTransferLeader } from '#etcd/raft/message.ts';
import type { Progress } from '#etcd/raft/replication/progress.ts';
import { maybeSendAppend } from '#etcd/raft/replication/replicate.ts';
import { send } from '#etcd/raft/send.ts';

const sendTimeoutNow = (core: RaftState, to: NodeId): void =>
  send(core, { type: 'MsgTimeoutNow', from: core.id, to, term: core.term });

/**
 * Starts a transfer to the message's sender. Proposals are dropped until it completes or an
 * election timeout passes.
 */
export function handleTransferLeader(
  core: RaftState,
  role: LeaderRole,
  message: MsgTransferLeader,
  progress: Progress,
): void {
  const peer = message.from;
  if (isLearner(core.config, peer)) {
    core.emit({ type: 'transfer-to-learner', peer });
    return;
  }
  if (role.transferee !== NO_NODE) {
    if (role.transferee === peer) {
      core.emit({ type: 'transfer-already-in-progress', term: core.term, peer });
      return;
    }
    core.emit({ type: 'transfer-aborted', term: core.term, peer: role.transferee });
    role.transferee = NO_NODE;
  }
  if (peer === core.id) {
    core.emit({ type: 'transfer-to-self' });
    return;
  }
  core.emit({ type: 'transfer-started', term: core.term, peer });
  core.electionElapsed = 0; // the transfer must finish within one election timeout
  role.transferee = peer;
  if (progress.match === core.log.lastIndex()) {
    sendTimeoutNow(core, peer);
    core.emit({ type: 'timeout-now-sent-at-once', peer });
  } else {
    maybeSendAppend(core, role, peer, 'send');
  }
}

/** Sends MsgTimeoutNow once the transferee has caught up. */
export function continueTransfer(
  core: RaftState,
  role: LeaderRole,
  peer: NodeId,
  progress: Progress,
): void {
  if (peer !== role.transferee || progress.match !== core.log.lastIndex()) return;
  core.emit({ type: 'timeout-now-sent', peer });
  sendTimeoutNow(core, peer);
}
