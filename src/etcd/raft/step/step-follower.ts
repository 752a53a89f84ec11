/** Message handling for followers. */

import { NO_NODE, term as termOf } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import { startElection } from '#etcd/raft/elections/election.ts';
import { dropped, type StepResult } from '#etcd/raft/error.ts';
import { handleAppend, handleHeartbeat } from '#etcd/raft/replication/follow.ts';
import type { Message, MsgApp, MsgHeartbeat, MsgProp, MsgSnap } from '#etcd/raft/message.ts';
import { send } from '#etcd/raft/send.ts';
import { handleSnapshot } from '#etcd/raft/step/snapshot.ts';

/** Handles a message in the current term. */
export function stepFollower(raft: RaftState, message: Message): StepResult {
  switch (message.type) {
    case 'MsgProp':
      return forwardProposal(raft, message);
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      recordLeaderContact(raft, message);
      return undefined;
    case 'MsgTransferLeader':
      if (raft.lead === NO_NODE)
        raft.emit({ type: 'transfer-dropped-without-leader', term: raft.term });
      else send(raft, { ...message, to: raft.lead, term: raft.term });
      return undefined;
    case 'MsgForgetLeader':
      forgetLeader(raft);
      return undefined;
    case 'MsgTimeoutNow':
      raft.emit({ type: 'timeout-now-received', term: raft.term, peer: message.from });
      // Skip the pre-vote, because the leader requested this election and gives up its lease.
      startElection(raft, 'transfer', raft.electionElapsed);
      return undefined;
    case 'MsgReadIndex':
      if (raft.lead === NO_NODE)
        raft.emit({ type: 'read-dropped-without-leader', term: raft.term });
      else
        send(raft, {
          ...message,
          from: message.from === NO_NODE ? raft.id : message.from,
          to: raft.lead,
          term: termOf(0),
        });
      return undefined;
    case 'MsgReadIndexResp':
      raft.readStates.push({ index: message.index, context: message.context });
      return undefined;
    default:
      // Late responses to requests that this node sent in another role.
      return undefined;
  }
}

function forwardProposal(raft: RaftState, message: MsgProp): StepResult {
  if (raft.lead === NO_NODE) {
    raft.emit({ type: 'proposal-dropped-without-leader', term: raft.term });
    return dropped('no-leader');
  }
  if (raft.settings.disableProposalForwarding) {
    raft.emit({ type: 'proposal-not-forwarded', leader: raft.lead, term: raft.term });
    return dropped('forwarding-disabled');
  }
  send(raft, {
    ...message,
    from: message.from === NO_NODE ? raft.id : message.from,
    to: raft.lead,
    term: termOf(0),
  });
  return undefined;
}

function recordLeaderContact(raft: RaftState, message: MsgApp | MsgHeartbeat | MsgSnap): void {
  raft.electionElapsed = 0;
  if (raft.lead !== message.from) {
    raft.lead = message.from;
    raft.emit({ type: 'leader-found', leader: message.from, term: raft.term });
  }
  handleFromLeader(raft, message);
}

/** Handles a leader's message without updating the known leader. */
export function handleFromLeader(raft: RaftState, message: MsgApp | MsgHeartbeat | MsgSnap): void {
  if (message.type === 'MsgApp') handleAppend(raft, message);
  else if (message.type === 'MsgHeartbeat') handleHeartbeat(raft, message);
  else handleSnapshot(raft, message);
}

function forgetLeader(raft: RaftState): void {
  if (raft.settings.readOnly === 'lease-based') {
    // This would break the lease, which assumes that no follower votes before its election timeout.
    raft.emit({ type: 'forget-leader-ignored' });
  } else if (raft.lead !== NO_NODE) {
    raft.emit({ type: 'leader-forgotten', leader: raft.lead, term: raft.term });
    raft.lead = NO_NODE;
  }
}
