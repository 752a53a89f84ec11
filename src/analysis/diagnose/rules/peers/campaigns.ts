/** Finds a member that keeps starting elections while another member has a leader. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { firstAfter, isAfter, latest, loggedBy } from '#analysis/diagnose/facts/starts.ts';
import { DELAYS, MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import {
  LEADER_KNOWN,
  PEER_ADDED,
  PEER_INACTIVE,
  PEER_REMOVED,
} from '#analysis/diagnose/rules/peers/messages.ts';
import { detectPartitions } from '#analysis/diagnose/rules/peers/partitions.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { episodesOf, oldestFirst } from '#analysis/diagnose/rules/recurring.ts';
import { quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { VOTE_REFUSED } from '#analysis/logs/messages/raft.ts';
import { groupBy } from '#base/group-by.ts';

/** A member may campaign for this many milliseconds after it starts, reconnects or is removed. */
const SETTLING = 30_000;
/** Requests that are closer than this many milliseconds are one election, or were queued. */
const SAME_ELECTION = 400;
/** Requests that are further apart than this many milliseconds are unrelated. */
const GAP_MAX = 15_000;
/** A lease outlasts a failed leader by one election timeout, which allows at most two elections. */
const ELECTIONS_MIN = 3;
/** In milliseconds. Three elections take at least this long with the default timeout. */
const DURATION_MIN = 2000;
/** A timeout is at most twice as long as another, so a pause of this many is an interruption. */
const PAUSE_TIMEOUTS = 3;

const CHANGES = [MEMBER_START, PEER_ADDED, PEER_REMOVED, PEER_ACTIVE].flat();

/** Returns whether one candidate's requests show several elections in a row. */
function isPersistent(requests: readonly Occurrence[]): boolean {
  let [first, previous, elections] = [0, -Infinity, 0];
  for (const time of requests.flatMap((one) => one.time ?? []).toSorted((a, b) => a - b)) {
    if (time - previous < SAME_ELECTION) continue;
    if (time - previous > GAP_MAX) [first, elections] = [time, 0];
    previous = time;
    if (++elections >= ELECTIONS_MIN && time - first >= DURATION_MIN) return true;
  }
  return false;
}

/** The samples of a very long log do not show the pauses. */
const isSampled = (requests: readonly Occurrence[]): boolean =>
  requests.some(({ count }) => count > 1);

const seriesOf = (requests: readonly Occurrence[]): Occurrence[][] => [
  ...groupBy(requests, ({ values }) => `${values.selfId} ${values.term}`).values(),
];

/** Returns the milliseconds without a request after which the candidate has stopped. */
function pauseOf(requests: readonly Occurrence[]): number {
  const gaps = seriesOf(requests)
    .flatMap((own) => own.map(({ time = NaN }, at) => time - (own[at - 1]?.time ?? NaN)))
    .filter((gap) => gap >= SAME_ELECTION)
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

/** Returns when the requests began and ended, and how often they came back. */
function courseOf(
  facts: Facts,
  id: string,
  requests: readonly Occurrence[],
): Pick<Detection, 'values' | 'episodes' | 'until' | 'end'> {
  const last = requests.at(-1);
  if (last?.time === undefined) return {};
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
  const hasStopped = !isResuming && (hasLeader || isConnected || logEnd - last.time > pause);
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
      firstAt: clockTime(requests[0]),
      lastAt: clockTime(last),
      stoppedAt: hasStopped ? clockTime(last) : undefined,
    },
    episodes: periods.map((period) => ({
      from: period[0],
      to: hasStopped || period !== periods.at(-1) ? period.at(-1) : undefined,
    })),
    until: last.time,
    end: isOver ? connection : undefined,
  };
}

/** Raft ignores a vote request only within an election timeout of a message from the leader. */
function detect(facts: Facts): Detection[] {
  const ignored = facts
    .occurrences(VOTE_REFUSED)
    .filter(({ values }) => values.action === 'ignored');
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
    return {
      member: nameOfMember(facts.members, id),
      evidence: seriesOf(requests)
        .slice(0, 4)
        .flatMap((one) => quote(one)),
      isCertain: false,
      isSymptom: true,
      ...courseOf(facts, id, requests),
    };
  });
}

export const CAMPAIGNING: Rule = {
  id: 'member-campaigning',
  cause: 'network',
  messages: [VOTE_REFUSED, CHANGES, LEADER_KNOWN, PEER_INACTIVE],
  rivals: { why: 'same-member', causes: [...MEMBER_FAILURES, ...DELAYS, 'network'] },
  proof: (facts, { member }) => loggedBy(facts, member, LEADER_KNOWN),
  detect,
};
