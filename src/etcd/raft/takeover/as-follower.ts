/**
 * Applies the user's manual decisions on messages from a leader, including a stale one (paper §5.3,
 * §7). Each handler returns whether it applied the decision.
 */

import type { ManualAction } from '#base/manual-action.ts';
import { logIndex, term as termOf, type LogIndex } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import type { MsgApp, MsgHeartbeat, MsgSnap } from '#etcd/raft/message.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import { send, sendAfterAppend } from '#etcd/raft/send.ts';

type FromLeader = MsgApp | MsgHeartbeat | MsgSnap;

/**
 * Accepts the sender as leader. The term never decreases, so a stale leader is followed in the
 * current term.
 */
function follow(raft: RaftState, { from, term }: FromLeader): void {
  if (term > raft.term) becomeFollower(raft, term, from, 'higher-term');
  else if (raft.role.type !== 'follower')
    becomeFollower(raft, raft.term, from, 'leader-of-this-term');
  raft.electionElapsed = 0;
  if (raft.lead === from) return;
  raft.lead = from;
  raft.emit({ type: 'leader-found', leader: from, term: raft.term });
}

/** Acknowledges up to `index` in the message's term, because the sender accepts no other. */
function acknowledgeAs(raft: RaftState, { from, term }: FromLeader, index: LogIndex): void {
  const nothing = { reject: false, rejectHint: logIndex(0), logTerm: termOf(0) };
  sendAfterAppend(raft, { type: 'MsgAppResp', from: raft.id, to: from, term, index, ...nothing });
}

const lastOf = ({ index, entries }: MsgApp): LogIndex => logIndex(index + entries.length);

/** Appends mismatched entries, acknowledges without storing, or rejects valid entries. */
export function decideAppend(raft: RaftState, message: MsgApp, { does }: ManualAction): boolean {
  switch (does) {
    case 'append':
      return forceAppend(raft, message);
    case 'acknowledge':
      follow(raft, message);
      acknowledgeAs(raft, message, lastOf(message));
      return true;
    case 'refuse':
      return message.term >= raft.term && message.index > 0 && forceReject(raft, message);
    default:
      return false;
  }
}

/**
 * Appends entries without checking the previous entry's term. Committed entries are kept because
 * they are already applied, and gaps are not allowed.
 */
function forceAppend(raft: RaftState, message: MsgApp): boolean {
  const { log } = raft;
  const news = message.entries.filter(({ index }) => index > log.committed);
  const before = logIndex((news[0]?.index ?? message.index + 1) - 1);
  if (before > log.lastIndex() || before < log.firstIndex() - 1) return false;
  follow(raft, message);
  log.maybeAppend({ index: before, term: log.termOrZero(before) }, news, message.commit);
  acknowledgeAs(raft, message, lastOf(message));
  return true;
}

function forceReject(raft: RaftState, message: MsgApp): boolean {
  follow(raft, message);
  const { index, logTerm, from } = message;
  const hint = raft.log.findConflictByTerm(
    logIndex(Math.min(index - 1, raft.log.lastIndex())),
    logTerm,
  );
  const ownTerm = raft.log.termOrZero(index);
  raft.emit({
    type: 'append-rejected',
    ownTerm,
    index,
    logTerm,
    peer: from,
    hint: hint.index,
    hintTerm: hint.term,
  });
  const answer = {
    term: raft.term,
    index,
    reject: true,
    rejectHint: hint.index,
    logTerm: hint.term,
  };
  sendAfterAppend(raft, { type: 'MsgAppResp', from: raft.id, to: from, ...answer });
  return true;
}

/** Accepts a heartbeat from a stale leader. */
export function decideHeartbeat(
  raft: RaftState,
  message: MsgHeartbeat,
  { does }: ManualAction,
): boolean {
  if (does !== 'append' || message.term >= raft.term) return false;
  follow(raft, message);
  raft.log.commitTo(logIndex(Math.min(message.commit, raft.log.lastIndex())), 'told-by-leader');
  send(raft, {
    type: 'MsgHeartbeatResp',
    from: raft.id,
    to: message.from,
    term: message.term,
    context: message.context,
  });
  return true;
}

/** Acknowledges a snapshot without installing it. */
export function decideSnapshot(raft: RaftState, message: MsgSnap, { does }: ManualAction): boolean {
  if (does !== 'acknowledge') return false;
  follow(raft, message);
  acknowledgeAs(raft, message, message.snapshot.index);
  return true;
}
