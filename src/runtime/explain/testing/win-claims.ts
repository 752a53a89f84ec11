/** Verifies the story of a won election, and the caption's summary of it, against the run. */

import type { Claims } from '#runtime/explain/testing/claim.ts';
import { isActiveFault } from '#runtime/explain/testing/failure-claims.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import {
  isCut,
  nameOfId,
  simMemberOf,
  type RecordedEvent,
  type WitnessSnapshot,
} from '#runtime/explain/testing/witness.ts';
import type { ElectionFact, TimerStart } from '#protocol/explain/election-facts.ts';
import type { ElectionPrelude } from '#protocol/feed.ts';
import type { Obstacle } from '#protocol/request-record.ts';

type FactOf<T extends ElectionFact['type']> = Extract<ElectionFact, { readonly type: T }>;

/** A member that is replaced keeps its name but not its ID. */
const isNamed = (m: Moment, at: number, id: bigint, name: string | undefined): boolean =>
  [...m.witness.stills(at), ...m.stills].some((still) => nameOfId(still, id) === name);
const isApart = (m: Moment, still: WitnessSnapshot, a: string, b: string): boolean =>
  isCut(still, m.actor(a), m.actor(b)) || isCut(still, m.actor(b), m.actor(a));
const isUp = (still: WitnessSnapshot, name: string): boolean =>
  simMemberOf(still, name)?.life === 'up';

/** Returns whether each fault had been active by then. Its backlog can outlast its repair. */
export function wereActive(faults: readonly Obstacle[] | undefined, m: Moment): boolean {
  if (faults === undefined) return true;
  const stills = m.witness.stillsBetween(0, m.at);
  return faults.every((fault) => stills.some((still) => isActiveFault(fault, still, m.witness)));
}

export const wasForced = (m: Moment, { cause }: RecordedEvent): boolean =>
  m.witness.get(cause)?.event.type === 'timeout-forced';

/** Returns whether a member timed out or granted a pre-vote, as only one without a leader does. */
const hasMissedLeader = (m: Moment, name: string, since: number): boolean =>
  m
    .core('election-started')
    .some(
      ({ actor, at, event }) =>
        actor === m.actor(name) && at >= since && event.reason === 'timeout',
    ) ||
  m
    .core('vote-cast')
    .some(
      ({ actor, at, event }) =>
        actor === m.actor(name) && at >= since && event.message === 'MsgPreVote',
    );

/** Returns whether a timer was reset as stated, and then ran until `timeout` without a reset. */
export function isTimerStart(m: Moment, start: TimerStart, timeout: RecordedEvent): boolean {
  const member = m.name(timeout.actor);
  const elapsed = m.witness
    .stillsBetween(start.at + 1, timeout.at - 1)
    .map((still) => simMemberOf(still, member)?.status?.electionElapsed ?? 0);
  if (elapsed.some((ticks, at) => ticks < (elapsed[at - 1] ?? 0))) return false;
  // A tick can follow in the same step, and etcd skips ticks at startup.
  if (start.by !== 'startup' && (elapsed[0] ?? 0) > 1) return false;
  const isThen = ({ actor, at }: RecordedEvent): boolean =>
    actor === timeout.actor && at === start.at;
  switch (start.by) {
    case 'leader':
      return m.witness
        .stills(start.at)
        .some(
          (still) => nameOfId(still, simMemberOf(still, member)?.status?.lead ?? 0n) === start.peer,
        );
    case 'vote':
    case 'higher-term':
      return m
        .core(start.by === 'vote' ? 'vote-cast' : 'higher-term-received')
        .some((each) => isThen(each) && isNamed(m, each.at, each.event.peer, start.peer));
    case 'startup':
      return m.core('raft-started').some(isThen);
    case 'campaign':
      return [...m.core('election-started'), ...m.core('became-candidate')].some(isThen);
    case 'follower':
      return m.core('became-follower').some(isThen);
    case 'user':
      return m
        .trace('timer-set')
        .some(({ at, event }) => at === start.at && event.member === timeout.actor);
  }
}

/** Returns whether a member campaigned before a repair, and had the term that `fell` adopts. */
function hasReturned(m: Moment, member: string, fell: RecordedEvent): boolean {
  const { event } = fell;
  const led = m
    .core('became-leader')
    .findLast(({ actor, place }) => actor === fell.actor && place < fell.place);
  if (led === undefined || event.type !== 'became-follower' || event.reason !== 'higher-term')
    return false;
  const own = m
    .core('became-candidate')
    .filter(
      ({ actor, place }) => actor === m.actor(member) && place > led.place && place < fell.place,
    );
  const repairs = [...m.trace('network-healed'), ...m.trace('link-changed')];
  return (
    own.some((each) => each.event.term === event.term) &&
    repairs.some(({ place }) => place < fell.place && own.some((each) => each.place < place))
  );
}

function isLeaderLost({ leader, term, how, peers }: FactOf<'leader-lost'>, m: Moment): boolean {
  const { recorded } = m;
  const led = m
    .core('became-leader')
    .find(({ actor, event }) => actor === m.actor(leader) && event.term === term);
  if (recorded === undefined || led === undefined) return false;
  const { event, at, actor } = recorded;
  const [peer = ''] = peers;
  const leads = (still: WitnessSnapshot): boolean => {
    const status = simMemberOf(still, leader)?.status;
    return status?.role === 'leader' && status.term === term;
  };
  const wasLeading = at === led.at || m.witness.stills(at).some(leads);
  const befell = (...types: readonly RecordedEvent['event']['type'][]): boolean =>
    wasLeading &&
    types.includes(event.type) &&
    ('member' in event ? event.member : actor) === led.actor;
  switch (how) {
    case 'killed':
      return befell('member-killed');
    case 'restarted':
      return (
        befell('member-killed') &&
        m.witness.effectsOf(recorded.cause).some((each) => each.event.type === 'member-started')
      );
    case 'forced':
      return befell('became-follower') && wasForced(m, recorded);
    case 'unheard':
      return peers.length > 0 && peers.every((name) => hasMissedLeader(m, name, at));
    case 'frozen':
      return befell('member-frozen');
    case 'crashed':
      return befell('member-crashed', 'crash-point-reached');
    case 'stopped':
      return (
        befell('member-stopped', 'member-wiped') ||
        (befell('member-killed') && m.trace('member-wiped').some((each) => each.at === at))
      );
    case 'removed':
      return (
        event.type === 'switched-to-configuration' &&
        wasLeading &&
        !event.config.voters.some((id) => isNamed(m, at, id, leader))
      );
    case 'cut':
      return (
        peers.length > 0 &&
        m.witness
          .stillsBetween(at, m.at)
          .some(
            (still) =>
              leads(still) &&
              peers.every(
                (name) =>
                  isCut(still, led.actor, m.actor(name)) && isCut(still, m.actor(name), led.actor),
              ),
          )
      );
    case 'quorum-lost':
      return (
        befell('became-follower') &&
        !wasForced(m, recorded) &&
        m.core('quorum-not-active').some((each) => each.at === at) &&
        m.witness.stills(at).some((still) => !peers.some((name) => isUp(still, name)))
      );
    case 'transferred':
    case 'shut-down':
      return m
        .core('timeout-now-received')
        .some(
          (each) =>
            each.at === at &&
            each.actor === m.actor(peer) &&
            isNamed(m, at, each.event.peer, leader),
        );
    case 'deposed':
      return (
        befell('became-follower') &&
        m
          .core('higher-term-received')
          .some(
            (each) =>
              each.at === at && each.actor === actor && isNamed(m, at, each.event.peer, peer),
          )
      );
    case 'returning-member':
      return (
        befell('became-follower') &&
        hasReturned(m, peer, recorded) &&
        m.witness.stillsBetween(led.at, at).some((still) => isApart(m, still, leader, peer))
      );
  }
}

const hasWinner = (m: Moment, term: number): boolean =>
  m.core('became-leader').some(({ event }) => event.term === term);

const isSplit = (m: Moment, term: number): boolean =>
  !hasWinner(m, term) &&
  m.core('became-candidate').filter(({ event }) => event.term === term).length > 1 &&
  m
    .core('vote-rejected')
    .some(({ event }) => event.term === term && event.reason === 'voted-for-other');

/** Compares the logs again instead of trusting the rejection's reason. */
const outdatedRequests = (m: Moment) =>
  m
    .core('vote-rejected')
    .filter(({ event }) =>
      event.peerLogTerm === event.logTerm
        ? event.peerIndex < event.index
        : event.peerLogTerm < event.logTerm,
    );

function haveFailed(
  { reason, terms, candidates, peers, wasCut }: FactOf<'campaigns-failed'>,
  m: Moment,
): boolean {
  const isPreVote = terms.length === 0;
  const from = m.recorded?.place ?? Infinity;
  const campaigns = m
    .core(isPreVote ? 'became-pre-candidate' : 'became-candidate')
    .filter(
      ({ actor, event, place }) =>
        candidates.includes(m.name(actor)) &&
        (isPreVote ? place >= from : terms.includes(event.term)),
    );
  const refusals = (
    reason === 'log-behind'
      ? outdatedRequests(m)
      : [
          ...m.core('vote-ignored-in-lease'),
          ...m.core('vote-rejected').filter(({ event }) => event.reason === 'follows-a-leader'),
        ]
  ).filter(({ event, place }) => place > from && (event.message === 'MsgPreVote') === isPreVote);
  const isRefusal = reason === 'log-behind' || reason === 'lease';
  const failed = campaigns.filter(({ actor, at, event: { term } }) => {
    const name = m.name(actor);
    if (isRefusal)
      return refusals.some(
        (each) =>
          each.at >= at &&
          peers.includes(m.name(each.actor)) &&
          isNamed(m, at, each.event.peer, name) &&
          (isPreVote || reason === 'lease' || each.event.term === term),
      );
    if (reason === 'split-vote') return isSplit(m, term);
    if (reason === 'overtaken')
      return m
        .core('higher-term-received')
        .some((each) => each.actor === actor && each.event.term === term);
    if (reason === 'interrupted') {
      const isCampaigning = (still: WitnessSnapshot): boolean =>
        isUp(still, name) && simMemberOf(still, name)?.status?.term === term;
      const ended = m.witness
        .stillsBetween(at, m.at)
        .find((still) => still.at >= at && !isCampaigning(still));
      return ended !== undefined && !isUp(ended, name);
    }
    return (
      reason === 'obstructed' ||
      reason === 'unfinished' ||
      m.witness.stills(at).some((still) => {
        const voters = (simMemberOf(still, name)?.status?.voters ?? []).map(
          (id) => nameOfId(still, id) ?? '',
        );
        const running = voters.filter((voter) => isUp(still, voter));
        const near = running.filter((voter) => !isApart(m, still, name, voter));
        return (
          near.length * 2 <= voters.length &&
          !peers.some((peer) => isUp(still, peer)) &&
          (!wasCut || near.length < running.length)
        );
      })
    );
  });
  return (
    failed.some(({ place }) => place === from) &&
    terms.every((term) => !hasWinner(m, term) && failed.some(({ event }) => event.term === term)) &&
    candidates.every((name) => failed.some(({ actor }) => actor === m.actor(name))) &&
    (!isRefusal || peers.every((name) => refusals.some(({ actor }) => actor === m.actor(name))))
  );
}

/** Returns whether the caption's extra words describe the time since the previous win. */
export function isTruePrelude(after: ElectionPrelude, won: RecordedEvent, m: Moment): boolean {
  const from = m.core('became-leader').findLast(({ place }) => place < won.place)?.place ?? -1;
  const isSince = ({ place }: RecordedEvent): boolean => place > from && place < won.place;
  switch (after.type) {
    case 'split-vote':
      return m
        .core('became-candidate')
        .some((each) => isSince(each) && isSplit(m, each.event.term));
    case 'log-behind':
      return outdatedRequests(m).some(
        (each) => isSince(each) && isNamed(m, each.at, each.event.peer, after.member),
      );
    case 'returning-member':
      return m
        .core('became-follower')
        .some((each) => isSince(each) && hasReturned(m, after.member, each));
  }
}

export const WIN_CLAIMS: Claims<Exclude<ElectionFact['type'], 'timed-out'>> = {
  'first-election': ({ isAfterWipe }, m) =>
    isAfterWipe
      ? m.was(({ slots }) =>
          slots.every(({ actor }) =>
            m.trace('member-wiped').some(({ event }) => event.member === actor),
          ),
        )
      : m.recorded?.event.type === 'member-started' &&
        m.core('became-leader')[0]?.actor === m.recorded.event.member,
  'leader-lost': (fact, m) => isLeaderLost(fact, m) && wereActive(fact.faults, m),
  'campaigns-failed': (fact, m) => haveFailed(fact, m) && wereActive(fact.faults, m),
  'voter-restarted': ({ members }, m) => {
    const restarts = m
      .trace('member-started')
      .filter(({ event, place }) => event.incarnation > 1 && place <= (m.recorded?.place ?? -1))
      .map(({ event }) => m.name(event.member));
    return (
      m.recorded?.event.type === 'member-started' &&
      members.includes(m.name(m.recorded.event.member)) &&
      members.every((member) => restarts.includes(member))
    );
  },
  'timers-aligned': ({ members }, m) => {
    const set = m
      .trace('timer-set')
      .filter(
        ({ cause, event }) => cause === m.recorded?.cause && members.includes(m.name(event.member)),
      );
    return set.length === members.length && new Set(set.map(({ event }) => event.ticks)).size === 1;
  },
  majority: ({ member, voters, behind, needed, of }, m) => {
    const { recorded } = m;
    if (
      recorded?.event.type !== 'votes-counted' ||
      recorded.event.message !== 'MsgVoteResp' ||
      recorded.event.granted !== voters.length
    )
      return false;
    const { at } = recorded;
    const term = m
      .core('became-leader')
      .find((each) => each.at === at && each.actor === m.actor(member))?.event.term;
    const hasVoted = (voter: string): boolean =>
      m
        .core('vote-cast')
        .some(
          ({ actor, event }) =>
            actor === m.actor(voter) &&
            event.message === 'MsgVote' &&
            event.term === term &&
            isNamed(m, at, event.peer, member) &&
            behind.includes(voter) !==
              (event.logTerm === event.peerLogTerm && event.index === event.peerIndex),
        );
    return (
      term !== undefined &&
      voters.every((voter) => voter === member || hasVoted(voter)) &&
      needed === Math.floor(of / 2) + 1 &&
      voters.length >= needed &&
      m.witness.stills(at).some((still) => simMemberOf(still, member)?.status?.voters.length === of)
    );
  },
  'leader-kept': ({ leader, term }, m) =>
    m.memberWas(
      leader,
      ({ life, status }, { slots }) =>
        life === 'up' &&
        status?.role === 'leader' &&
        status.term === term &&
        slots.every((slot) => (slot.status?.term ?? 0) <= term),
    ),
};
