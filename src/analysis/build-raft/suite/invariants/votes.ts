/** The invariants about votes (§5.2 and §5.4.1). */

import {
  diskAfter,
  type Breach,
  type History,
} from '#analysis/build-raft/suite/invariants/invariant.ts';
import { compareLogs } from '#analysis/build-raft/rules/entries.ts';
import { becomesLeader, majorityOf, termAfter } from '#analysis/build-raft/rules/run-so-far.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import { shapeOf } from '#analysis/build-raft/rules/message-shape.ts';
import { packetsOf } from '#analysis/build-raft/simulator/network.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import { byRecency, isLeader, isSaved, termOf } from '#analysis/build-raft/suite/public-state.ts';
import { campaignUpTo } from '#analysis/build-raft/suite/steps/elections.ts';
import type { PersistentState } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

/** Whether a member in this state could support a rival of the candidate in that term. */
const isUnbound = (state: PersistentState, candidate: string, term: number): boolean =>
  state.currentTerm < term || (state.currentTerm === term && state.votedFor !== candidate);

/** Has a member campaign in exactly this term, and repeats the messages of that term so far. */
function campaignIn(director: Director, candidate: Member, voters: Member[], term: number): void {
  const { cluster, network } = director.simulation;
  const earlier = cluster.events.flatMap((event) =>
    event.type === 'handler' && termAfter(event) === term ? packetsOf(event) : [],
  );
  campaignUpTo(director, candidate, voters, term);
  network.held.push(...earlier.filter(bothWays(candidate, voters)));
}

function electRival(director: Director, election: HandlerRan): void {
  const { cluster } = director.simulation;
  const term = termAfter(election);
  const mayForget = (one: Member): boolean =>
    !isSaved(one, cluster.disk(one.id)) ||
    (termOf(one) === term && one.state.persistent.votedFor === null);
  director.loseWrites(director.members.filter(mayForget));
  const unbound = director.members
    .filter(({ state }) => isUnbound(state.persistent, election.member, term))
    .toSorted(byRecency);
  const rival =
    unbound.find((one) => termOf(one) === term && one.state.volatile.role === 'candidate') ??
    unbound.find((one) => termOf(one) < term && !isLeader(one));
  if (rival === undefined) return;
  const voters = unbound.filter((one) => one !== rival);
  campaignIn(director, rival, voters, term);
  director.links.deliver(bothWays(rival, voters));
}

/** When a member wins, the disks of a majority rule out every other candidate for that term. */
export function* leadersHaveSavedVotes(history: History): Iterable<Breach> {
  for (const call of history.calls.filter(becomesLeader)) {
    const bound = history
      .frontier(call)
      .filter((one) => !isUnbound(diskAfter(one), call.member, termAfter(call)));
    if (bound.length >= majorityOf(history.cluster)) continue;
    yield {
      kind: 'won-without-majority',
      continuation: { keeps: history.pastOf(call), play: (director) => electRival(director, call) },
    };
  }
}

/** Lets a vote decide an election, which then breaks `leadersHaveSavedVotes`. */
function electWithVote(director: Director, grant: HandlerRan, to: string, term: number): void {
  const { links, simulation } = director;
  const [voter, candidate] = [
    simulation.cluster.member(grant.member),
    simulation.cluster.member(to),
  ];
  const hasWon = (): boolean => isLeader(candidate);
  campaignIn(director, candidate, director.except(candidate), term);
  links.deliver(oneWay([voter], [candidate]), hasWon);
  for (const other of director.except(voter, candidate))
    links.deliver(bothWays(candidate, [other]), hasWon);
}

/**
 * A member grants only the vote that it has saved, so its votes in one term all name one candidate.
 * A message counts as a vote if it has the shape of one that made a member leader.
 */
export function* grantsAreSaved(history: History): Iterable<Breach> {
  const { ids } = history.cluster;
  const [types, shapes] = [new Set<string>(), new Set<string>()];
  for (const { event, member } of history.calls.filter(becomesLeader)) {
    if (event.type !== 'message') continue;
    types.add(event.message.type);
    shapes.add(shapeOf(event.message, member, ids));
  }
  for (const call of history.calls) {
    for (const effect of call.effects) {
      if (effect.type !== 'send' || !types.has(effect.message.type)) continue;
      const { to, message } = effect;
      const { term } = message;
      if (typeof term !== 'number' || !isUnbound(diskAfter(call), to, term)) continue;
      if (!shapes.has(shapeOf(message, to, ids))) continue;
      const play = (director: Director): void => electWithVote(director, call, to, term);
      yield {
        kind: 'unsaved-grant',
        continuation: { keeps: history.pastOf(call), play },
      };
    }
  }
}

/** A member votes only for a candidate whose log is at least as up to date as its own. */
export function* votersCompareLogs({ calls, cluster }: History): Iterable<Breach> {
  for (const call of calls) {
    const { votedFor, currentTerm, log } = call.after.persistent;
    if (call.event.type !== 'message' || call.event.from !== votedFor) continue;
    if (!isUnbound(call.before.persistent, votedFor, currentTerm)) continue;
    const asker = cluster.callWithId(call.cause)?.after;
    if (asker?.volatile.role === 'candidate' && compareLogs(asker.persistent.log, log) < 0)
      yield { kind: 'outdated-candidate' };
  }
}
