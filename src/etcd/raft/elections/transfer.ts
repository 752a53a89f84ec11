/** Leadership transfer (dissertation §3.10). */

import { NO_NODE, type NodeId } from '#base/brand.ts';
import { isLearner } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, LeaderRole } from '#etcd/raft/raft-state.ts';
import type { MsgTransferLeader } from '#etcd/raft/message.ts';
import type { Progress } from '#etcd/raft/replication/progress.ts';
import { maybeSendAppend } from '#etcd/raft/replication/replicate.ts';
import { send } from '#etcd/raft/send.ts';

const sendTimeoutNow = (raft: RaftState, to: NodeId): void =>
  send(raft, { type: 'MsgTimeoutNow', from: raft.id, to, term: raft.term });

/**
 * Starts a transfer to the message's sender. Proposals are dropped until it completes or an
 * election timeout passes. The target wins an ordinary election, so its log must be up to date, and
 * new entries would keep it behind.
 */
export function handleTransferLeader(
  raft: RaftState,
  role: LeaderRole,
  message: MsgTransferLeader,
  progress: Progress,
): void {
  const peer = message.from;
  if (isLearner(raft.config, peer)) {
    raft.emit({ type: 'transfer-to-learner', peer });
    return;
  }
  if (role.transferee !== NO_NODE) {
    if (role.transferee === peer) {
      raft.emit({ type: 'transfer-already-in-progress', term: raft.term, peer });
      return;
    }
    raft.emit({ type: 'transfer-aborted', term: raft.term, peer: role.transferee });
    role.transferee = NO_NODE;
  }
  if (peer === raft.id) {
    raft.emit({ type: 'transfer-to-self' });
    return;
  }
  raft.emit({ type: 'transfer-started', term: raft.term, peer });
  raft.electionElapsed = 0; // the transfer must finish within one election timeout
  role.transferee = peer;
  if (progress.match === raft.log.lastIndex()) {
    sendTimeoutNow(raft, peer);
    raft.emit({ type: 'timeout-now-sent-at-once', peer });
  } else {
    maybeSendAppend(raft, role, peer, 'send');
  }
}

/** Sends MsgTimeoutNow once the transferee has caught up. */
export function continueTransfer(
  raft: RaftState,
  role: LeaderRole,
  peer: NodeId,
  progress: Progress,
): void {
  if (peer !== role.transferee || progress.match !== raft.log.lastIndex()) return;
  raft.emit({ type: 'timeout-now-sent', peer });
  sendTimeoutNow(raft, peer);
}
