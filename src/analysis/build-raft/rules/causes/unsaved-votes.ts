/** Finds a vote that counted in an election although it was only in memory. */

import {
  callsUpTo,
  missingWrite,
  nextCrashAfter,
  startsWrite,
} from '#analysis/build-raft/rules/causes/history.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { termAfter, type RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { PersistentState } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

const hasVote = ({ currentTerm, votedFor }: PersistentState, election: HandlerRan): boolean =>
  currentTerm === termAfter(election) && votedFor === election.member;

/** Whether a call sent the candidate something that it could take for a vote in this term. */
const answers = ({ effects }: HandlerRan, election: HandlerRan): boolean =>
  effects.some((effect) => {
    if (effect.type !== 'send' || effect.to !== election.member) return false;
    const { term = termAfter(election), voteGranted } = effect.message;
    return term === termAfter(election) && voteGranted !== false;
  });

/** Whether a vote still waits for the disk. Losing such a vote does no harm. */
export const isWithheld = (vote: HandlerRan, election: HandlerRan): boolean =>
  vote.disk !== undefined &&
  vote.member !== election.member &&
  !hasVote(vote.disk, election) &&
  !answers(vote, election);

/** Returns no facts unless the member's vote for the winner was used and then lost in a crash. */
export function lostVote(run: RunSoFar, election: HandlerRan, member: string): readonly Fact[] {
  const { member: candidate } = election;
  const term = termAfter(election);
  const calls = callsUpTo(run, election, member).filter(({ after }) =>
    hasVote(after.persistent, election),
  );
  const used = calls.findLast((call) => call === election || answers(call, election));
  const crash = used && nextCrashAfter(run, used);
  if (used === undefined || crash?.disk === undefined) return [];
  const { currentTerm: savedTerm, votedFor } = crash.disk;
  if (savedTerm > term || hasVote(crash.disk, election)) return [];
  const cast = calls.findLast(({ before }) => !hasVote(before.persistent, election)) ?? used;
  const isWriting = calls.slice(calls.indexOf(cast), calls.indexOf(used) + 1).some(startsWrite);
  const values = { member, candidate, term };
  return [
    fact(member === candidate ? 'won-unsaved' : 'voted-unsaved', used, values),
    ...(isWriting
      ? [fact('write-unfinished', used, values)]
      : missingWrite(run, cast, used, values)),
    fact('vote-lost', crash, { member, savedTerm, savedVote: votedFor ?? 'null' }),
  ];
}
