/** Queues outgoing messages. */

import { assert } from '#base/assert.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import type { Message, MsgAppResp, MsgVoteResp } from '#etcd/raft/message.ts';

/**
 * Queues a message that does not depend on durable state, so it can be sent before pending writes
 * finish. Must not be addressed to this node.
 */
export function send(raft: RaftState, message: Exclude<Message, MsgAppResp | MsgVoteResp>): void {
  assert(message.to !== raft.id, () => `${message.type} from node ${raft.id} to itself`);
  raft.messages.push(message);
}

/**
 * Queues an acknowledgment or vote, to be sent once pending writes are durable (paper figure 2,
 * "before responding to RPCs"). A node also sends these to itself, so that its own vote and
 * acknowledgment count only when durable.
 */
export function sendAfterAppend(raft: RaftState, message: MsgAppResp | MsgVoteResp): void {
  raft.messagesAfterAppend.push(message);
}
