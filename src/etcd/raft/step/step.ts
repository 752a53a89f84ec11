/**
 * Entry point for all messages. Checks the term (paper §5.1), then applies the rules common to all
 * roles, then the role-specific ones.
 */

import { logIndex, NO_NODE, term as termOf } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/core.ts';
import { startElection } from '#etcd/raft/elections/election.ts';
import { entriesSize, payloadsSize } from '#etcd/raft/log/entry.ts';
import type { StepResult } from '#etcd/raft/error.ts';
import type { Message, MsgStorageApplyResp } from '#etcd/raft/message.ts';
import { becomeFollower } from '#etcd/raft/roles.ts';
import { sendAfterAppend } from '#etcd/raft/send.ts';
import { appliedSnapshot, appliedTo } from '#etcd/raft/step/snapshot.ts';
import { stepCandidate } from '#etcd/raft/step/step-candidate.ts';
import { stepFollower } from '#etcd/raft/step/step-follower.ts';
import { stepLeader } from '#etcd/raft/step/step-leader.ts';
import { handleVote, ignoresInLease, rejectOldPreVote } from '#etcd/raft/elections/vote.ts';

export function step(core: RaftState, message: Message): StepResult {
  // Local and term-independent messages have term 0.
  if (message.term > core.term) {
    if (!enterHigherTerm(core, message)) return undefined;
  } else if (message.term < core.term && message.term !== 0) {
    handleLowerTerm(core, message);
    return undefined;
  }
  switch (message.type) {
    case 'MsgHup':
      startElection(core, 'asked', core.electionElapsed);
      return undefined;
    case 'MsgStorageAppendResp':
      if (message.index !== 0)
        core.log.unstable.stableTo({ term: message.logTerm, index: message.index });
      if (message.snapshot !== undefined) appliedSnapshot(core, message.snapshot);
      return undefined;
    case 'MsgStorageApplyResp':
      handleApplied(core, message);
      return undefined;
    case 'MsgVote':
    case 'MsgPreVote':
      handleVote(core, message);
      return undefined;
    default:
      return stepRole(core, message);
  }
}

function stepRole(core: RaftState, message: Message): StepResult {
  const { role } = core;
  if (role.type === 'leader') return stepLeader(core, role, message);
  return role.type === 'follower'
    ? stepFollower(core, message)
    : stepCandidate(core, role, message);
}

/** Moves to a message's higher term if required. Returns false if the message should be ignored. */
function enterHigherTerm(core: RaftState, message: Message): boolean {
  const { type, from, term } = message;
  if (type === 'MsgVote' || type === 'MsgPreVote') {
    if (ignoresInLease(core, message)) return false;
    if (type === 'MsgPreVote') return true; // a pre-vote never changes the term
  }
  // A granted pre-vote carries the prospective term, which no node has entered yet.
  if (type === 'MsgPreVoteResp' && !message.reject) return true;
  core.emit({
    type: 'higher-term-received',
    term: core.term,
    message: type,
    peer: from,
    messageTerm: term,
  });
  if (core.settings.broken.leadIntoHigherTerm === true && core.role.type === 'leader') {
    core.term = term;
    return false;
  }
  const isFromLeader = type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap';
  becomeFollower(core, term, isFromLeader ? from : NO_NODE, 'higher-term');
  return true;
}

/**
 * Handles a message from an earlier term. Most are ignored, but some senders must learn that their
 * term is stale.
 */
function handleLowerTerm(core: RaftState, message: Message): void {
  const { type, from, term } = message;
  const { checkQuorum, preVote } = core.settings;
  if ((checkQuorum || preVote) && (type === 'MsgHeartbeat' || type === 'MsgApp')) {
    // Otherwise, a node that rejoins with a higher term would be stuck: its vote requests cannot
    // disrupt the leader, so the leader would never learn the term. This response makes the leader
    // step down, and a new election establishes a common term.
    sendAfterAppend(core, {
      type: 'MsgAppResp',
      from: core.id,
      to: from,
      term: core.term,
      index: logIndex(0),
      reject: false,
      rejectHint: logIndex(0),
      logTerm: termOf(0),
    });
  } else if (type === 'MsgPreVote') {
    rejectOldPreVote(core, message);
  } else if (type === 'MsgStorageAppendResp') {
    // A write in progress may replace entries from an older term, but not a snapshot.
    if (message.index !== 0)
      core.emit({ type: 'lower-term-append-ignored', term: core.term, messageTerm: term });
    if (message.snapshot !== undefined) appliedSnapshot(core, message.snapshot);
  } else {
    core.emit({
      type: 'lower-term-ignored',
      term: core.term,
      message: type,
      peer: from,
      messageTerm: term,
    });
  }
}

/** Releases applied entries from the pagination and uncommitted size limits. */
function handleApplied(core: RaftState, message: MsgStorageApplyResp): void {
  const last = message.entries.at(-1);
  if (last === undefined) return;
  const before = core.role;
  appliedTo(core, last.index, entriesSize(message.entries));
  if (before.type === 'leader')
    before.uncommittedSize = Math.max(0, before.uncommittedSize - payloadsSize(message.entries));
}
