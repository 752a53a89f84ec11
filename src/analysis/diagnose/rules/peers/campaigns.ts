/** Finds a member that keeps starting elections while another member ignores its requests. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { firstAfter, isAfter, latest, loggedBy } from '#analysis/diagnose/facts/starts.ts';
import { DELAYS, MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import {
  DURATION_MIN,
  GAP_MAX,
  ignoredRequests,
  intervalsOf,
  isPersistent,
  isSampled,
  seriesOf,
} from '#analysis/diagnose/rules/peers/leases.ts';
import {
  LEADER_KNOWN,
  PEER_ADDED,
  PEER_INACTIVE,
  PEER_REMOVED,
} from '#analysis/diagnose/rules/peers/messages.ts';
import { detectPartitions } from '#analysis/diagnose/rules/peers/partitions.ts';
import { isCutOffAlone } from '#analysis/diagnose/rules/peers/quorum.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { episodesOf, oldestFirst } from '#analysis/diagnose/rules/recurring.ts';
import { quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import { PEER_ACTIVE, SILENT_DRIFT } from '#analysis/logs/messages/links.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { ELECTION_STARTED, VOTE_REFUSED } from '#analysis/logs/messages/raft.ts';
import { groupBy } from '#base/group-by.ts';

/** A member may campaign for this many milliseconds after it starts, reconnects or is removed. */
const SETTLING = 30_000;
/** A timeout is at most twice as long as another, so a pause of this many is an interruption. */
const PAUSE_TIMEOUTS = 3;

const CHANGES = [MEMBER_START, PEER_ADDED, PEER_REMOVED, PEER_ACTIVE].flat();

/** Returns the milliseconds without a request after which the candidate has stopped. */
function pauseOf(requests: readonly Occurrence[]): number {
  const gaps = seriesOf(requests)
    .flatMap(intervalsOf)
    .toSorted((a, b) => a - b);
  return Math.min(GAP_MAX, PAUSE_TIMEOUTS * (gaps[(gaps.length - 1) >> 1] ?? GAP_MAX));
}

/** Returns the time until which the member that logged a request could have logged another. */
function logEndOf({ logs }: Facts, { member = '', values: { selfId = '' } }: Occurrence): number {
  const own = logs.filter(
    ({ writers }) => logs.length === 1 || writers.includes(member) || writers.includes(selfId),
  );
  return Math.max(...own.map(({ lastTime }) => lastTime));
}

/**
 * Returns the line in which a candidate found its leader, if a peer logged a request after it. Such
 * a request was in flight, or the clocks differ, unless the candidate logged another election.
 */
function leaderBefore(
  facts: Facts,
  member: string,
  first: Occurrence,
  { time = NaN }: Occurrence,
): Occurrence | undefined {
  const election = latest(loggedBy(facts, member, ELECTION_STARTED));
  const leader = firstAfter(
    loggedBy(facts, member, LEADER_KNOWN),
    latest([first, election ?? first]) ?? first,
  );
  if (leader?.time === undefined || leader.time > time) return undefined;
  // Its log must last long enough to show that election.
  const logEnd = Math.max(leader.time, logEndOf(facts, leader));
  return time <= logEnd + SILENT_DRIFT ? leader : undefined;
}

/** Returns when the requests began and ended, and how often they came back. */
function courseOf(
  facts: Facts,
  id: string,
  requests: readonly Occurrence[],
): Pick<Detection, 'values' | 'episodes' | 'until' | 'end'> {
  const [first, last] = [requests[0], requests.at(-1)];
  if (first === undefined || last?.time === undefined) return {};
  const member = nameOfMember(facts.members, id);
  const [pause, logEnd] = [pauseOf(requests), logEndOf(facts, last)];
  const periods = episodesOf(requests, isSampled(requests) ? Infinity : pause);
  const about = (lines: readonly Occurrence[]): Occurrence[] =>
    lines.filter((one) => one.values.peerId === id && isAfter(one, last));
  const link = (lines: readonly Occurrence[]): Occurrence[] =>
    about(lines).filter((one) => one.member === last.member);
  const connections = link(facts.occurrences(PEER_ACTIVE));
  const loss = latest(link(facts.occurrences(PEER_INACTIVE)));
  const connection = firstAfter(connections, last);
  const isConnected = firstAfter(connections, loss ?? last) !== undefined;
  const later = about(facts.occurrences(VOTE_REFUSED));
  const isResuming = later.some(({ time = NaN }) => logEnd - time <= pause);
  // A much later leader shows only that the peer's log ends too early.
  const leader = firstAfter(loggedBy(facts, member, LEADER_KNOWN), last);
  const hasLeader = (leader?.time ?? Infinity) - last.time <= pause;
  const found = leaderBefore(facts, member, first, last);
  const hasStopped =
    found !== undefined ||
    (!isResuming && (hasLeader || isConnected || logEnd - last.time > pause));
  // Silence alone may mean that the member is down or cut off. Its own log has a better proof.
  const isOver =
    isConnected &&
    later.length === 0 &&
    logEnd - (connection?.time ?? NaN) > pause &&
    findMember(facts.members, member)?.hasLog !== true;
  // If its own log ends early, this finding takes the place of the partition that it shows.
  const partition = detectPartitions(facts).find((one) => one.member === member)?.values;
  return {
    values: {
      heardBy: partition?.['heardBy'],
      leader: partition?.['leader'],
      firstAt: clockTime(first),
      lastAt: clockTime(last),
      stoppedAt: hasStopped ? clockTime(last) : undefined,
    },
    episodes: periods.map((period) => ({
      from: period[0],
      to: hasStopped || period !== periods.at(-1) ? period.at(-1) : undefined,
    })),
    until: (found ?? last).time,
    end: isOver ? connection : found,
  };
}

function detect(facts: Facts): Detection[] {
  const ignored = ignoredRequests(facts);
  if (ignored.length === 0) return [];
  const changes = facts.occurrences(CHANGES);
  return [...groupBy(ignored, ({ values }) => values.peerId ?? '')].flatMap(([id, all]) => {
    const own = changes.filter(({ values }) => (values.peerId ?? id) === id);
    // The peers may log a new connection only after the first requests.
    const settled = all.filter(
      ({ time = NaN }) =>
        !own.some(({ time: at = NaN }) => time > at - DURATION_MIN && time < at + SETTLING),
    );
    const first = oldestFirst(seriesOf(settled).filter(isPersistent).flat()).find(
      ({ time }) => time !== undefined,
    );
    if (first === undefined) return [];
    // Once the member has the problem, a reconnection no longer excuses its elections.
    const episodes = episodesOf(all, isSampled(all) ? Infinity : GAP_MAX);
    const requests = episodes
      .slice(episodes.findIndex((episode) => episode.includes(first)))
      .filter((episode) => seriesOf(episode).some(isPersistent))
      .flat();
    if (requests.length === 0) return [];
    const member = nameOfMember(facts.members, id);
    return {
      member,
      evidence: seriesOf(requests)
        .slice(0, 4)
        .flatMap((one) => quote(one)),
      isCertain: false,
      isSymptom: !isCutOffAlone(facts, member),
      ...courseOf(facts, id, requests),
    };
  });
}

export const CAMPAIGNING: Rule = {
  id: 'member-campaigning',
  cause: 'network',
  messages: [VOTE_REFUSED, CHANGES, LEADER_KNOWN, PEER_INACTIVE, ELECTION_STARTED],
  rivals: { why: 'same-member', causes: [...MEMBER_FAILURES, ...DELAYS, 'network'] },
  // Without its own log, the peers still show that it has won an election.
  proof: (facts, { member }) =>
    facts
      .occurrences(LEADER_KNOWN)
      .filter(
        ({ member: writer, values: { leaderId = '' } }) =>
          writer === member || nameOfMember(facts.members, leaderId) === member,
      ),
  detect,
};
