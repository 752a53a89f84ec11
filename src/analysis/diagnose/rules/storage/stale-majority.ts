/**
 * A majority that restarted from older copies or a backup. Every leader has all committed entries
 * (Raft §5.4), so one that is elected with fewer shows that its voters have lost some.
 */

import { noProof } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { departureOf, renewalsOf } from '#analysis/diagnose/facts/repairs.ts';
import { CLOCK_SLACK, runsOf, type Run } from '#analysis/diagnose/facts/runs.ts';
import {
  earliest,
  isAfter,
  latest,
  loggedBy,
  SERVING,
  startsOf,
  type Start,
} from '#analysis/diagnose/facts/starts.ts';
import { joinEpisodes } from '#analysis/diagnose/recurrence.ts';
import {
  listOf,
  quote,
  unreachableBesides,
  type Detection,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { EMPTY_MAJORITY } from '#analysis/diagnose/rules/storage/empty-majority.ts';
import { PEER_ACTIVE, PEER_DEACTIVATED } from '#analysis/logs/messages/links.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import {
  LEADER_ELECTED,
  RAFT_LOADED,
  VOTE_ANSWERED,
  VOTE_CAST,
  VOTE_REQUESTED,
} from '#analysis/logs/messages/raft.ts';

/** The first election after a restart, as one of its voters logged it. */
interface Election {
  readonly run: Run;
  readonly result: Occurrence;
  /** The last index in the winner's log. */
  readonly index: number;
  readonly voters: readonly string[];
}

function electionOf(facts: Facts, run: Run): Election[] {
  if (run.kind !== 'restart' || run.line.values.forced !== undefined) return [];
  const result = earliest(run.logged(LEADER_ELECTED));
  if (result === undefined) return [];
  const { selfId, leaderId = '', term } = result.values;
  const isFinal = ({ values }: Occurrence): boolean =>
    values.term === term && values.pre === undefined && values.rejection === undefined;
  const votes =
    leaderId === selfId
      ? run.logged(VOTE_REQUESTED)
      : run.logged(VOTE_CAST).filter(({ values }) => values.peerId === leaderId);
  const index = /index: (\d+)\]/.exec(votes.find(isFinal)?.text ?? '')?.[1];
  if (index === undefined) return [];
  const ids = run
    .logged(VOTE_ANSWERED)
    .filter(isFinal)
    .flatMap(({ values }) => values.voterId ?? []);
  const voters = [run.member, ...[leaderId, ...ids].map((id) => nameOfMember(facts.members, id))];
  return [{ run, result, index: Number(index), voters }];
}

/** Returns the start that began the Raft log which a member had at some line. */
const originOf = (facts: Facts, member: string, moment: Occurrence): Start | undefined =>
  startsOf(facts, member).findLast(
    ({ kind, isRebuilt, line }) =>
      (kind !== 'restart' || isRebuilt === true) && !isAfter(line, moment),
  );

/** Returns whether the voter first reached the member after the election, and in this run. */
function wasAbsent({ run, result }: Election, { line }: Run): boolean {
  const contact = earliest(
    run
      .logged(PEER_ACTIVE, PEER_DEACTIVATED)
      .filter(({ values }) => values.peerId === line.origin.writerId),
  );
  return (
    contact !== undefined &&
    run.logged(PEER_ACTIVE).length > 0 &&
    isAfter(contact, result) &&
    isAfter(line, result) &&
    (contact.time ?? NaN) - (line.time ?? NaN) > -CLOCK_SLACK
  );
}

/** Returns the state that a member loaded, if it has committed entries that the winner lacked. */
function newerState(facts: Facts, election: Election, runs: readonly Run[]): Occurrence[] {
  const { run, result, index, voters } = election;
  const own = runs.find(({ line }) => isAfter(line, run.line));
  if (own?.kind !== 'restart' || own.isRebuilt === true || voters.includes(own.member)) return [];
  if (own.line.values.clusterId !== run.line.values.clusterId) return [];
  const loaded = earliest(own.logged(RAFT_LOADED));
  if (loaded === undefined || Number(loaded.values.commit ?? 0) <= index) return [];
  const [origin, votersOrigin] = [own, run].map(({ member }) => originOf(facts, member, loaded));
  if (votersOrigin !== undefined && isAfter(votersOrigin.line, run.line)) return [];
  // A restore resets the terms, so they do not show which log came first.
  const missedRestore =
    run.isRebuilt === true &&
    origin?.kind === 'bootstrap' &&
    loggedBy(facts, own.member, SERVING).some(
      (one) => isAfter(one, origin.line) && isAfter(run.line, one),
    );
  const isOfEarlierTerm = Number(loaded.values.savedTerm) < Number(result.values.term);
  return isOfEarlierTerm || missedRestore || wasAbsent(election, own) ? [loaded] : [];
}

/** Returns the line that shows the cluster rebuilt, or the member with the newer data replaced. */
function repairOf(
  facts: Facts,
  loaded: Occurrence,
  id: string | undefined,
): Occurrence | undefined {
  const departure = departureOf(facts, id);
  return earliest(
    renewalsOf(facts)
      .filter(({ start }) => isAfter(start, loaded) && start.values.forced === undefined)
      .filter(
        ({ member, line }) =>
          member === loaded.member || (departure !== undefined && !isAfter(departure, line)),
      )
      .map(({ line }) => line),
  );
}

function examine(facts: Facts, election: Election, runs: readonly Run[][]): Detection[] {
  const kept = runs.flatMap((own) => newerState(facts, election, own));
  if (kept.length === 0) return [];
  const { result, voters } = election;
  const states = [...new Set(voters)].flatMap(
    (member) =>
      latest(loggedBy(facts, member, RAFT_LOADED).filter((one) => isAfter(result, one))) ?? [],
  );
  const repairs = kept.flatMap((one) => repairOf(facts, one, one.values.loadedId) ?? []);
  const end = repairs.length === kept.length ? latest(repairs) : undefined;
  return [
    {
      member: undefined,
      evidence: [...states, result, ...kept].flatMap((one) => quote([one])),
      values: {
        stale: listOf(voters),
        keepers: listOf(kept.flatMap(({ member }) => member ?? [])),
        lastIndex: election.index,
        commit: Math.max(...kept.map(({ values }) => Number(values.commit))),
      },
      episodes: [{ from: result, to: end }],
      end,
      until: end === undefined ? Infinity : undefined,
      // These would blame the member that has the newer data.
      rivals: {
        why: 'misleading',
        causes: ['data-lost', 'data-inconsistent', 'membership-conflict', 'network', 'member-down'],
        except: unreachableBesides(kept.map(({ member }) => member)),
      },
    },
  ];
}

export const STALE_MAJORITY: Rule = {
  id: 'majority-started-stale',
  cause: 'data-lost',
  messages: [SERVING],
  proof: noProof,
  detect: (facts) => {
    const runs = facts.members.map(({ name }) => runsOf(facts, name));
    const all = runs
      .flat()
      .flatMap((run) => electionOf(facts, run))
      .flatMap((election) => examine(facts, election, runs));
    const found = all.find(({ end }) => end === undefined) ?? all.at(-1);
    if (found === undefined) return [];
    // An empty majority that restarts looks stale too, and the two would override each other.
    const isEmpty = EMPTY_MAJORITY.detect(facts).some(
      ({ end }) => end === undefined || found.end !== undefined,
    );
    // Every election until a repair belongs to the same episode.
    const since = found.episodes?.[0]?.from?.time ?? NaN;
    const earlier = all.filter(({ end }) => (end?.time ?? NaN) < since);
    const episodes = joinEpisodes([...earlier, found].flatMap((one) => one.episodes ?? []));
    return isEmpty ? [] : [{ ...found, episodes, mayMissEpisodes: true }];
  },
};
