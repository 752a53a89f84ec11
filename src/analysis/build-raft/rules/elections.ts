/** The rules about terms, votes and leaders. */

import { firstOf, trigger } from '#analysis/build-raft/rules/causes/history.ts';
import { doubleVote, earlierVote, missingVotes } from '#analysis/build-raft/rules/causes/votes.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { termAfter, type Observation } from '#analysis/build-raft/rules/run-so-far.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

export function monotoneTerm({ run, call }: Observation): Violation | undefined {
  const [from, to] = [call.before.persistent.currentTerm, termAfter(call)];
  if (to >= from) return undefined;
  const { member } = call;
  return {
    rule: 'monotone-term',
    facts: [fact('term-decreased', call, { member, from, to }), ...trigger(run, call)],
    members: [member],
    indexes: [],
  };
}

export function monotoneVote({ run, call }: Observation): Violation | undefined {
  const { votedFor: first, currentTerm: term } = call.before.persistent;
  const second = call.after.persistent.votedFor;
  if (first === null || second === first || termAfter(call) > term) return undefined;
  const { member } = call;
  return {
    rule: 'monotone-vote',
    facts: [
      second === null
        ? fact('vote-cleared', call, { member, first, term })
        : fact('vote-changed', call, { member, first, second, term }),
      ...earlierVote(run, call, first),
      ...trigger(run, call),
      ...(second === member && call.after.volatile.role === 'candidate'
        ? [fact('campaigned-in-same-term', call, { member, term })]
        : []),
    ],
    members: [member],
    indexes: [],
  };
}

export function electionSafety({ run, past, call }: Observation): Violation | undefined {
  if (call.after.volatile.role !== 'leader') return undefined;
  const term = termAfter(call);
  const rival = past.elections.get(term);
  if (rival === undefined || rival.member === call.member) return undefined;
  return {
    rule: 'election-safety',
    facts: [
      fact('two-leaders', call, { first: rival.member, second: call.member, term }),
      ...firstOf(missingVotes(run, call), missingVotes(run, rival), doubleVote(run, rival, call)),
    ],
    members: [rival.member, call.member],
    indexes: [],
  };
}
