/**
 * Rejects messages that no correct peer would send, before they can silently corrupt the state.
 * Costs one pass over an append's entries.
 */

import { DecodeError } from '#base/codec.ts';
import { decodeConfChange } from '#etcd/raft/membership/conf-change-entry.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import { malformed, type StepResult } from '#etcd/raft/error.ts';
import {
  MESSAGE_TYPES,
  type Message,
  type MessageType,
  type MsgApp,
  type MsgProp,
  type MsgSnap,
} from '#etcd/raft/message.ts';

const KNOWN_TYPES: ReadonlySet<string> = new Set(MESSAGE_TYPES);

/** Checks that a peer's message is consistent with itself and with this node's state. */
export function checkMessage(raft: RaftState, message: Message): StepResult {
  if (!KNOWN_TYPES.has(message.type))
    return { type: 'unknown-message', message: String(message.type) };
  if (message.term === 0 && isBoundToTerm(raft, message.type))
    return malformed(message.type, 'term', 1, 0);
  switch (message.type) {
    case 'MsgApp':
      return checkAppend(message);
    case 'MsgSnap':
      return checkSnapshot(message);
    case 'MsgAppResp': {
      // A leader's log only grows, so no peer can acknowledge or reject an index beyond its end.
      const last = raft.log.lastIndex();
      if (raft.role.type !== 'leader' || message.term !== raft.term || message.index <= last)
        return undefined;
      return malformed(
        message.type,
        message.reject ? 'rejected index' : 'acknowledged index',
        last,
        message.index,
      );
    }
    case 'MsgProp':
      return checkProposal(message);
    case 'MsgReadIndex':
      return message.context.length === 0
        ? malformed(message.type, 'length of the context', 1, 0)
        : undefined;
    default:
      return undefined;
  }
}

/**
 * Returns whether a message type requires a term. Term 0 is treated as the current term, which is
 * correct only for term-independent messages. A node that has never seen an election may reject a
 * pre-vote with term 0, or send its first snapshot to another such node.
 */
function isBoundToTerm(raft: RaftState, type: MessageType): boolean {
  switch (type) {
    case 'MsgApp':
    case 'MsgAppResp':
    case 'MsgVote':
    case 'MsgVoteResp':
    case 'MsgPreVote':
    case 'MsgHeartbeat':
    case 'MsgHeartbeatResp':
    case 'MsgTimeoutNow':
    case 'MsgReadIndexResp':
      return true;
    case 'MsgSnap':
      return raft.term > 0;
    default:
      return false;
  }
}

/**
 * Validates a snapshot, because an inconsistent configuration would crash this node halfway through
 * installing it.
 */
function checkSnapshot({ snapshot, term }: MsgSnap): StepResult {
  if (snapshot.term > term)
    return malformed('MsgSnap', 'term of the snapshot', term, snapshot.term);
  const { voters, votersOutgoing, learners, learnersNext } = snapshot.confState;
  for (const ids of [voters, votersOutgoing, learners, learnersNext]) {
    const different = new Set(ids).size;
    if (different !== ids.length)
      return malformed('MsgSnap', 'number of different ids in a list', ids.length, different);
  }
  const both = learners.filter((id) => voters.includes(id) || votersOutgoing.includes(id)).length;
  if (both > 0) return malformed('MsgSnap', 'number of learners that are voters', 0, both);
  const lost = learnersNext.filter((id) => !votersOutgoing.includes(id)).length;
  return lost > 0
    ? malformed('MsgSnap', 'number of next learners outside of the outgoing half', 0, lost)
    : undefined;
}

function checkAppend(message: MsgApp): StepResult {
  let index: number = message.index;
  let term: number = message.logTerm;
  for (const entry of message.entries) {
    index += 1;
    if (entry.index !== index) return malformed('MsgApp', 'index of an entry', index, entry.index);
    if (entry.term < term) return malformed('MsgApp', 'term of an entry', term, entry.term);
    ({ term } = entry);
  }
  return term > message.term
    ? malformed('MsgApp', 'term of the last entry', message.term, term)
    : undefined;
}

/**
 * Validates a proposal. The leader decodes configuration changes when they are proposed, and a
 * malformed one must not crash it.
 */
export function checkProposal(message: MsgProp): StepResult {
  if (message.entries.length === 0) return malformed('MsgProp', 'number of entries', 1, 0);
  for (const { type, data } of message.entries) {
    if (type === 'EntryNormal') continue;
    try {
      decodeConfChange(type, data);
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      return { type: 'malformed-conf-change', detail: error.message };
    }
  }
  return undefined;
}
