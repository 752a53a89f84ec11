/** Verifies election-related reasons against the run. */

import {
  simMemberOf,
  upTo,
  type SimMemberSnapshot,
  type WitnessSnapshot,
} from '#runtime/explain/testing/witness.ts';
import type { Claims } from '#runtime/explain/testing/claim.ts';
import type { RecordedDelivery, Moment } from '#runtime/explain/testing/moment.ts';
import { isTimerStart, wasForced } from '#runtime/explain/testing/win-claims.ts';
import type { LogPosition, SilenceReason } from '#protocol/explain/why.ts';

const majority = (of: number): number => Math.floor(of / 2) + 1;
const isOlder = (a: LogPosition, b: LogPosition): boolean =>
  a.term < b.term || (a.term === b.term && a.index < b.index);
const votersBy = (still: WitnessSnapshot, member: string): number =>
  simMemberOf(still, member)?.status?.voters.length ?? 0;

/** Returns whether the stated reason explains why one member's messages do not reach another. */
export function isSilent(m: Moment, member: string, to: string, reason: SilenceReason): boolean {
  switch (reason) {
    case 'dead':
    case 'crashed':
    case 'frozen':
      return m.memberWas(member, ({ life }) => life === reason);
    case 'removed':
      return m.memberWas(member, ({ ended }) => ended === 'removed');
    case 'cut':
      return m.isCut(member, to);
    case 'lost':
    case 'missed': {
      const ends = upTo(m.witness.endedOn(m.actor(member), m.actor(to)), m.at);
      const arrived =
        ends.findLast(({ event, at }) => event.type === 'message-delivered' && at < m.at)?.at ?? 0;
      return ends.some(
        ({ event, at }) =>
          event.type === 'message-lost' &&
          (event.reason === 'dead') === (reason === 'missed') &&
          at >= arrived,
      );
    }
    case 'not-leading':
      return m.memberWas(member, ({ status }) => status?.role !== 'leader');
    case 'unknown':
      return true;
  }
}

export const ELECTION_CLAIMS: Claims<
  | 'timed-out'
  | 'asked-to-campaign'
  | 'last-heard'
  | 'never-heard'
  | 'silent'
  | 'pre-vote-won'
  | 'ballot'
  | 'no-ballot'
  | 'voted-for'
  | 'compared-logs'
  | 'in-lease'
  | 'older-term'
  | 'newer-term'
  | 'quorum-check'
  | 'follows'
  | 'split-vote'
  | 'next-timeout'
> = {
  'timed-out': ({ member, ticks, micros, elapsed = micros, start, isFirst }, m) => {
    const { recorded } = m;
    if (
      recorded?.event.type !== 'election-started' ||
      recorded.event.ticks !== ticks ||
      recorded.actor !== m.actor(member)
    )
      return false;
    if (start !== undefined && !isTimerStart(m, start, recorded)) return false;
    // With a start, the sentence states a time on the timeline.
    const isAbout = ({ config }: SimMemberSnapshot): boolean =>
      start === undefined || Math.abs(recorded.at - start.at - elapsed) <= config.heartbeatMicros;
    if (!m.memberWas(member, isAbout)) return false;
    const rivals = upTo(m.core('election-started'), recorded.at).filter(
      ({ actor }) => actor !== recorded.actor,
    );
    if (isFirst === true && rivals.some(({ at }) => at > (start?.at ?? 0))) return false;
    const { term } = recorded.event;
    // The duration is approximate. The first tick may have come right after the last message, and a
    // frozen member gets a missed tick when it thaws.
    const since = clockOf(m, member, recorded.at) - micros + (2 * micros) / ticks;
    // Messages from a removed leader or one with an older term are ignored.
    const last = upTo(m.heard(member), recorded.at - 1).findLast(({ at, event }) => {
      const sent = m.witness.get(event.sent)?.event;
      return (
        !(sent?.type === 'message-sent' && sent.term < term) && isVoterOf(m, member, event.from, at)
      );
    });
    return last === undefined || clockOf(m, member, last.at) <= since;
  },
  'asked-to-campaign': ({ member, by }, m) => {
    if (by === 'user')
      return m.trace('timeout-forced').some(({ event }) => event.member === m.actor(member));
    return m.core('timeout-now-received').some(({ actor }) => actor === m.actor(member));
  },
  'last-heard': ({ member, leader, before, hadOlderTerm }, m) => {
    if (hadOlderTerm === true) {
      const sent = m.witness.get(m.recorded?.cause ?? 0)?.event;
      const terms = m.witness
        .stills(m.at - before)
        .map((still) => simMemberOf(still, member)?.status?.term ?? 0);
      if (sent?.type !== 'message-sent' || sent.term >= Math.max(...terms)) return false;
    }
    const heard = m.heard(member);
    const last = heard.some(
      ({ event, at }) => event.from === m.actor(leader) && at === m.at - before,
    );
    return last && heard.every(({ at }) => at <= m.at - before || at === m.at);
  },
  'never-heard': ({ member }, m) => {
    const began = m
      .trace('member-started')
      .findLast(({ event }) => event.member === m.actor(member));
    return (
      began !== undefined &&
      m
        .core('became-leader')
        .every(
          ({ actor, at, place }) => actor !== m.actor(member) || place < began.place || at === m.at,
        ) &&
      m.heard(member).every(({ at, place }) => place < began.place || at === m.at)
    );
  },
  silent: ({ member, to, reason }, m) => isSilent(m, member, to, reason),
  'pre-vote-won': ({ member, granted, voters }, m) => {
    const { recorded } = m;
    if (
      recorded?.event.type !== 'votes-counted' ||
      recorded.event.message !== 'MsgPreVoteResp' ||
      recorded.event.granted !== granted
    )
      return false;
    return (
      recorded.actor === m.actor(member) &&
      granted >= majority(voters) &&
      votersAt(m, recorded.actor, recorded.at).includes(voters)
    );
  },
  ballot: ({ voter, candidate, granted, pre }, m) => {
    const { recorded } = m;
    const message = pre ? 'MsgPreVote' : 'MsgVote';
    if (voter === candidate) return granted;
    if (recorded === undefined || recorded.actor !== m.actor(voter)) return false;
    const { event } = recorded;
    if (
      event.type !== 'vote-cast' &&
      event.type !== 'vote-rejected' &&
      event.type !== 'vote-ignored-in-lease'
    )
      return false;
    return (
      event.message === message &&
      m.idName(event.peer) === candidate &&
      (event.type === 'vote-cast') === granted
    );
  },
  'no-ballot': ({ voter, candidate, reason }, m) => {
    const actor = m.actor(candidate);
    const began = [...m.core('became-candidate'), ...m.core('became-pre-candidate')].filter(
      (recorded) => recorded.actor === actor,
    );
    const since = Math.max(0, ...began.map(({ at }) => at));
    const during = ({ sent }: RecordedDelivery): boolean => sent.at >= since;
    const asked = m.journeys(candidate, voter, ['MsgVote', 'MsgPreVote']).findLast(during);
    const answered = m
      .journeys(voter, candidate, ['MsgVoteResp', 'MsgPreVoteResp'])
      .findLast(during);
    if (answered?.end?.event.type === 'message-delivered' && answered.end.at < m.at) return false;
    if (reason === 'not-asked') return asked === undefined;
    if (reason === 'on-the-way') return asked !== undefined && asked.end === undefined;
    if (reason === 'lost' || reason === 'missed')
      return [asked, answered].some(
        (way) =>
          way?.end?.event.type === 'message-lost' &&
          (way.end.event.reason === 'dead') === (reason === 'missed'),
      );
    if (reason === 'cut') return m.isCut(voter, candidate) || m.isCut(candidate, voter);
    return isSilent(m, voter, candidate, reason);
  },
  'voted-for': ({ voter, votedFor, term }, m) => {
    const actor = m.actor(voter);
    if (voter === votedFor)
      return m
        .core('became-candidate')
        .some((recorded) => recorded.actor === actor && recorded.event.term === term);
    return m
      .core('vote-cast')
      .some(
        (recorded) =>
          recorded.actor === actor &&
          recorded.event.message === 'MsgVote' &&
          recorded.event.term === term &&
          m.idName(recorded.event.peer) === votedFor,
      );
  },
  'compared-logs': ({ voter, own, candidate, theirs, behind }, m) => {
    // A thawed member may append both before and after it votes, all in one step.
    const appended = m
      .core('entries-appended')
      .findLast(({ actor, place }) => actor === m.actor(voter) && place < (m.recorded?.place ?? 0));
    const matchesVoterLog =
      (appended?.at === m.at &&
        appended.event.last === own.index &&
        appended.event.term === own.term) ||
      m.memberWas(
        voter,
        ({ status }) => status?.lastIndex === own.index && status.lastTerm === own.term,
      );
    const asked = m
      .journeys(candidate, voter, ['MsgVote', 'MsgPreVote'])
      .some(({ sent }) => sent.event.index === theirs.index && sent.event.logTerm === theirs.term);
    return matchesVoterLog && asked && behind === isOlder(theirs, own);
  },
  'in-lease': ({ voter, leader, micros }, m) => {
    if (leader === voter) return m.memberWas(voter, ({ status }) => status?.role === 'leader');
    if (
      leader !== undefined &&
      !m.memberWas(voter, ({ status }) => status !== undefined && m.idName(status.lead) === leader)
    )
      return false;
    if (micros === undefined) return true;
    const timeout =
      m.stills[0]?.slots.find(({ name }) => name === voter)?.config.electionMicros ?? 0;
    return (
      micros < timeout &&
      m
        .heard(voter)
        .some(({ at, event }) => at === m.at - micros && event.from === m.actor(leader ?? ''))
    );
  },
  'older-term': ({ from, own }, m) => {
    const delivered = m.recorded === undefined ? undefined : m.witness.get(m.recorded.cause);
    const sent =
      delivered?.event.type === 'message-delivered'
        ? m.witness.get(delivered.event.sent)
        : undefined;
    return (
      sent?.event.type === 'message-sent' && sent.actor === m.actor(from) && sent.event.term < own
    );
  },
  'newer-term': ({ from, term, own }, m) => {
    const event = m.recorded?.event;
    return (
      event?.type === 'higher-term-received' &&
      m.idName(event.peer) === from &&
      event.messageTerm === term &&
      event.term === own &&
      term > own
    );
  },
  'quorum-check': ({ member, active, needed, of }, m) => {
    const { recorded } = m;
    if (
      recorded?.event.type !== 'quorum-not-active' ||
      wasForced(m, recorded) ||
      needed !== majority(of) ||
      !votersAt(m, recorded.actor, recorded.at).includes(of)
    )
      return false;
    return active.length + 1 < needed && !active.includes(member);
  },
  follows: ({ member, leader, term }, m) => {
    const { recorded } = m;
    const isHeard = upTo(m.heard(member), recorded?.at ?? m.at).some((heard) => {
      const sent = m.witness.get(heard.event.sent);
      return (
        sent?.event.type === 'message-sent' &&
        sent.event.term === term &&
        sent.actor === m.actor(leader)
      );
    });
    if (recorded === undefined) return isHeard;
    // If the reason names an event, it must be the one in which the member started following.
    const { event, actor } = recorded;
    if (event.type !== 'leader-found' && event.type !== 'became-follower') return false;
    return (
      isHeard &&
      actor === m.actor(member) &&
      m.idName(event.type === 'leader-found' ? event.leader : event.lead) === leader &&
      event.term === term
    );
  },
  'split-vote': ({ term, candidates }, m) =>
    candidates.length > 1 &&
    candidates.every((name) =>
      m.memberWas(
        name,
        ({ life, status }) => life === 'up' && status?.role === 'candidate' && status.term === term,
      ),
    ),
  'next-timeout': ({ member, micros }, m) =>
    m.was((still) => {
      const [first] = timersOf(still).toSorted((a, b) => a.fires - b.fires);
      const own = timersOf(still).find(({ name }) => name === member);
      return (
        own !== undefined &&
        own.fires === first?.fires &&
        Math.abs(Math.max(0, own.fires - m.at) - micros) <= 1
      );
    }),
};

/** Returns whether a member's configuration had another member as a voter. */
const isVoterOf = (m: Moment, member: string, other: number, at: number): boolean =>
  m.witness.stills(at).every((still) => {
    const id = still.slots.find(({ actor }) => actor === other)?.status?.id;
    return id !== undefined && simMemberOf(still, member)?.status?.voters.includes(id) === true;
  });

/** Returns a member's local clock reading at a given time. */
function clockOf(m: Moment, member: string, at: number): number {
  const { since, base, rate } = m.witness.stills(at)[0]?.slots.find(({ name }) => name === member)
    ?.clock ?? { since: 0, base: 0, rate: 1 };
  return base + (at - since) * rate;
}

/**
 * Returns when each voter's election timer will fire unless it is reset: its next tick plus its
 * remaining ticks.
 */
function timersOf(
  still: WitnessSnapshot,
): readonly { readonly name: string; readonly fires: number }[] {
  return still.slots.flatMap(({ name, life, status, clock, config }) => {
    if (
      life !== 'up' ||
      status === undefined ||
      status.role === 'leader' ||
      !status.voters.includes(status.id)
    )
      return [];
    const more = Math.max(0, status.electionTimeout - status.electionElapsed - 1);
    const shown = status.nextTickAt + more * config.heartbeatMicros;
    return [{ name, fires: clock.since + Math.ceil((shown - clock.base) / clock.rate) }];
  });
}

/** Returns a member's voter counts around a given time. */
const votersAt = (m: Moment, actor: number, at: number): readonly number[] =>
  m.witness.stills(at).map((still) => votersBy(still, m.name(actor)));
