/**
 * A majority that lost its data and bootstrapped again. With the same flags, it gets the same IDs
 * and serves clients without an error, while only the remaining members have the old keys.
 */

import { noProof } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { connectionsTo, departureOf, renewalsOf } from '#analysis/diagnose/facts/repairs.ts';
import { CLOCK_SLACK } from '#analysis/diagnose/facts/runs.ts';
import {
  earliest,
  emptyStartOf,
  firstAfter,
  isAfter,
  latest,
  loggedBy,
  SERVING,
  signsOfData,
  startsOf,
} from '#analysis/diagnose/facts/starts.ts';
import { episodesBetween } from '#analysis/diagnose/recurrence.ts';
import { LINK_FAILURES } from '#analysis/diagnose/rules/peers/messages.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { oldestFirst } from '#analysis/diagnose/rules/recurring.ts';
import {
  listOf,
  quote,
  unreachableBesides,
  type Detection,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { MEMBER_ADDED } from '#analysis/logs/messages/identity.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import {
  LEADER_ELECTED,
  RAFT_LOADED,
  VOTE_ANSWERED,
  VOTE_CAST,
} from '#analysis/logs/messages/raft.ts';

/** A start without data, as one of several initial members. */
interface Bootstrap {
  readonly start: Occurrence;
  /** The first leader that the member knew afterward. */
  readonly election: Occurrence | undefined;
}

/** Only the latest bootstraps are examined, which keeps the logs of crash loops fast. */
const BOOTSTRAPS_MAX = 20;

function bootstrapsOf(facts: Facts, member: string): Bootstrap[] {
  const fresh = startsOf(facts, member)
    .filter(({ kind, isRebuilt }) => kind !== 'restart' || isRebuilt === true)
    .slice(-BOOTSTRAPS_MAX);
  const elections = loggedBy(facts, member, LEADER_ELECTED);
  return fresh.flatMap(({ kind, isAlone, line: start }, at) => {
    if (isAlone || kind === 'join' || kind === 'restart') return [];
    const [election, next] = [firstAfter(elections, start), fresh[at + 1]?.line];
    return { start, election: election && next && isAfter(election, next) ? undefined : election };
  });
}

/**
 * Returns the IDs that elected a leader with an empty log, if the member was one of them. No member
 * with data votes for such a candidate (Raft §5.4.1), so a majority was empty.
 */
function emptyVoters(facts: Facts, start: Occurrence, election: Occurrence): string[] {
  const { selfId = '', leaderId } = election.values;
  const votes = loggedBy(facts, start.member, VOTE_CAST, VOTE_ANSWERED).filter(
    (one) => one.values.pre === undefined && isAfter(one, start) && isAfter(election, one),
  );
  if (leaderId === selfId)
    return [
      selfId,
      ...votes.flatMap(({ values }) => (values.rejection ? [] : (values.voterId ?? []))),
    ];
  const isElected = votes.some(
    ({ values }) => values.peerId === leaderId && values.logTerm === '1',
  );
  return isElected && leaderId !== undefined ? [selfId, leaderId] : [];
}

/** Returns the lines that show a member with the data of the cluster that a start creates. */
function dataOf(facts: Facts, member: string | undefined, { values }: Occurrence): Occurrence[] {
  const starts = startsOf(facts, member);
  const loaded = loggedBy(facts, member, RAFT_LOADED);
  return signsOfData(facts, member).filter((sign) => {
    const run = starts.findLast(({ line }) => !isAfter(line, sign))?.line;
    if ((sign.values.clusterId ?? run?.values.clusterId) !== values.clusterId) return false;
    // A log in term 1 has only the initial members.
    return (
      !sign.text.startsWith('restarting') || Number(firstAfter(loaded, sign)?.values.lastTerm) > 1
    );
  });
}

/** Returns a line that shows a member with data that it cannot have got from the empty ones. */
function olderData(
  facts: Facts,
  id: string,
  emptied: readonly Occurrence[],
): Occurrence | undefined {
  const isOfEmptied = (one: Occurrence): boolean =>
    emptied.some((start) => start.member === one.member && isAfter(one, start));
  const [first] = emptied;
  // Without any lines about connections, the log does not show that there were none.
  if (first === undefined || !facts.occurrences(PEER_ACTIVE).some(isOfEmptied)) return undefined;
  const contact = earliest(connectionsTo(facts, id).filter(isOfEmptied));
  // A member that was connected before the first election belongs to it, whatever the clocks say.
  const hadLeader = (one: Occurrence): boolean =>
    loggedBy(facts, one.member, LEADER_ELECTED).some(
      (election) => isOfEmptied(election) && isAfter(one, election),
    );
  const wasMissed = facts
    .occurrences(...LINK_FAILURES)
    .some((one) => one.values.peerId === id && isOfEmptied(one));
  if (contact === undefined ? !wasMissed : !hadLeader(contact)) return undefined;
  return latest(
    dataOf(facts, nameOfMember(facts.members, id), first).filter((sign) => {
      if (contact === undefined) return isAfter(first, sign);
      const isRestart = sign.text.startsWith('restarting');
      const lead = (contact.time ?? NaN) - (sign.time ?? NaN);
      // A clock that is far behind must not turn a later restart into an earlier one.
      const isOwnContactLater = loggedBy(facts, sign.member, PEER_ACTIVE).every(
        (one) => isAfter(one, sign) || isAfter(first, one),
      );
      return isRestart && lead > -CLOCK_SLACK && isOwnContactLater;
    }),
  );
}

/** Returns the line that shows the cluster rebuilt, unless an empty member has served since. */
function rebuildAfter(facts: Facts, start: Occurrence, emptied: ReadonlySet<string | undefined>) {
  const rebuilds = renewalsOf(facts).filter(
    (one) =>
      one.isNewCluster &&
      // Forcing a new cluster keeps the data that the member has.
      (one.start.values.forced === undefined || !emptied.has(one.member)),
  );
  const stillEmpty = [...emptied]
    .filter((member) => emptyStartOf(facts, member) !== undefined)
    .flatMap((member) => loggedBy(facts, member, SERVING));
  return firstAfter(
    rebuilds.map(({ line }) => line),
    latest([start, ...stillEmpty]) ?? start,
  );
}

/** Returns the line that shows a new member working after all those with the old data have left. */
function replacementOf(
  facts: Facts,
  start: Occurrence,
  ids: readonly string[],
): Occurrence | undefined {
  const departures = ids.flatMap((id) => departureOf(facts, id) ?? []);
  if (departures.filter((one) => isAfter(one, start)).length < ids.length) return undefined;
  const joins = renewalsOf(facts).flatMap(({ type, line }) => (type === 'joined' ? line : []));
  return firstAfter(joins, latest(departures) ?? start);
}

function examine(
  facts: Facts,
  { start, election }: Bootstrap,
  all: readonly Bootstrap[],
): Detection[] {
  const voters = election === undefined ? [] : emptyVoters(facts, start, election);
  if (election === undefined || voters.length === 0) return [];
  const nameOf = (id: string): string => nameOfMember(facts.members, id);
  const starts = oldestFirst(
    all
      .filter((one) => one.start.values.clusterId === start.values.clusterId)
      .flatMap((one) => (isAfter(one.election ?? one.start, start) ? one.start : [])),
  );
  const emptied = new Set([...voters.map(nameOf), ...starts.flatMap(({ member }) => member ?? [])]);
  const ready = firstAfter(loggedBy(facts, start.member, SERVING), start) ?? election;
  const others = new Set(
    loggedBy(facts, start.member, MEMBER_ADDED)
      .filter((one) => isAfter(one, start) && isAfter(ready, one))
      .flatMap(({ values: { peerId } }) => (peerId && !emptied.has(nameOf(peerId)) ? peerId : [])),
  );
  const firstStarts = starts.filter(
    (one, at) => starts.findIndex(({ member }) => member === one.member) === at,
  );
  const ownPast = firstStarts
    .filter(({ origin }) => voters.includes(origin.writerId ?? ''))
    .flatMap(
      (one) =>
        latest(
          dataOf(facts, one.member, one).filter(
            (sign) => isAfter(one, sign) && isAfter(election, sign),
          ),
        ) ?? [],
    );
  const kept = [...others].flatMap((id) =>
    ownPast.length === 0
      ? (olderData(facts, id, starts) ?? [])
      : (latest(
          dataOf(facts, nameOf(id), start).filter(
            (sign) => sign.text.startsWith('restarting') || isAfter(start, sign),
          ),
        ) ?? []),
  );
  if (others.size === 0 || ownPast.length + kept.length === 0) return [];
  const end = rebuildAfter(facts, start, emptied) ?? replacementOf(facts, start, [...others]);
  const keepers =
    kept.length > 0 ? kept.flatMap(({ member }) => member ?? []) : [...others].map(nameOf);
  return [
    {
      member: undefined,
      isCertain: kept.length > 0,
      evidence: [...firstStarts, election, ...(kept.length > 0 ? kept : ownPast)].flatMap((one) =>
        quote([one]),
      ),
      values: { emptied: listOf(emptied), keepers: listOf(keepers), emptyAt: clockTime(starts[0]) },
      end,
      until: end === undefined ? Infinity : undefined,
      // These would blame the member that has the data. If it has authentication on, it rejects the
      // writes of the empty cluster, which has no users.
      rivals: {
        why: 'misleading',
        causes: ['data-lost', 'data-inconsistent', 'membership-conflict', 'auth', 'member-down'],
        except: unreachableBesides(keepers),
      },
    },
  ];
}

export const EMPTY_MAJORITY: Rule = {
  id: 'majority-started-empty',
  cause: 'data-lost',
  messages: [SERVING, ...LINK_FAILURES],
  proof: noProof,
  detect: (facts) => {
    const all = facts.members.flatMap(({ name }) => bootstrapsOf(facts, name));
    const newestFirst = all.toSorted(
      (a, b) => Number(isAfter(b.start, a.start)) - Number(isAfter(a.start, b.start)),
    );
    const found = newestFirst.flatMap((one) => examine(facts, one, all));
    const episodes = episodesBetween(
      found.flatMap(({ evidence }) => evidence.slice(0, 1)),
      renewalsOf(facts).flatMap(({ isNewCluster, line }) => (isNewCluster ? line : [])),
    );
    return found.slice(0, 1).map((last) => ({ ...last, episodes, mayMissEpisodes: true }));
  },
};
