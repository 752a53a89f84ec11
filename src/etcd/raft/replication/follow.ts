/** A follower's handling of messages from its leader (paper §5.3, §7). */

import { logIndex, term as termOf, type LogIndex, type NodeId } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import { NO_LIMIT, type Entry } from '#etcd/raft/log/entry.ts';
import type { MsgApp, MsgHeartbeat } from '#etcd/raft/message.ts';
import { send, sendAfterAppend } from '#etcd/raft/send.ts';

/**
 * Acknowledges the log up to `index`. The response is sent once the entries are durable, because
 * the leader may commit them on the strength of it. It names an index instead of saying "success",
 * so it stays true however late or often it arrives.
 */
export function acknowledge(raft: RaftState, to: NodeId, index: LogIndex): void {
  sendAfterAppend(raft, {
    type: 'MsgAppResp',
    from: raft.id,
    to,
    term: raft.term,
    index,
    reject: false,
    rejectHint: logIndex(0),
    logTerm: termOf(0),
  });
}

/** Appends the leader's entries, or rejects them with a hint about where the logs may match. */
export function handleAppend(raft: RaftState, message: MsgApp): void {
  const { log } = raft;
  const previous = { term: message.logTerm, index: message.index };
  if (previous.index < log.committed) {
    // The message is stale. Committed entries match every leader's log.
    raft.emit({
      type: 'stale-append-answered',
      peer: message.from,
      index: message.index,
      commit: log.committed,
    });
    acknowledge(raft, message.from, log.committed);
    return;
  }
  const entries =
    raft.settings.broken.keepConflicting === true
      ? keepLocalEntries(raft, message)
      : message.entries;
  const last = log.maybeAppend(previousEntryId(raft, message), entries, message.commit);
  if (last !== undefined) {
    acknowledge(raft, message.from, last);
    return;
  }
  const ownTerm = log.termOrZero(message.index);
  // Skip local entries whose term exceeds the message's `logTerm`, because the logs can only match
  // before them.
  const end = log.lastIndex();
  const hint = log.findConflictByTerm(message.index < end ? message.index : end, message.logTerm);
  raft.emit({
    type: 'append-rejected',
    ownTerm,
    index: message.index,
    logTerm: message.logTerm,
    peer: message.from,
    hint: hint.index,
    hintTerm: hint.term,
  });
  sendAfterAppend(raft, {
    type: 'MsgAppResp',
    from: raft.id,
    to: message.from,
    term: raft.term,
    index: message.index,
    reject: true,
    rejectHint: hint.index,
    logTerm: hint.term,
  });
}

/**
 * Returns the ID of the entry preceding the message's entries. With `skipLogMatching`, uses the
 * local term at that index.
 */
function previousEntryId(
  raft: RaftState,
  message: MsgApp,
): { readonly term: MsgApp['logTerm']; readonly index: LogIndex } {
  const isBroken =
    raft.settings.broken.skipLogMatching === true && message.index <= raft.log.lastIndex();
  return {
    term: isBroken ? raft.log.termOrZero(message.index) : message.logTerm,
    index: message.index,
  };
}

/** Implements `keepConflicting` by substituting existing local entries for the leader's. */
function keepLocalEntries(raft: RaftState, { entries }: MsgApp): readonly Entry[] {
  const { log } = raft;
  return entries.map((entry) => {
    const own =
      entry.index > log.lastIndex()
        ? undefined
        : log.slice(entry.index, logIndex(entry.index + 1), NO_LIMIT);
    return (own?.ok === true ? own.value[0] : undefined) ?? entry;
  });
}

/**
 * Responds to a heartbeat, which may also advance the commit index. Unlike the paper's heartbeat,
 * it has no consistency check. That is safe because the leader caps the commit index at this node's
 * match index.
 */
export function handleHeartbeat(raft: RaftState, message: MsgHeartbeat): void {
  raft.log.commitTo(message.commit, 'told-by-leader');
  send(raft, {
    type: 'MsgHeartbeatResp',
    from: raft.id,
    to: message.from,
    term: raft.term,
    context: message.context,
  });
}
