/**
 * Finds running members that cannot reach the others. Partitioned and frozen members look the same
 * to their peers. A member's own log distinguishes them, since only a running member keeps
 * campaigning. A partition also needs a sign that the other side was running.
 */

import { Contacts, isRaftMessage } from '#analysis/incident/contact.ts';
import type { IncidentEvent } from '#analysis/incident/incident.ts';
import { History, type KnownEvents } from '#analysis/incident/history.ts';
import type { Leadership } from '#analysis/incident/leaders.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import { eventOf, within, type ObservationIndex } from '#analysis/incident/observation-index.ts';
import { findSilences } from '#analysis/incident/silence.ts';

/** A period in which a member ran without a leader. */
interface LeaderlessPeriod {
  readonly member: string;
  /** Its election attempts, and any step-down for lack of a quorum. */
  readonly troubles: readonly LogObservation[];
  /** The line in which it lost its leader, or its first trouble if that came earlier. */
  readonly onset: LogObservation;
  readonly from: number;
  /** Infinity if the log ends first. */
  readonly to: number;
}

/** An election normally takes at most this many election timeouts, including split votes. */
const ELECTION_MAX = 5;

const isTrouble = ({ logged }: LogObservation): boolean =>
  logged.type === 'campaign' || logged.type === 'no-quorum';
const isOver = ({ logged }: LogObservation): boolean =>
  logged.type === 'leader' ||
  logged.type === 'boot' ||
  logged.type === 'start' ||
  logged.type === 'ending' ||
  (logged.type === 'role' && logged.role === 'leader');

function timesAlone(record: ObservationIndex, member: string): readonly LeaderlessPeriod[] {
  const all: LeaderlessPeriod[] = [];
  let troubles: LogObservation[] = [];
  let lost: LogObservation | undefined;
  const close = (to: number): void => {
    const first = troubles[0];
    if (first !== undefined)
      all.push({ member, troubles, onset: lost ?? first, from: first.at, to });
    [troubles, lost] = [[], undefined];
  };
  for (const observation of record.own(member)) {
    if (isTrouble(observation)) troubles.push(observation);
    else if (isOver(observation)) close(observation.at);
    // A member postpones its own campaign whenever it votes for another.
    else if (
      observation.logged.type === 'leader-lost' &&
      observation.about !== member &&
      troubles.length === 0
    )
      lost = observation;
  }
  close(Infinity);
  return all;
}

/**
 * Groups leaderless members into partition sides. Members on one side lost the leader at about the
 * same time and respond to each other while leaderless.
 * @param all in time order
 */
function sidesOf(
  record: ObservationIndex,
  all: readonly LeaderlessPeriod[],
): readonly (readonly LeaderlessPeriod[])[] {
  const sides: LeaderlessPeriod[][] = [];
  const isWith = (one: LeaderlessPeriod, other: LeaderlessPeriod): boolean =>
    within(record.own(one.member), one.from, Math.min(one.to, other.to)).some(
      (observation) => observation.about === other.member && isRaftMessage(observation),
    );
  const isRecent = (one: LeaderlessPeriod, other: LeaderlessPeriod | undefined): boolean =>
    other !== undefined && one.from - other.from < 3 * record.electionTimeout;
  let open: LeaderlessPeriod[][] = [];
  for (const one of all) {
    open = open.filter((others) => isRecent(one, others.at(-1)));
    const side = open.findLast((others) =>
      others.findLast((other) => isRecent(one, other) && isWith(one, other)),
    );
    if (side === undefined) {
      const started = [one];
      sides.push(started);
      open.push(started);
    } else side.push(one);
  }
  return sides;
}

/**
 * Estimates when the partition started. A follower campaigns one to two election timeouts after the
 * last heartbeat, and a leader steps down equally long after the last responses.
 */
function whenCut(
  record: ObservationIndex,
  side: readonly LeaderlessPeriod[],
): { readonly from: number; readonly to: number } {
  const timeout = record.electionTimeout;
  const members = new Set(side.map(({ member }) => member));
  const first = side.map(({ onset }) => onset).toSorted((a, b) => a.at - b.at)[0];
  if (first === undefined) return { from: 0, to: 0 };
  let [from, to] = [first.from - 2 * timeout, first.to - timeout + timeout / 10];
  const other = within(record.all('campaign'), from, first.at + 2 * timeout).find(
    ({ member }) => !members.has(member),
  );
  if (other !== undefined && other.from - 2 * timeout < to && other.to - timeout > from) {
    from = Math.max(from, other.from - 2 * timeout);
    to = Math.min(to, other.to - timeout + timeout / 10);
  }
  return { from, to };
}

/**
 * Returns whether a running leader lost its quorum and missed its successor's election. That
 * indicates a partition too short for it to campaign.
 */
function isReplacedUnheard(
  record: ObservationIndex,
  { member, troubles, from, to }: LeaderlessPeriod,
  history: History,
): boolean {
  const timeout = record.electionTimeout;
  if (troubles[0]?.logged.type !== 'no-quorum') return false;
  const next = history.leadershipAt(from + timeout);
  const isHeldUp = history.hasEvent(member, from - 2 * timeout, from);
  return !isHeldUp && next !== undefined && next.leader !== member && to - next.at > timeout / 2;
}

/** Skips a leader that a returning member's higher term deposed at once. */
function lastingLeadershipAt(
  record: ObservationIndex,
  history: History,
  at: number,
): Leadership | undefined {
  const last = history.leadershipAt(at);
  if (last === undefined) return undefined;
  const isDeposed = within(
    record.all('leader-lost'),
    last.at,
    last.at + record.electionTimeout / 2,
  ).some(
    ({ member, about, logged }) =>
      member === last.leader && about === member && logged.term > last.term,
  );
  return (isDeposed ? history.leadershipAt(last.at - 1) : undefined) ?? last;
}

/** Returns the period of a side's elections. */
function periodOf(
  record: ObservationIndex,
  side: readonly LeaderlessPeriod[],
): { readonly from: number; readonly to: number } {
  const last = Math.max(...side.flatMap(({ troubles }) => troubles.at(-1)?.at ?? []));
  return {
    from: Math.min(...side.map((one) => one.from)),
    to: Math.min(Math.max(...side.map((one) => one.to)), last + record.electionTimeout),
  };
}

/** Returns the members outside a side that are not known to have been down or frozen. */
function othersOf(
  record: ObservationIndex,
  side: readonly LeaderlessPeriod[],
  history: History,
): readonly string[] {
  const { from, to } = periodOf(record, side);
  return record.speakers.members.filter(
    (member) =>
      side.every((one) => one.member !== member) &&
      history.runs(member, from) &&
      history.runs(member, to),
  );
}

/** Returns the events of each member outside a side, if no log shows any of them running. */
function silencesAround(
  record: ObservationIndex,
  side: readonly LeaderlessPeriod[],
  history: History,
): readonly (readonly IncidentEvent[])[] {
  const troubles = side.flatMap((one) => one.troubles);
  const { from } = periodOf(record, side);
  const last = history.leadershipAt(from);
  const leader =
    troubles.find(({ logged }) => logged.type === 'no-quorum') ??
    // It may have stepped down before its log starts.
    side.find(({ member }) => member === last?.leader && last.at < record.since(member));
  return findSilences(record, othersOf(record, side, history), {
    from,
    lost: whenCut(record, side),
    lines: side
      .flatMap(({ member, from, to }) => within(record.own(member), from, to))
      .toSorted((a, b) => a.at - b.at),
    troubles,
    leader: leader?.member,
  });
}

/**
 * Decides whether the other members were up, which implies a network partition, and how certain
 * that is.
 */
function judge(
  record: ObservationIndex,
  side: readonly LeaderlessPeriod[],
  history: History,
): 'cut' | 'suggested' | 'no' {
  const { electionTimeout: timeout, speakers } = record;
  const { from, to } = periodOf(record, side);
  const tries = side.flatMap(({ troubles }) => troubles).length;
  const members = new Set(side.map(({ member }) => member));
  // A majority that needs several attempts had a split vote. A member that wins on its second
  // attempt merely campaigned too early.
  const hasWon = side.some((one) => history.wasElected(one.member, one.from, one.to));
  if (2 * members.size > speakers.members.length || (hasWon && tries <= 2)) return 'no';
  const isShort = tries < 2 || to - from < timeout;
  if (isShort && !side.some((one) => isReplacedUnheard(record, one, history))) return 'no';
  const others = othersOf(record, side, history);
  const before = history.leadershipAt(from);
  const during = lastingLeadershipAt(record, history, isShort ? to : to - timeout / 2);
  if (before === undefined && during === undefined) return 'no';
  if (during !== undefined) {
    // No member has led since the last leader restarted, so there was no leader to be cut off from.
    if (history.hasRestarted(during, from) && others.some((one) => record.hasLog(one))) return 'no';
    const { leader, at } = during;
    // A leader that is isolated at the same moment takes up to two timeouts to notice.
    const hasLostQuorum = within(record.all('no-quorum'), at, from + 2 * timeout).some(
      ({ member }) => member === leader,
    );
    if (others.includes(leader) && record.hasLog(leader) && !hasLostQuorum) return 'cut';
  }
  // If the majority is down, the remaining members are not partitioned from anything.
  return others.length > members.size ? 'suggested' : 'no';
}

/**
 * Returns the members that kept campaigning after the others had elected a leader. With a broken
 * link, a majority can lose its leader together, and recover without one of its members.
 */
function leftOut(
  record: ObservationIndex,
  side: readonly LeaderlessPeriod[],
  history: History,
): readonly LeaderlessPeriod[] {
  const timeout = record.electionTimeout;
  return side.flatMap((one) => {
    const next = history.leadershipAt(one.troubles.at(-1)?.at ?? one.from);
    if (next === undefined || next.at < one.from || next.leader === one.member) return [];
    const later = within(one.troubles, next.at, Infinity);
    const [first, second] = later;
    if (first === undefined || second === undefined) return [];
    // A long outage before that election had a different cause.
    return next.at - one.from < ELECTION_MAX * timeout
      ? one
      : { ...one, troubles: later, onset: first, from: first.at };
  });
}

/** Finds partitions, silent majorities and their ends from the partitioned members' own logs. */
export function findPartitions(
  record: ObservationIndex,
  known: KnownEvents,
): readonly IncidentEvent[] {
  const alone = record.speakers.members
    .flatMap((member) => timesAlone(record, member))
    .toSorted((a, b) => a.from - b.from);
  const history = new History(known);
  const cuts = sidesOf(record, alone)
    .map((side) => (judge(record, side, history) === 'no' ? leftOut(record, side, history) : side))
    .filter((side) => side.length > 0)
    .map((side) => ({ side, verdict: judge(record, side, history) }))
    .filter(({ verdict }) => verdict !== 'no');
  const periods = cuts
    .flatMap(({ side }) => side.map(({ member, from, to }) => ({ member, at: from, to })))
    .toSorted((a, b) => a.at - b.at);
  const apart = new Map(
    record.speakers.members.map((name) => [name, periods.filter(({ member }) => member === name)]),
  );
  const contacts = new Contacts(record, history, apart);
  // A partition persists across restarts and across a leader that is also partitioned.
  const healed = new Map<string, number>();
  const resumed = new Map<string, number>();
  return cuts.flatMap(({ side, verdict }) => {
    const isSuggested = verdict === 'suggested';
    const { from, to } = whenCut(record, side);
    const isKnown = side.every((one) => one.from < (healed.get(one.member) ?? -Infinity));
    const silences = isKnown ? [] : silencesAround(record, side, history);
    if (silences.length > 0)
      return silences.flatMap((events) => {
        const [first, back] = events;
        if (first === undefined || first.at < (resumed.get(first.member) ?? -Infinity)) return [];
        resumed.set(first.member, back?.at ?? Infinity);
        return events;
      });
    return side.flatMap((one) => {
      if (one.from < (healed.get(one.member) ?? -Infinity)) return [];
      const back = contacts.endOf(one.member, one.from);
      const received = contacts.requestsReceived(one.member, one.from, back?.at ?? Infinity);
      const lines = one.troubles.toSpliced(1, 0, ...received);
      const cut = eventOf('cut', one.member, lines, {
        at: (from + to) / 2,
        from,
        to,
        isSuggested,
      });
      healed.set(one.member, back?.at ?? Infinity);
      return back === undefined
        ? [cut]
        : [cut, eventOf('heal', one.member, [back], { from: to, isSuggested })];
    });
  });
}
