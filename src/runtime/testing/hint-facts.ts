/** Reads the facts that takeover hints refer to from a node, before it handles the message. */

import { NO_NODE, type NodeId } from '#base/brand.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import type { TestNode } from '#etcd/raft/testing/build.ts';

const isQuorum = ({ config }: RaftState, count: number): boolean =>
  2 * count > config.voters.length;

function termFacts({ term, vote, lead, electionElapsed, settings }: RaftState, message: Message) {
  const isSame = message.term === term;
  return {
    isStale: message.term < term,
    isHigher: message.term > term,
    isFromLeaderOfTerm: isSame && ['MsgApp', 'MsgHeartbeat', 'MsgSnap'].includes(message.type),
    hasVoted: isSame && vote !== NO_NODE,
    votedForSender: isSame && vote === message.from,
    votedForOther: isSame && vote !== NO_NODE && vote !== message.from,
    termHasLeader: isSame && lead !== NO_NODE,
    hasActiveLeader: lead !== NO_NODE && electionElapsed < settings.electionTicks,
    answersStaleLeaders: settings.rejectStaleTerms || settings.preVote || settings.checkQuorum,
  };
}

function logFacts(log: readonly number[], message: Message) {
  const { index, term } =
    'logTerm' in message
      ? { index: message.index, term: message.logTerm }
      : message.type === 'MsgSnap'
        ? message.snapshot
        : { index: 0, term: 0 };
  const lastTerm = log.at(-1) ?? 0;
  return {
    hasEntry: log[index - 1] === term,
    isLogAhead: lastTerm > term || (lastTerm === term && log.length > index),
  };
}

function voteFacts(raft: RaftState, message: Message) {
  const votes = new Map('votes' in raft.role ? raft.role.votes : []);
  if ('reject' in message) votes.set(message.from, !message.reject);
  const ballots = raft.config.voters.map((voter) => votes.get(voter));
  return {
    hasWon: isQuorum(raft, ballots.filter((ballot) => ballot === true).length),
    hasLost: !isQuorum(raft, ballots.filter((ballot) => ballot !== false).length),
  };
}

function leaderFacts(raft: RaftState, log: readonly number[], message: Message) {
  const { role } = raft;
  const endOf = (voter: NodeId): number => {
    if (message.type === 'MsgAppResp' && voter === message.from) return message.index;
    return role.type === 'leader' ? (role.progress.get(voter)?.match ?? 0) : 0;
  };
  const ends = raft.config.voters.map(endOf);
  const holders = (index: number): number => ends.filter((end) => end >= index).length;
  return {
    holders,
    lastOnQuorum:
      1 + log.findLastIndex((term, at) => term === raft.term && isQuorum(raft, holders(at + 1))),
    isTransferring: role.type === 'leader' && role.transferee !== NO_NODE,
  };
}

export function hintFactsOf({ node, logTerms }: TestNode, message: Message) {
  const raft = node.state().core;
  return {
    ...termFacts(raft, message),
    ...logFacts(logTerms, message),
    ...voteFacts(raft, message),
    ...leaderFacts(raft, logTerms, message),
    rules: raft.settings,
    voters: raft.config.voters.length,
    isRejection: 'reject' in message && message.reject,
    mustApplyFirst: !raft.config.voters.includes(raft.id) || raft.log.hasPendingSnapshot(),
  };
}

export type HintFacts = ReturnType<typeof hintFactsOf>;
