/** Message handling for followers. */

import { NO_NODE, term as termOf } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import { startElection } from '#etcd/raft/elections/election.ts';
import { dropped, type StepResult } from '#etcd/raft/error.ts';
import { handleAppend, handleHeartbeat } from '#etcd/raft/replication/follow.ts';
import type { Message, MsgApp, MsgHeartbeat, MsgProp, MsgSnap } from '#etcd/raft/message.ts';
import { send } from '#etcd/raft/send.ts';
import { handleSnapshot } from '#etcd/raft/step/snapshot.ts';

/** Handles a message in the current term. */
export function stepFollower(core: RaftState, message: Message): StepResult {
  switch (message.type) {
    case 'MsgProp':
      return forwardProposal(core, message);
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      recordLeaderContact(core, message);
      return undefined;
    case 'MsgTransferLeader':
      if (core.lead === NO_NODE)
        core.emit({ type: 'transfer-dropped-without-leader', term: core.term });
      else send(core, { ...message, to: core.lead, term: core.term });
      return undefined;
    case 'MsgForgetLeader':
      forgetLeader(core);
      return undefined;
    case 'MsgTimeoutNow':
      core.emit({ type: 'timeout-now-received', term: core.term, peer: message.from });
      // Skip the pre-vote, because the leader requested this election and gives up its lease.
      startElection(core, 'transfer', core.electionElapsed);
      return undefined;
    case 'MsgReadIndex':
      if (core.lead === NO_NODE)
        core.emit({ type: 'read-dropped-without-leader', term: core.term });
      else
        send(core, {
          ...message,
          from: message.from === NO_NODE ? core.id : message.from,
          to: core.lead,
          term: termOf(0),
        });
      return undefined;
    case 'MsgReadIndexResp':
      core.readStates.push({ index: message.index, context: message.context });
      return undefined;
    default:
      // Late responses to requests that this node sent in another role.
      return undefined;
  }
}

function forwardProposal(core: RaftState, message: MsgProp): StepResult {
  if (core.lead === NO_NODE) {
    core.emit({ type: 'proposal-dropped-without-leader', term: core.term });
    return dropped('no-leader');
  }
  if (core.settings.disableProposalForwarding) {
    core.emit({ type: 'proposal-not-forwarded', leader: core.lead, term: core.term });
    return dropped('forwarding-disabled');
  }
  send(core, {
    ...message,
    from: message.from === NO_NODE ? core.id : message.from,
    to: core.lead,
    term: termOf(0),
  });
  return undefined;
}

function recordLeaderContact(core: RaftState, message: MsgApp | MsgHeartbeat | MsgSnap): void {
  core.electionElapsed = 0;
  if (core.lead !== message.from) {
    core.lead = message.from;
    core.emit({ type: 'leader-found', leader: message.from, term: core.term });
  }
  handleFromLeader(core, message);
}

/** Handles a leader's message without updating the known leader. */
export function handleFromLeader(core: RaftState, message: MsgApp | MsgHeartbeat | MsgSnap): void {
  if (message.type === 'MsgApp') handleAppend(core, message);
  else if (message.type === 'MsgHeartbeat') handleHeartbeat(core, message);
  else handleSnapshot(core, message);
}

function forgetLeader(core: RaftState): void {
  if (core.settings.readOnly === 'lease-based') {
    // This would break the lease, which assumes that no follower votes before its election timeout.
    core.emit({ type: 'forget-leader-ignored' });
  } else if (core.lead !== NO_NODE) {
    core.emit({ type: 'leader-forgotten', leader: core.lead, term: core.term });
    core.lead = NO_NODE;
  }
}
