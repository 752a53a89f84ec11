/** Works out why a healthy group has no lasting leader. It has no influence on the verdict. */

import { supports } from '#analysis/build-raft/rules/causes/votes.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import {
  earlyTimeout,
  fixedTimeout,
  fruitlessSender,
  idleMember,
  ignoredTerm,
  refusedVote,
  straySender,
} from '#analysis/build-raft/suite/progress/election-obstacles.ts';
import type { HealthyGroup } from '#analysis/build-raft/suite/progress/healthy-group.ts';
import { missingElectionField } from '#analysis/build-raft/suite/progress/missing-field.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

const termAfter = ({ after }: HandlerRan): number => after.persistent.currentTerm;
const raisesTerm = (call: HandlerRan): boolean =>
  termAfter(call) > call.before.persistent.currentTerm;
export const startsElection = (call: HandlerRan): boolean =>
  raisesTerm(call) && call.after.volatile.role === 'candidate';
export const winsElection = (call: HandlerRan): boolean =>
  call.after.volatile.role === 'leader' &&
  (call.before.volatile.role !== 'leader' || raisesTerm(call));

const hasOwnVote = ({ member, after }: HandlerRan): boolean => after.persistent.votedFor === member;

/** A member that only asks for pre-votes may have the role, but has not voted for itself. */
const isCandidacy = (call: HandlerRan): boolean =>
  startsElection(call) ||
  (call.after.volatile.role === 'candidate' &&
    hasOwnVote(call) &&
    call.before.persistent.votedFor !== call.member);

const allCalls = ({ cluster }: HealthyGroup): HandlerRan[] =>
  cluster.events.filter((event) => event.type === 'handler');

/** Describes how the leadership that began with the call `won` ended, if it did. */
function endOfLeadership(calls: readonly HandlerRan[], won: HandlerRan): WordedFact[] {
  const { member: leader } = won;
  const term = termAfter(won);
  const end = calls
    .slice(calls.indexOf(won))
    .find(
      (call) =>
        (raisesTerm(call) && termAfter(call) > term) ||
        (call.member === leader && call.after.volatile.role !== 'leader'),
    );
  if (end === undefined) return [];
  const { member, id: event } = end;
  const ms = Math.round(end.at - won.at);
  if (member === leader) {
    const gaveUp = fact('leader-gave-up', end, { leader, term, ms });
    return end.event.type === 'timer' && startsElection(end)
      ? [gaveUp, fact('leader-timed-out', end, { leader, name: end.event.name })]
      : [gaveUp];
  }
  const heard = calls.findLast(
    (call) =>
      call.id < end.id &&
      call.member === member &&
      call.event.type === 'message' &&
      call.event.from === leader,
  );
  if (heard === undefined) return [];
  const silence = Math.round(end.at - heard.at);
  return [
    { kind: 'leader-challenged', values: { leader, term, member, ms: silence }, event },
    ...earlyTimeout(calls, end, leader),
  ];
}

/** Describes an election that had no winner. */
function failedElection(
  group: HealthyGroup,
  calls: readonly HandlerRan[],
  start: HandlerRan,
): WordedFact[] {
  const term = termAfter(start);
  // The term may have begun before the group became healthy.
  const inTerm = allCalls(group).filter((call) => termAfter(call) === term);
  if (inTerm.some(winsElection)) return [];
  const candidates = [...new Set(inTerm.filter(isCandidacy).map(({ member }) => member))];
  for (const member of candidates) {
    const votes = inTerm.filter((call) =>
      call.member === member ? hasOwnVote(call) : supports(call, member),
    );
    const voters = new Set(votes.map((call) => call.member));
    if (!group.isMajority(voters.size)) continue;
    // The network may have lost a vote from before that time.
    if (!votes.every((call) => calls.includes(call))) return [];
    const values = { member, term, voters: [...voters].toSorted().join(', ') };
    const event = inTerm.findLast((call) => call.member === member)?.id;
    return [{ kind: 'majority-without-leader', values, event }];
  }
  if (candidates.length === 1) {
    const values = { member: start.member, term };
    const ownVote = hasOwnVote(start) ? [] : [fact('own-vote-unrecorded', start, values)];
    return [fact('too-few-votes', start, values), ...ownVote, ...refusedVote(inTerm, start)];
  }
  const values = { term, candidates: candidates.toSorted().join(', ') };
  return [
    { kind: 'split-vote', values, event: start.id },
    ...fixedTimeout(calls.filter(startsElection)),
  ];
}

/** Returns the latest start of the more common kind, so that a chance split vote is not blamed. */
function typicalElection(starts: readonly HandlerRan[]): HandlerRan | undefined {
  const counts = new Map<number, number>();
  for (const term of starts.map(termAfter)) counts.set(term, (counts.get(term) ?? 0) + 1);
  const unopposed = starts.filter((call) => counts.get(termAfter(call)) === 1);
  return (2 * unopposed.length > counts.size ? unopposed : starts).at(-1);
}

/** Returns the facts that explain why the group has no leader, or keeps losing it. */
export function electionFacts(group: HealthyGroup): WordedFact[] {
  const calls = group.calls();
  const wins = calls.filter(winsElection);
  const endings = wins.slice(-2).map((won) => endOfLeadership(calls, won));
  const ends = endings.flat();
  if (wins.length > 2)
    return [
      { kind: 'leaders-replaced', values: { count: wins.length } },
      ...(endings.findLast((facts) => facts.length > 0) ?? []),
    ];

  const leader = group.latestLeader();
  const term = leader?.state.persistent.currentTerm;
  const other = group.members.find(({ state }) => state.persistent.currentTerm !== term);
  if (leader !== undefined && term !== undefined && other !== undefined) {
    const memberTerm = other.state.persistent.currentTerm;
    const values = { leader: leader.id, term, member: other.id, memberTerm };
    const event = calls.findLast(({ member }) => member === other.id)?.id;
    return [{ kind: 'term-not-shared', values, event }];
  }

  const sinceWin = calls.filter(({ id }) => id > (wins.at(-1)?.id ?? 0));
  const starts = sinceWin.filter(startsElection);
  const last = starts.at(-1);
  if (last !== undefined) {
    // The latest election may still be in progress.
    const finished = starts.filter((call) => termAfter(call) < termAfter(last));
    const start = typicalElection(finished) ?? last;
    const won = new Set(allCalls(group).filter(winsElection).map(termAfter));
    const count = new Set(starts.map(termAfter).filter((one) => !won.has(one))).size;
    const ignored = ignoredTerm(calls);
    const failed = ignored.length > 0 ? ignored : failedElection(group, calls, start);
    const tally: WordedFact[] =
      count > 1 ? [{ kind: 'elections-without-winner', values: { count } }] : [];
    return [...ends, ...tally, ...failed, ...idleMember(group)];
  }
  if (leader !== undefined) return ends;
  // A member may start an election and forget to change its role.
  const hasCampaign = calls.some(
    (call) => isCandidacy(call) || (call.event.type === 'timer' && raisesTerm(call)),
  );
  const obstacles = [...idleMember(group), ...straySender(group)];
  return [
    ...ends,
    ...(hasCampaign ? [] : [{ kind: 'no-campaign', values: {} } as const]),
    ...(obstacles.length > 0 ? obstacles : fruitlessSender(group, sinceWin)),
  ];
}

export function stalledElection(group: HealthyGroup, seconds: number): Violation {
  const first: WordedFact = {
    kind: 'no-stable-leader',
    values: { group: group.ids.toSorted().join(', '), seconds },
  };
  const facts = [first, ...electionFacts(group), ...missingElectionField(group)];
  return { rule: 'election-liveness', facts, members: group.ids, indexes: [] };
}
