/**
 * Applies the user's manual decision, right or wrong, to a single message. If it does not apply to
 * the message or the node's role, the node steps normally. Later messages are also handled
 * normally, so the consequences of a wrong decision follow from the real protocol.
 */

import type { ManualAction } from '#base/manual-action.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import { decideAppendResponse, decideProposal, decideRead } from '#etcd/raft/takeover/as-leader.ts';
import { decideAppend, decideHeartbeat, decideSnapshot } from '#etcd/raft/takeover/as-follower.ts';
import { decideVoteResponse, decideTerm, decideVote } from '#etcd/raft/takeover/in-election.ts';
import type { StepResult } from '#etcd/raft/error.ts';
import type { Message } from '#etcd/raft/message.ts';
import { step } from '#etcd/raft/step/step.ts';

/** Handles one message according to a manual decision. */
export function decide(raft: RaftState, message: Message, decision: ManualAction): StepResult {
  if (decision.does === 'ignore') return undefined;
  return tryApplyDecision(raft, message, decision) ? undefined : step(raft, message);
}

/** @returns false if the decision does not apply and the node should step normally */
function tryApplyDecision(raft: RaftState, message: Message, decision: ManualAction): boolean {
  if (decideTerm(raft, message, decision)) return true;
  switch (message.type) {
    case 'MsgVote':
    case 'MsgPreVote':
      return decideVote(raft, message, decision);
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return decideVoteResponse(raft, message, decision);
    case 'MsgApp':
      return decideAppend(raft, message, decision);
    case 'MsgHeartbeat':
      return decideHeartbeat(raft, message, decision);
    case 'MsgSnap':
      return decideSnapshot(raft, message, decision);
    case 'MsgAppResp':
      return decideAppendResponse(raft, message, decision);
    case 'MsgProp':
      return decideProposal(raft, message, decision);
    case 'MsgReadIndex':
      return decideRead(raft, message, decision);
    default:
      return false;
  }
}
