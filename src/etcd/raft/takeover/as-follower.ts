/**
 * Applies the user's manual decisions on messages from a leader, including a stale one (paper §5.3,
 * §7). Each handler returns whether it applied the decision.
 */

import type { ManualAction } from '#base/manual-action.ts';
import { logIndex, term as termOf, type LogIndex } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import type { MsgApp, MsgHeartbeat, MsgSnap } from '#etcd/raft/message.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import { send, sendAfterAppend } from '#etcd/raft/send.ts';

type FromLeader = MsgApp | MsgHeartbeat | MsgSnap;

/**
 * Accepts the sender as leader. The term never decreases, so a stale leader is followed in the
 * current term.
 */
function follow(core: RaftState, { from, term }: FromLeader): void {
  if (term > core.term) becomeFollower(core, term, from, 'higher-term');
  else if (core.role.type !== 'follower')
    becomeFollower(core, core.term, from, 'leader-of-this-term');
  core.electionElapsed = 0;
  if (core.lead === from) return;
  core.lead = from;
  core.emit({ type: 'leader-found', leader: from, term: core.term });
}

/** Acknowledges up to `index` in the message's term, because the sender accepts no other. */
function acknowledgeAs(core: RaftState, { from, term }: FromLeader, index: LogIndex): void {
  const nothing = { reject: false, rejectHint: logIndex(0), logTerm: termOf(0) };
  sendAfterAppend(core, { type: 'MsgAppResp', from: core.id, to: from, term, index, ...nothing });
}

const lastOf = ({ index, entries }: MsgApp): LogIndex => logIndex(index + entries.length);

/** Appends mismatched entries, acknowledges without storing, or rejects valid entries. */
export function decideAppend(core: RaftState, message: MsgApp, { does }: ManualAction): boolean {
  switch (does) {
    case 'append':
      return forceAppend(core, message);
    case 'acknowledge':
      follow(core, message);
      acknowledgeAs(core, message, lastOf(message));
      return true;
    case 'refuse':
      return message.term >= core.term && message.index > 0 && forceReject(core, message);
    default:
      return false;
  }
}

/**
 * Appends entries without checking the previous entry's term. Committed entries are kept because
 * they are already applied, and gaps are not allowed.
 */
function forceAppend(core: RaftState, message: MsgApp): boolean {
  const { log } = core;
  const news = message.entries.filter(({ index }) => index > log.committed);
  const before = logIndex((news[0]?.index ?? message.index + 1) - 1);
  if (before > log.lastIndex() || before < log.firstIndex() - 1) return false;
  follow(core, message);
  log.maybeAppend({ index: before, term: log.termOrZero(before) }, news, message.commit);
  acknowledgeAs(core, message, lastOf(message));
  return true;
}

function forceReject(core: RaftState, message: MsgApp): boolean {
  follow(core, message);
  const { index, logTerm, from } = message;
  const hint = core.log.findConflictByTerm(
    logIndex(Math.min(index - 1, core.log.lastIndex())),
    logTerm,
  );
  const ownTerm = core.log.termOrZero(index);
  core.emit({
    type: 'append-rejected',
    ownTerm,
    index,
    logTerm,
    peer: from,
    hint: hint.index,
    hintTerm: hint.term,
  });
  const answer = {
    term: core.term,
    index,
    reject: true,
    rejectHint: hint.index,
    logTerm: hint.term,
  };
  sendAfterAppend(core, { type: 'MsgAppResp', from: core.id, to: from, ...answer });
  return true;
}

/** Accepts a heartbeat from a stale leader. */
export function decideHeartbeat(
  core: RaftState,
  message: MsgHeartbeat,
  { does }: ManualAction,
): boolean {
  if (does !== 'append' || message.term >= core.term) return false;
  follow(core, message);
  core.log.commitTo(logIndex(Math.min(message.commit, core.log.lastIndex())), 'told-by-leader');
  send(core, {
    type: 'MsgHeartbeatResp',
    from: core.id,
    to: message.from,
    term: message.term,
    context: message.context,
  });
  return true;
}

/** Acknowledges a snapshot without installing it. */
export function decideSnapshot(core: RaftState, message: MsgSnap, { does }: ManualAction): boolean {
  if (does !== 'acknowledge') return false;
  follow(core, message);
  acknowledgeAs(core, message, message.snapshot.index);
  return true;
}
