/** A follower's handling of messages from its leader (paper §5.3, §7). */

import { logIndex, term as termOf, type LogIndex, type NodeId } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import { NO_LIMIT, type Entry } from '#etcd/raft/log/entry.ts';
import type { MsgApp, MsgHeartbeat } from '#etcd/raft/message.ts';
import { send, sendAfterAppend } from '#etcd/raft/send.ts';

/** Acknowledges the log up to `index`. The response is sent once the entries are durable. */
export function acknowledge(core: RaftState, to: NodeId, index: LogIndex): void {
  sendAfterAppend(core, {
    type: 'MsgAppResp',
    from: core.id,
    to,
    term: core.term,
    index,
    reject: false,
    rejectHint: logIndex(0),
    logTerm: termOf(0),
  });
}

/** Appends the leader's entries, or rejects them with a hint about where the logs may match. */
export function handleAppend(core: RaftState, message: MsgApp): void {
  const { log } = core;
  const previous = { term: message.logTerm, index: message.index };
  if (previous.index < log.committed) {
    // The message is stale. Committed entries match every leader's log.
    core.emit({
      type: 'stale-append-answered',
      peer: message.from,
      index: message.index,
      commit: log.committed,
    });
    acknowledge(core, message.from, log.committed);
    return;
  }
  const entries =
    core.settings.broken.keepConflicting === true
      ? keepLocalEntries(core, message)
      : message.entries;
  const last = log.maybeAppend(previousEntryId(core, message), entries, message.commit);
  if (last !== undefined) {
    acknowledge(core, message.from, last);
    return;
  }
  const ownTerm = log.termOrZero(message.index);
  // Skip local entries whose term exceeds the message's `logTerm`, because the logs can only match
  // before them.
  const end = log.lastIndex();
  const hint = log.findConflictByTerm(message.index < end ? message.index : end, message.logTerm);
  core.emit({
    type: 'append-rejected',
    ownTerm,
    index: message.index,
    logTerm: message.logTerm,
    peer: message.from,
    hint: hint.index,
    hintTerm: hint.term,
  });
  sendAfterAppend(core, {
    type: 'MsgAppResp',
    from: core.id,
    to: message.from,
    term: core.term,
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
  core: RaftState,
  message: MsgApp,
): { readonly term: MsgApp['logTerm']; readonly index: LogIndex } {
  const isBroken =
    core.settings.broken.skipLogMatching === true && message.index <= core.log.lastIndex();
  return {
    term: isBroken ? core.log.termOrZero(message.index) : message.logTerm,
    index: message.index,
  };
}

/** Implements `keepConflicting` by substituting existing local entries for the leader's. */
function keepLocalEntries(core: RaftState, { entries }: MsgApp): readonly Entry[] {
  const { log } = core;
  return entries.map((entry) => {
    const own =
      entry.index > log.lastIndex()
        ? undefined
        : log.slice(entry.index, logIndex(entry.index + 1), NO_LIMIT);
    return (own?.ok === true ? own.value[0] : undefined) ?? entry;
  });
}

/** Responds to a heartbeat, which may also advance the commit index. */
export function handleHeartbeat(core: RaftState, message: MsgHeartbeat): void {
  core.log.commitTo(message.commit, 'told-by-leader');
  send(core, {
    type: 'MsgHeartbeatResp',
    from: core.id,
    to: message.from,
    term: core.term,
    context: message.context,
  });
}
