/** Works out who voted for a leader, and finds the mistake in its election. */

import {
  callsUpTo,
  callWithId,
  isBefore,
  isDeferred,
  lastCrashBefore,
  lastEntryOf,
  messageOf,
  senderOf,
} from '#analysis/build-raft/rules/causes/history.ts';
import {
  carriedTally,
  grantsOnOldWrite,
  oldWriteVote,
} from '#analysis/build-raft/rules/causes/leftover-votes.ts';
import { isLikeWinningVote, isVoteReply } from '#analysis/build-raft/rules/causes/messages.ts';
import { misreportedLog } from '#analysis/build-raft/rules/causes/misreports.ts';
import { shiftedLog } from '#analysis/build-raft/rules/causes/snapshots.ts';
import { isWithheld, lostVote } from '#analysis/build-raft/rules/causes/unsaved-votes.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { majorityOf, termAfter, type RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { RaftMessage } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

/** Returns the term of a vote. One that waited for the disk can be older than its sender's term. */
const termOfVote = (sent: HandlerRan, message: RaftMessage | undefined): number =>
  isDeferred(sent) && typeof message?.['term'] === 'number' ? message['term'] : termAfter(sent);

/** Whether a call shows a vote for the candidate, even one that `votedFor` does not record. */
export function supports(call: HandlerRan, candidate: string): boolean {
  if (call.after.persistent.votedFor === candidate) return true;
  if (call.member === candidate) return call.after.volatile.role !== 'follower';
  return call.effects.some(
    (effect) =>
      effect.type === 'send' &&
      effect.to === candidate &&
      isVoteReply(effect.message, true) &&
      termOfVote(call, effect.message) === termAfter(call),
  );
}

/** Returns the call in which each voter first voted for the winner, the winner included. */
function votesFor(run: RunSoFar, election: HandlerRan): readonly HandlerRan[] {
  const calls = callsUpTo(run, election).filter(
    (call) =>
      termAfter(call) === termAfter(election) &&
      supports(call, election.member) &&
      !grantsOnOldWrite(run, call, election),
  );
  return run.members.flatMap(({ id }) => {
    const own = calls.filter(({ member }) => member === id);
    return own.every((call) => isWithheld(call, election)) ? [] : own.slice(0, 1);
  });
}

const namesOf = (calls: readonly HandlerRan[]): string => calls.map(({ member }) => member).join();

/** Whether a message is of the nonstandard type that won the election, and came from a voter. */
function isOwnVoteType(run: RunSoFar, call: HandlerRan, election: HandlerRan): boolean {
  const message = messageOf(call);
  if (message === undefined || 'voteGranted' in message) return false;
  const sent = senderOf(run, call);
  const write = sent?.event.type === 'persisted' ? callWithId(run, sent.cause) : undefined;
  return (
    isLikeWinningVote(run, message, election) &&
    [sent, write].some((one) => one?.after.persistent.votedFor === election.member)
  );
}

/** Finds the reply that the winner may have counted although it was no new vote in this term. */
function miscountedVote(
  run: RunSoFar,
  election: HandlerRan,
  votes: readonly HandlerRan[],
): Fact | undefined {
  const { member: leader } = election;
  const term = termAfter(election);
  const lastSender = senderOf(run, election)?.member;
  if (lastSender !== undefined && isVoteReply(messageOf(election), false))
    return fact('won-on-refusal', election, { leader, voter: lastSender });
  const received = callsUpTo(run, election, leader)
    .filter((call) => isVoteReply(messageOf(call), true) || isOwnVoteType(run, call, election))
    .flatMap((call) => {
      const sent = senderOf(run, call);
      return sent === undefined
        ? []
        : [{ call, voter: sent.member, voteTerm: termOfVote(sent, messageOf(call)) }];
    });
  const current = received.filter(({ call }) => termAfter(call) === term);
  const isOld = ({ voter, voteTerm }: (typeof received)[number]): boolean =>
    voteTerm < term && !votes.some(({ member }) => member === voter);
  const late =
    current.findLast(isOld) ??
    current.find(({ voter, voteTerm }) =>
      current.some((other) => other.voter === voter && other.voteTerm > voteTerm),
    );
  if (late !== undefined)
    return fact('late-vote', late.call, {
      leader,
      term,
      voter: late.voter,
      voteTerm: late.voteTerm,
    });
  const repeated = current.find(
    ({ voter }, at) => current.findIndex((other) => other.voter === voter) < at,
  );
  if (repeated !== undefined)
    return fact('repeated-vote', repeated.call, { leader, voter: repeated.voter });
  const old = received.findLast(isOld);
  return (
    old && fact('earlier-vote', old.call, { leader, voter: old.voter, voteTerm: old.voteTerm })
  );
}

/** Describes the deciding message, of any type, if its sender has no vote for the winner. */
function unbackedMessage(
  run: RunSoFar,
  election: HandlerRan,
  votes: readonly HandlerRan[],
): Fact | undefined {
  const [message, sent] = [messageOf(election), senderOf(run, election)];
  if (message === undefined || sent === undefined) return undefined;
  if (votes.some(({ member }) => member === sent.member)) return undefined;
  return fact('won-on-unbacked-message', sent, {
    leader: election.member,
    type: message.type,
    voter: sent.member,
    voteTerm: termAfter(sent),
    votedFor: sent.after.persistent.votedFor ?? 'null',
  });
}

/** Whether a call began a new term itself, as opposed to learning of one. */
function beginsTerm(run: RunSoFar, call: HandlerRan): boolean {
  const sent = senderOf(run, call);
  const term = termAfter(call);
  return (
    term > call.before.persistent.currentTerm && (sent === undefined || termAfter(sent) < term)
  );
}

/** Returns no facts if a majority voted for the winner. */
export function missingVotes(run: RunSoFar, election: HandlerRan): readonly Fact[] {
  const { member: leader, before } = election;
  const term = termAfter(election);
  if (before.volatile.role === 'leader')
    return [fact('kept-leading', election, { leader, term, from: before.persistent.currentTerm })];
  // A member can campaign and win in one call, so it was a candidate without ever showing it.
  const hasCampaigned = beginsTerm(run, election);
  if (election.event.type === 'start' && !hasCampaigned)
    return [fact('started-as-leader', election, { leader, term })];
  const votes = votesFor(run, election);
  if (votes.length >= majorityOf(run)) return [];
  const tally = { leader, term, count: votes.length, size: run.members.length };
  const minority =
    votes.length === 1
      ? fact('elected-alone', election, tally)
      : fact('elected-by-minority', election, { ...tally, voters: namesOf(votes) });
  const miscounted =
    before.volatile.role === 'follower' && !hasCampaigned
      ? fact('won-as-follower', election, { leader })
      : (oldWriteVote(run, election, votes) ??
        miscountedVote(run, election, votes) ??
        unbackedMessage(run, election, votes) ??
        carriedTally(run, election, votes));
  return miscounted === undefined ? [minority] : [minority, miscounted];
}

/** Finds a member that voted for the winners of both elections. */
export function doubleVote(run: RunSoFar, a: HandlerRan, b: HandlerRan): readonly Fact[] {
  const others = votesFor(run, b);
  for (const vote of votesFor(run, a)) {
    const { member } = vote;
    const other = others.find((one) => one.member === member);
    if (other === undefined) continue;
    const [earlier, later] = isBefore(run, vote, other) ? [vote, other] : [other, vote];
    const [first, second] = earlier === vote ? [a.member, b.member] : [b.member, a.member];
    const crash = lastCrashBefore(run, later);
    const hasRestarted = crash !== undefined && isBefore(run, earlier, crash);
    const kind = hasRestarted ? 'voted-across-restart' : 'voted-twice';
    const twice = fact(kind, later, { member, first, second });
    if (earlier.after.persistent.votedFor === first)
      return [twice, ...lostVote(run, earlier === vote ? a : b, member)];
    const unrecorded = member === first ? 'own-vote-unrecorded' : 'vote-unrecorded';
    return [twice, fact(unrecorded, earlier, { member, candidate: first })];
  }
  return [];
}

/** Returns the call in which a member cast the vote that it held before this call. */
export function earlierVote(run: RunSoFar, call: HandlerRan, candidate: string): readonly Fact[] {
  const { member } = call;
  const term = termAfter(call);
  const vote = callsUpTo(run, call, member).find(
    (one) => termAfter(one) === term && one.after.persistent.votedFor === candidate,
  );
  return vote === undefined ? [] : [fact('vote-cast', vote, { member, candidate, term })];
}

/** Compares each voter's log with the candidate's (§5.4.1). */
export function compareVoters(
  run: RunSoFar,
  election: HandlerRan,
): { readonly isFair: boolean; readonly facts: readonly Fact[] } {
  const { member: leader } = election;
  const votes = votesFor(run, election);
  // The winner may have added a no-op since it asked for votes.
  const candidacy = votes.find(({ member }) => member === leader) ?? election;
  const { index: lastIndex, term: lastTerm } = lastEntryOf(candidacy);
  const values = { leader, lastIndex, lastTerm };
  const others = votes.filter(({ member }) => member !== leader);
  for (const vote of others) {
    const { index: voterIndex, term: voterTerm } = lastEntryOf(vote);
    if (voterTerm < lastTerm || (voterTerm === lastTerm && voterIndex <= lastIndex)) continue;
    const kind = voterTerm > lastTerm ? 'voted-for-older-log' : 'voted-for-shorter-log';
    const unfair = fact(kind, vote, { ...values, voter: vote.member, voterIndex, voterTerm });
    const misreported = misreportedLog(vote, senderOf(run, vote));
    return {
      isFair: false,
      facts: [unfair, ...(misreported.length > 0 ? misreported : shiftedLog(vote))],
    };
  }
  const fair = fact('votes-were-fair', election, { ...values, voters: namesOf(others) });
  return { isFair: true, facts: others.length === 0 ? [] : [fair] };
}
