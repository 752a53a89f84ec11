/** The rule that leaders have the entries that were committed in earlier terms (§5.4). */

import { committedBy, faultyCommit } from '#analysis/build-raft/rules/causes/commits.ts';
import { firstOf } from '#analysis/build-raft/rules/causes/history.ts';
import { lostVote } from '#analysis/build-raft/rules/causes/unsaved-votes.ts';
import { compareVoters, missingVotes } from '#analysis/build-raft/rules/causes/votes.ts';
import { entryText, isSameEntry } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import {
  becomesLeader,
  termAfter,
  type Commit,
  type Observation,
  type RunSoFar,
} from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import { RULE_STEPS, type Fact, type Violation } from '#protocol/build-raft/verdict.ts';

const lacks = (election: HandlerRan, { index, entry, term }: Commit): boolean =>
  termAfter(election) > term && !isSameEntry(election.after.persistent.log[index], entry);

/** Either the election or the commit was wrong. The facts about the culprit come first. */
function causes(run: RunSoFar, election: HandlerRan, commit: Commit): readonly Fact[] {
  const missing = missingVotes(run, election);
  const { isFair, facts: votes } = compareVoters(run, election);
  const committed = committedBy(run, commit);
  if (missing.length > 0 || !isFair) return [...firstOf(missing, votes), committed];
  // A voter that forgets the new term can still help the old leader to commit.
  const lost = firstOf(...run.members.map(({ id }) => lostVote(run, election, id)));
  if (lost.length > 0) return [committed, ...lost];
  return [...firstOf(faultyCommit(run, commit), [committed]), ...votes];
}

function violation({ run, call }: Observation, election: HandlerRan, commit: Commit): Violation {
  const { index } = commit;
  const values = {
    leader: election.member,
    term: termAfter(election),
    member: commit.call.member,
    index,
    entry: entryText(commit.entry),
    commitTerm: commit.term,
  };
  return {
    rule: 'leader-completeness',
    facts: [
      fact(call === election ? 'elected-without-entry' : 'committed-too-late', call, values),
      ...causes(run, election, commit),
    ],
    members: [election.member],
    indexes: [index],
  };
}

/**
 * Compares a new leader with all commits, and a commit with all leaders, including former ones.
 *
 * In step 2 this rule only ends the run, before a missing election restriction can break another
 * rule. There, an entry counts as committed in the lowest term in which any member covers it.
 * Otherwise a deposed leader could commit it on a late reply, and then have it overwritten by the
 * leader of a term between its own and that of the first commit.
 */
export function leaderCompleteness(observation: Observation): Violation | undefined {
  const { run, past, call, commits } = observation;
  const isGuard = run.step < RULE_STEPS['leader-completeness'];
  if (becomesLeader(call)) {
    for (const commit of (isGuard ? past.lowestCommits : past.commits).values())
      if (lacks(call, commit)) return violation(observation, call, commit);
  }
  for (const commit of commits) {
    const isLower = commit.term < (past.lowestCommits.get(commit.index)?.term ?? Infinity);
    if (past.isCommitted(commit) && !(isGuard && isLower)) continue;
    for (const election of past.elections.values())
      if (lacks(election, commit)) return violation(observation, election, commit);
  }
  return undefined;
}
