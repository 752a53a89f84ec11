/**
 * Decides when a partitioned member is back. One message proves only that one direction of one link
 * works, so the partition lasts for as long as the member keeps campaigning without a leader.
 */

import type { History } from '#analysis/incident/history.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import {
  findFrom,
  firstFrom,
  within,
  type ObservationIndex,
} from '#analysis/incident/observation-index.ts';
import { groupBy } from '#base/group-by.ts';

/** Event types that show a message from the peer involved. */
const TALK: readonly LogObservation['logged']['type'][] = [
  'vote-heard',
  'vote-given',
  'vote-refused',
  'higher-term',
  'stream-up',
  'leader',
];

const talks = ({ logged }: LogObservation): boolean =>
  TALK.includes(logged.type) && !(logged.type === 'leader' && logged.peer === '');

/** Unlike a new connection, it shows that the peer's messages arrive. */
export const isRaftMessage = (one: LogObservation): boolean =>
  talks(one) && one.logged.type !== 'stream-up';

export const isVoteRequest = ({ logged, member, about }: LogObservation): boolean =>
  (logged.type === 'vote-given' || logged.type === 'vote-refused') && member !== about;

const isResponse = ({ logged }: LogObservation): boolean =>
  logged.type === 'vote-heard' ||
  (logged.type === 'higher-term' && logged.message.endsWith('Resp'));

const isTwoWay = (one: LogObservation): boolean =>
  one.logged.type === 'stream-up' || isResponse(one);

/** A member without a leader campaigns at least every two election timeouts. */
const SILENT_TIMEOUTS = 3;
/** The latest elections, which show the current state of a partition that is still open. */
const RECENT_ELECTIONS = 3;

/** Each member's periods in a partition, in time order. */
export type Periods = ReadonlyMap<string, readonly { readonly at: number; readonly to: number }[]>;

export class Contacts {
  private readonly record: ObservationIndex;
  private readonly history: History;
  private readonly apart: Periods;
  private readonly timeout: number;
  private readonly stepDowns: ReadonlyMap<string, readonly LogObservation[]>;
  /** The vote requests that peers logged, by candidate. */
  private readonly requests: ReadonlyMap<string, readonly LogObservation[]>;
  /** By member: the signs that it campaigned without a response, or while another member led. */
  private readonly campaigns: ReadonlyMap<string, readonly LogObservation[]>;
  /** By member: the lines in which it learned of a leader, or got a response from one. */
  private readonly fromLeader: ReadonlyMap<string, readonly LogObservation[]>;

  constructor(record: ObservationIndex, history: History, apart: Periods) {
    this.record = record;
    this.history = history;
    this.apart = apart;
    this.timeout = record.electionTimeout;
    this.stepDowns = groupBy(
      record.all('leader-lost').filter(({ member, about }) => member === about),
      ({ member }) => member,
    );
    this.requests = groupBy(record.observations.filter(isVoteRequest), ({ about }) => about);
    const subjectOf = (one: LogObservation): string =>
      isVoteRequest(one) ? one.about : one.member;
    const campaigns = record.observations.filter((one) =>
      one.logged.type === 'campaign'
        ? this.hasOtherLeader(one.member, one.at) || !this.isAnswered(one)
        : isVoteRequest(one) && this.hasOtherLeader(one.about, one.at),
    );
    this.campaigns = groupBy(campaigns, subjectOf);
    const fromLeader = record.observations.filter(
      (one) =>
        one.logged.type === 'leader' ||
        (one.logged.type === 'vote-heard' && one.about === history.leadershipAt(one.at)?.leader),
    );
    this.fromLeader = groupBy(fromLeader, ({ member }) => member);
  }

  /** Returns the first evidence that a member has lasting contact with the other side again. */
  endOf(member: string, from: number): LogObservation | undefined {
    const { observations } = this.record;
    const silence = SILENT_TIMEOUTS * this.timeout;
    const lastAt = observations.at(-1)?.at ?? 0;
    const begin = from + this.timeout / 10;
    /** Whether an earlier contact has led to nothing. */
    let isPartial = within(this.requests.get(member) ?? [], from - this.timeout / 2, begin).some(
      (one) => !this.isApart(one.member, one.at),
    );
    return findFrom(observations, begin, (one) => {
      if (!talks(one) || (one.member === member) === (one.about === member)) return false;
      const isLeaderLine = one.logged.type === 'leader';
      // A member that wins an election has reached a majority.
      if (isLeaderLine && one.about === member) return true;
      if (this.isApart(one.member === member ? one.about : one.member, one.at)) return false;
      if (isLeaderLine) return true;
      const nextIn = (lines: readonly LogObservation[] = []): number =>
        (lines[firstFrom(lines, one.at)]?.at ?? Infinity) - one.at;
      const campaign = nextIn(this.campaigns.get(member));
      const leader = nextIn(this.fromLeader.get(member));
      const isLasting =
        leader < Math.min(campaign, silence) ||
        (campaign >= silence && (!isPartial || lastAt - one.at >= silence));
      // The links of a full partition recover one after another.
      const isRecovering = !isPartial && leader <= 2 * this.timeout;
      isPartial = !isRecovering && !(isLasting && isTwoWay(one) && this.hasReached(member, one));
      return !isPartial;
    });
  }

  /**
   * Returns the first line of each peer that received most of the member's vote requests.
   * A few also arrive while the links of a full partition recover.
   * @param to Infinity if the partition is still open
   */
  requestsReceived(member: string, from: number, to: number): readonly LogObservation[] {
    const campaigns = within(this.record.own(member), from, to).filter(
      ({ logged }) => logged.type === 'campaign',
    );
    const all = within(this.requests.get(member) ?? [], from - this.timeout / 2, to);
    const hasMost = (lines: readonly LogObservation[], of: readonly LogObservation[]): boolean =>
      2 * of.filter((one) => this.isNear(lines, one, this.timeout / 2)).length > of.length;
    const received = [...groupBy(all, (one) => one.member)].flatMap(([peer, lines]) => {
      const sent = campaigns.filter(({ at }) => this.history.runs(peer, at));
      const isRecent = to === Infinity && hasMost(lines, sent.slice(-RECENT_ELECTIONS));
      return isRecent || hasMost(lines, sent) ? [lines] : [];
    });
    // The members of a minority receive each other's requests in a full partition too.
    const isPartial = received.some((lines) =>
      lines.some((one) => !this.isApart(one.member, one.at)),
    );
    return isPartial ? received.map(([first]) => first) : [];
  }

  private isNear(lines: readonly LogObservation[], one: LogObservation, slack: number): boolean {
    return (lines[firstFrom(lines, one.from - slack)]?.at ?? Infinity) <= one.to + slack;
  }

  private isAnswered({ member, from, to }: LogObservation): boolean {
    return within(this.record.own(member), from, to + this.timeout / 2).some(
      ({ logged, about, at }) => logged.type === 'vote-heard' && !this.isApart(about, at),
    );
  }

  private isApart(member: string, at: number): boolean {
    const periods = this.apart.get(member) ?? [];
    const latest = periods[firstFrom(periods, at + 2 * this.timeout, true) - 1];
    return latest !== undefined && latest.to >= at;
  }

  /** Returns false if a peer logged a contact, but the member's own log shows none at that time. */
  private hasReached(member: string, contact: LogObservation): boolean {
    const own = this.record.own(member);
    if (contact.member === member || isResponse(contact)) return true;
    if (contact.at - (own.at(-1)?.at ?? 0) > SILENT_TIMEOUTS * this.timeout) return true;
    return within(own, contact.from, contact.to + this.timeout / 2).some(
      (one) => talks(one) && one.about !== member && !this.isApart(one.about, one.at),
    );
  }

  /** Returns whether a different member was the leader, so that no election was needed. */
  private hasOtherLeader(member: string, at: number): boolean {
    const { history, record, timeout } = this;
    const leadership = history.leadershipAt(at);
    if (leadership === undefined || leadership.leader === member) return false;
    const { leader } = leadership;
    if (!history.runs(leader, at) || history.hasRestarted(leadership, at)) return false;
    // Without the leader's log, only the next election shows that it had stepped down.
    if (!record.hasLog(leader))
      return history.leadershipAt(at + SILENT_TIMEOUTS * timeout) === leadership;
    const stepDowns = this.stepDowns.get(leader) ?? [];
    const end = stepDowns[firstFrom(stepDowns, leadership.at, true)];
    return (end?.from ?? Infinity) > at + timeout / 10;
  }
}
