/**
 * What a person has a node do with what a leader sends, also one whose term is over (paper §5.3, §7). Each says whether
 * it was carried out.
 */

import type { ManualAction } from '#base/manual-action.ts';
import { logIndex, term as termOf, type LogIndex } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import type { MsgApp, MsgHeartbeat, MsgSnap } from '#etcd/raft/message.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import { send, sendAfterAppend } from '#etcd/raft/send.ts';

type FromLeader = MsgApp | MsgHeartbeat | MsgSnap;

/**
 * Takes the sender for its leader. A term never goes down for that: a leader of an earlier one is followed in this one.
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

/** Says that everything up to `index` is here, in the term in which it was sent: its sender heeds no other. */
function acknowledgeAs(core: RaftState, { from, term }: FromLeader, index: LogIndex): void {
  const nothing = { reject: false, rejectHint: logIndex(0), logTerm: termOf(0) };
  sendAfterAppend(core, { type: 'MsgAppResp', from: core.id, to: from, term, index, ...nothing });
}

const lastOf = ({ index, entries }: MsgApp): LogIndex => logIndex(index + entries.length);

/** Takes entries over that do not fit, says that they are stored when they are not, or refuses good ones. */
export function decideAppend(core: RaftState, message: MsgApp, { does }: ManualAction): boolean {
  switch (does) {
    case 'append':
      return takeOver(core, message);
    case 'acknowledge':
      follow(core, message);
      acknowledgeAs(core, message, lastOf(message));
      return true;
    case 'refuse':
      return message.term >= core.term && message.index > 0 && refuse(core, message);
    default:
      return false;
  }
}

/**
 * Whatever stands before them. What is committed here is applied, and stays as it is; an entry without one before it
 * has no place.
 */
function takeOver(core: RaftState, message: MsgApp): boolean {
  const { log } = core;
  const news = message.entries.filter(({ index }) => index > log.committed);
  const before = logIndex((news[0]?.index ?? message.index + 1) - 1);
  if (before > log.lastIndex() || before < log.firstIndex() - 1) return false;
  follow(core, message);
  log.maybeAppend({ index: before, term: log.termOrZero(before) }, news, message.commit);
  acknowledgeAs(core, message, lastOf(message));
  return true;
}

function refuse(core: RaftState, message: MsgApp): boolean {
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

/** Obeys a leader whose term is over. */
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

/** Says that it has the snapshot, and keeps its log. */
export function decideSnapshot(core: RaftState, message: MsgSnap, { does }: ManualAction): boolean {
  if (does !== 'acknowledge') return false;
  follow(core, message);
  acknowledgeAs(core, message, message.snapshot.index);
  return true;
}
