/**
 * Entry point for all messages. Checks the term (paper §5.1), then applies the rules common to all
 * roles, then the role-specific ones. A role's handler can therefore assume that a message belongs
 * to the current term, and a response from an earlier term can never count as a vote or an
 * acknowledgment.
 */

import { logIndex, NO_NODE, term as termOf, type NodeId } from '#base/brand.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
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
import {
  handleVote,
  ignoresDuringLeaderLease,
  rejectStaleVote,
} from '#etcd/raft/elections/vote.ts';

export function step(raft: RaftState, message: Message): StepResult {
  // Local and term-independent messages have term 0.
  if (message.term > raft.term) {
    if (!enterHigherTerm(raft, message)) return undefined;
  } else if (message.term < raft.term && message.term !== 0) {
    handleLowerTerm(raft, message);
    return undefined;
  }
  switch (message.type) {
    case 'MsgHup':
      startElection(raft, 'asked', raft.electionElapsed);
      return undefined;
    case 'MsgStorageAppendResp':
      if (message.index !== 0)
        raft.log.unstable.stableTo({ term: message.logTerm, index: message.index });
      if (message.snapshot !== undefined) appliedSnapshot(raft, message.snapshot);
      return undefined;
    case 'MsgStorageApplyResp':
      handleApplied(raft, message);
      return undefined;
    case 'MsgVote':
    case 'MsgPreVote':
      handleVote(raft, message);
      return undefined;
    default:
      return stepRole(raft, message);
  }
}

function stepRole(raft: RaftState, message: Message): StepResult {
  const { role } = raft;
  if (role.type === 'leader') return stepLeader(raft, role, message);
  return role.type === 'follower'
    ? stepFollower(raft, message)
    : stepCandidate(raft, role, message);
}

/** Moves to a message's higher term if required. Returns false if the message should be ignored. */
function enterHigherTerm(raft: RaftState, message: Message): boolean {
  const { type, from, term } = message;
  if (type === 'MsgVote' || type === 'MsgPreVote') {
    if (ignoresDuringLeaderLease(raft, message)) return false;
    if (type === 'MsgPreVote') return true; // a pre-vote never changes the term
  }
  // A granted pre-vote carries the prospective term, which no node has entered yet.
  if (type === 'MsgPreVoteResp' && !message.reject) return true;
  raft.emit({
    type: 'higher-term-received',
    term: raft.term,
    message: type,
    peer: from,
    messageTerm: term,
  });
  if (raft.settings.broken.leadIntoHigherTerm === true && raft.role.type === 'leader') {
    raft.term = term;
    return false;
  }
  if (raft.settings.rejectStaleTerms && 'reject' in message && message.reject)
    raft.emit({ type: 'term-rejection-received', peer: from });
  becomeFollower(raft, term, isFromLeader(message) ? from : NO_NODE, 'higher-term');
  return true;
}

const isFromLeader = ({ type }: Message): boolean =>
  type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap';

/** Sends the current term to a stale leader, in a response that says nothing about the log. */
function answerStaleLeader(raft: RaftState, to: NodeId, reject: boolean): void {
  sendAfterAppend(raft, {
    type: 'MsgAppResp',
    from: raft.id,
    to,
    term: raft.term,
    index: logIndex(0),
    reject,
    rejectHint: logIndex(0),
    logTerm: termOf(0),
  });
}

/**
 * Handles a message from an earlier term. Most are ignored, but some senders must learn that their
 * term is stale. A response is never answered, so two nodes cannot keep rejecting each other.
 */
function handleLowerTerm(raft: RaftState, message: Message): void {
  const { type, from, term } = message;
  const { checkQuorum, preVote, rejectStaleTerms } = raft.settings;
  if (rejectStaleTerms && isFromLeader(message)) {
    raft.emit({
      type: 'lower-term-rejected',
      term: raft.term,
      message: type,
      peer: from,
      messageTerm: term,
    });
    answerStaleLeader(raft, from, true);
  } else if ((checkQuorum || preVote) && (type === 'MsgHeartbeat' || type === 'MsgApp')) {
    // Otherwise, a node that rejoins with a higher term would be stuck: its vote requests cannot
    // disrupt the leader, so the leader would never learn the term. This response makes the leader
    // step down, and a new election establishes a common term.
    answerStaleLeader(raft, from, false);
  } else if (type === 'MsgPreVote' || (rejectStaleTerms && type === 'MsgVote')) {
    rejectStaleVote(raft, message);
  } else if (type === 'MsgStorageAppendResp') {
    // A write in progress may replace entries from an older term, but not a snapshot.
    if (message.index !== 0)
      raft.emit({ type: 'lower-term-append-ignored', term: raft.term, messageTerm: term });
    if (message.snapshot !== undefined) appliedSnapshot(raft, message.snapshot);
  } else {
    raft.emit({
      type: 'lower-term-ignored',
      term: raft.term,
      message: type,
      peer: from,
      messageTerm: term,
    });
  }
}

/** Releases applied entries from the pagination and uncommitted size limits. */
function handleApplied(raft: RaftState, message: MsgStorageApplyResp): void {
  const last = message.entries.at(-1);
  if (last === undefined) return;
  const before = raft.role;
  appliedTo(raft, last.index, entriesSize(message.entries));
  if (before.type === 'leader')
    before.uncommittedSize = Math.max(0, before.uncommittedSize - payloadsSize(message.entries));
}
