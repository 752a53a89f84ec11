/** Queues outgoing messages. */

import { assert } from '#base/assert.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import type { Message, MsgAppResp, MsgVoteResp } from '#etcd/raft/message.ts';

/**
 * Queues a message that does not depend on durable state, so it can be sent before pending writes
 * finish. Must not be addressed to this node.
 */
export function send(core: RaftState, message: Exclude<Message, MsgAppResp | MsgVoteResp>): void {
  assert(message.to !== core.id, () => `${message.type} from node ${core.id} to itself`);
  core.messages.push(message);
}

/**
 * Queues an acknowledgment or vote, to be sent once pending writes are durable (paper figure 2,
 * "before responding to RPCs"). A node also sends these to itself, so that its own vote and
 * acknowledgment count only when durable.
 */
export function sendAfterAppend(core: RaftState, message: MsgAppResp | MsgVoteResp): void {
  core.messagesAfterAppend.push(message);
}
