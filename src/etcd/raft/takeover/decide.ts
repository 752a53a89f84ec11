/**
 * Applies the user's manual decision, right or wrong, to a single message. If it does not apply to
 * the message or the node's role, the node steps normally. Later messages are also handled
 * normally, so the consequences of a wrong decision follow from the real protocol.
 */

import type { ManualAction } from '#base/manual-action.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import { decideAppendResponse, decideProposal, decideRead } from '#etcd/raft/takeover/as-leader.ts';
import { decideAppend, decideHeartbeat, decideSnapshot } from '#etcd/raft/takeover/as-follower.ts';
import { decideVoteResponse, decideTerm, decideVote } from '#etcd/raft/takeover/in-election.ts';
import type { StepResult } from '#etcd/raft/error.ts';
import type { Message } from '#etcd/raft/message.ts';
import { step } from '#etcd/raft/step/step.ts';

/** Handles one message according to a manual decision. */
export function decide(core: RaftState, message: Message, decision: ManualAction): StepResult {
  if (decision.does === 'ignore') return undefined;
  return tryApplyDecision(core, message, decision) ? undefined : step(core, message);
}

/** @returns false if the decision does not apply and the node should step normally */
function tryApplyDecision(core: RaftState, message: Message, decision: ManualAction): boolean {
  if (decideTerm(core, message, decision)) return true;
  switch (message.type) {
    case 'MsgVote':
    case 'MsgPreVote':
      return decideVote(core, message, decision);
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return decideVoteResponse(core, message, decision);
    case 'MsgApp':
      return decideAppend(core, message, decision);
    case 'MsgHeartbeat':
      return decideHeartbeat(core, message, decision);
    case 'MsgSnap':
      return decideSnapshot(core, message, decision);
    case 'MsgAppResp':
      return decideAppendResponse(core, message, decision);
    case 'MsgProp':
      return decideProposal(core, message, decision);
    case 'MsgReadIndex':
      return decideRead(core, message, decision);
    default:
      return false;
  }
}
