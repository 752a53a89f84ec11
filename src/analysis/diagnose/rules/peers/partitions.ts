/** Reports the partitions in the timeline. One can be over before any connection times out. */

import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { latest } from '#analysis/diagnose/facts/starts.ts';
import { DELAYS, MEMBER_FAILURES, SAME_PERIOD } from '#analysis/diagnose/rank-findings.ts';
import {
  activityOf,
  isStart,
  roundedDuration,
  type Entry,
} from '#analysis/diagnose/rules/peers/activity.ts';
import { LEADER_KNOWN } from '#analysis/diagnose/rules/peers/messages.ts';
import { isLastSurvivor, isUnwitnessed } from '#analysis/diagnose/rules/peers/silent-members.ts';
import { LEADERLESS } from '#analysis/diagnose/rules/peers/spells.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { countOf, listOf, quote, type Detection } from '#analysis/diagnose/rules/rule.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { heardBy, type IncidentEvent } from '#analysis/incident/incident.ts';
import { findFrom, firstFrom, within } from '#analysis/incident/observation-index.ts';
import { ELECTION_STARTED, STEPPED_DOWN } from '#analysis/logs/messages/raft.ts';
import { groupBy } from '#base/group-by.ts';

interface Partition {
  readonly cut: IncidentEvent;
  readonly healedAt: number | undefined;
  /** The member's own lines during the partition. */
  readonly lines: readonly Entry[];
  /** Its first election or step-down, unless the log is so long that only samples were kept. */
  readonly first: Entry | undefined;
  /** The line in which it has a leader again. */
  readonly end: Entry | undefined;
}

/** Neither a start nor a pause explains this many elections in a row. */
const LASTING_ELECTIONS = 5;

const linesWith = (lines: readonly Entry[], message: Entry['message']): Entry[] =>
  lines.filter((entry) => entry.message === message);

const leaderAt = ({ incident, members }: Facts, time: number): string | undefined => {
  const event = incident?.events.findLast(({ what, at }) => what === 'leader' && at < time);
  return event && nameOfMember(members, event.member);
};

/** Returns whether the leader stepped down before its log begins, so perhaps before a partition. */
function mayHaveHadNoLeader(facts: Facts, member: string, { at }: IncidentEvent): boolean {
  const activity = activityOf(facts);
  const leader = leaderAt(facts, at);
  const since = activity.lateStartOf(leader);
  if (leader === member || since < at || leaderAt(facts, since) !== leader) return false;
  const first = activity.entries
    .get(leader)
    ?.find(({ message }) => message === LEADER_KNOWN || LEADERLESS.has(message));
  return first !== undefined && first.message !== LEADER_KNOWN && first.message !== STEPPED_DOWN;
}

function partitionsOf(facts: Facts, member: string, events: readonly IncidentEvent[]): Partition[] {
  const activity = activityOf(facts);
  const own = (activity.entries.get(member) ?? [])
    .filter((entry): entry is Entry & { at: number } => entry.at !== undefined)
    .toSorted((a, b) => a.at - b.at);
  const leaders = own.filter(({ message }) => message === LEADER_KNOWN);
  const heals = events.filter(({ what }) => what === 'heal');
  return events.flatMap((cut) => {
    if (cut.what !== 'cut' || cut.isSuggested || mayHaveHadNoLeader(facts, member, cut)) return [];
    const healedAt = heals[firstFrom(heals, cut.at, true)]?.at;
    if (healedAt === undefined && isLastSurvivor(activity, member, cut.at)) return [];
    if (isUnwitnessed(activity, member, cut.at, healedAt ?? activity.endOfLog(member))) return [];
    const lines = within(own, cut.from, healedAt ?? Infinity);
    // A member that has just started may campaign until the leader reconnects.
    if (lines.some(isStart) && linesWith(lines, ELECTION_STARTED).length < LASTING_ELECTIONS)
      return [];
    const [ref] = cut.lines;
    const first = lines.find(({ file, line }) => file === ref?.file && line === ref.line);
    const last = lines.findLast(({ message }) => message === ELECTION_STARTED) ?? first;
    return { cut, healedAt, lines, first, end: last && findFrom(leaders, last.at, () => true) };
  });
}

/** Says who received the member's vote requests, and who the leader was. */
function reachValues(facts: Facts, { cut, healedAt }: Partition): Values {
  const peers = heardBy(cut).map((lane) => nameOfMember(facts.members, lane));
  if (peers.length === 0) return {};
  return { heardBy: listOf(peers), leader: leaderAt(facts, healedAt ?? Infinity) };
}

/**
 * Returns the last line of the other members, if it is from before a partition that has not healed.
 * A healthy majority may log nothing for a while, and a frozen one looks the same.
 */
function lastSignOfOthers(facts: Facts, member: string, { cut, healedAt }: Partition) {
  if (healedAt !== undefined) return undefined;
  const others = [...activityOf(facts).entries].filter(([name]) => name !== member);
  const last = latest(others.flatMap(([, entries]) => entries));
  return (last?.at ?? Infinity) < cut.from ? last : undefined;
}

/** Describes the last of a member's partitions, and counts the others. */
function describe(facts: Facts, member: string, series: readonly Partition[]): Detection[] {
  const last = series.at(-1);
  const all = series.flatMap(({ lines }) => lines);
  const [stepDowns, elections] = [linesWith(all, STEPPED_DOWN), linesWith(all, ELECTION_STARTED)];
  if (last === undefined || stepDowns.length + elections.length === 0) return [];
  const { cut, healedAt, lines, first } = last;
  // The first response after the repair may belong to an election that the member wins.
  const hasWon = facts.incident?.elections.some(
    (one) =>
      one.member === cut.member &&
      one.outcome === 'won' &&
      one.from > cut.at &&
      one.from <= (healedAt ?? Infinity),
  );
  const count = countOf(linesWith(lines, ELECTION_STARTED)) - Number(hasWon === true);
  // The network may have been repaired at any time while the member was down.
  const wasDown =
    lines.findLastIndex(isStart) >
    lines.findLastIndex(({ message }) => message === ELECTION_STARTED);
  const earlier = all.slice(0, all.length - lines.length);
  const detection: Detection = {
    member,
    evidence: [earlier, lines].flatMap((some) =>
      [STEPPED_DOWN, ELECTION_STARTED].flatMap((message) => quote(linesWith(some, message))),
    ),
    values: {
      ...reachValues(facts, last),
      since: clockTime(first),
      othersEndAt: clockTime(lastSignOfOthers(facts, member, last)),
      count: count <= 0 || first === undefined ? undefined : count,
      duration: healedAt === undefined || wasDown ? undefined : roundedDuration(healedAt - cut.at),
    },
    episodes: series.map((one) => ({ from: one.first, to: one.end })),
    until: latest([...stepDowns, ...elections])?.time,
    rivals: {
      why: 'same-member',
      causes: [...MEMBER_FAILURES, ...DELAYS],
      except: ({ values }) => count >= LASTING_ELECTIONS && values?.['resumedAt'] !== undefined,
    },
  };
  return [detection];
}

/** Returns each member's series of partitions, the latest first, because its values are kept. */
export const detectPartitions = perFacts((facts): Detection[] => {
  const lanes = groupBy(facts.incident?.events ?? [], ({ member }) => member);
  return [...lanes].flatMap(([lane, events]) => {
    const member = nameOfMember(facts.members, lane);
    const all: Partition[][] = [];
    for (const one of partitionsOf(facts, member, events)) {
      const series = all.at(-1);
      const previous = series?.at(-1)?.healedAt ?? Infinity;
      if (series === undefined || one.cut.at > previous + SAME_PERIOD) all.push([one]);
      else series.push(one);
    }
    return all.toReversed().flatMap((series) => describe(facts, member, series));
  });
});
