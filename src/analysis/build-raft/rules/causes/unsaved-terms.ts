/** Finds an acknowledgment that a member sent in a term which it then forgot. */

import {
  callsUpTo,
  logAfter,
  matchIndexOf,
  nextCrashAfter,
  senderOf,
  startsWrite,
} from '#analysis/build-raft/rules/causes/history.ts';
import { isSameEntry } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { termAfter, type RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

/**
 * Returns no facts unless the member had the entry when it acknowledged it, and then lost the term.
 * @param last a call of the leader
 */
export function lostTerm(
  run: RunSoFar,
  last: HandlerRan,
  member: string,
  index: number,
): readonly Fact[] {
  const term = termAfter(last);
  const raised = callsUpTo(run, last, last.member).findLast(
    ({ before }) => matchIndexOf(before, member) < index,
  );
  const sent = raised && senderOf(run, raised);
  if (sent?.member !== member || termAfter(sent) !== term) return [];
  if (!isSameEntry(logAfter(sent)[index], logAfter(last)[index])) return [];
  const crash = nextCrashAfter(run, sent);
  if (crash?.disk === undefined || crash.disk.currentTerm >= term) return [];
  const calls = callsUpTo(run, sent, member);
  const learned = calls.findLast(({ before }) => before.persistent.currentTerm < term) ?? sent;
  const { currentTerm: savedTerm, votedFor } = crash.disk;
  return [
    fact('answered-in-unsaved-term', sent, { member, term, index }),
    calls.slice(calls.indexOf(learned)).some(startsWrite)
      ? fact('write-unfinished', sent, { member })
      : fact('write-not-started', learned, { member }),
    fact('vote-lost', crash, { member, savedTerm, savedVote: votedFor ?? 'null' }),
  ];
}
