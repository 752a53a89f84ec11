/**
 * Recognizes the events that result from `play decide`. The trace records them like Raft's own
 * decisions, with the closest of Raft's reasons, so only their cause tells them apart.
 */

import type { EventId } from '#base/brand.ts';
import type { DecisionName } from '#base/manual-action.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import type { FeedEvent } from '#protocol/feed.ts';
import type { SentMessage } from '#runtime/feed/sim-feed-events.ts';

/** The decisions that force each event. The other events of the same step follow the rules. */
const FORCED_BY: Partial<Record<RaftEvent['type'], readonly DecisionName[]>> = {
  'vote-cast': ['grant'],
  'vote-rejected': ['refuse'],
  'became-candidate': ['lead'],
  'became-leader': ['lead'],
  'append-rejected': ['refuse'],
  'entries-appended': ['append'],
  'conflict-found': ['append'],
  'commit-advanced': ['commit', 'count', 'append'],
  'read-confirmed': ['answer'],
};

interface Choice {
  readonly does: DecisionName;
  /** The term of the message, if its send event was decoded. */
  readonly term: number | undefined;
}

/** Mutable and owned by the feed. */
export class UserChoices {
  /** Keyed by the send event of a message that is still in flight. */
  readonly #pending = new Map<number, DecisionName>();
  /** Keyed by the delivery event. */
  readonly #delivered = new Map<number, Choice>();
  /** The appends whose latest rejection was forced, as `member/index`. */
  readonly #rejections = new Set<string>();
  /** Per member, the entries that its leader wrongly believes it has stored. */
  readonly #unstored = new Map<string, { readonly first: number; readonly last: number }>();

  /** Whether a decided message has yet to arrive. */
  get isWaiting(): boolean {
    return this.#pending.size > 0;
  }

  /** @param sent the event that sent the message */
  decided(sent: number, does: DecisionName): void {
    this.#pending.set(sent, does);
  }

  /** Takes the end of each message's flight. */
  arrived(
    event: Extract<TraceEvent, { readonly type: 'message-delivered' | 'message-lost' }>,
    message: SentMessage | undefined,
    nameOf: (actor: number) => string,
  ): void {
    const does = this.#pending.get(event.sent);
    this.#pending.delete(event.sent);
    if (does === undefined || event.type === 'message-lost') return;
    this.#delivered.set(event.id, { does, term: message?.term });
    if (message === undefined) return;
    const { kind, index, entries, reject } = message;
    if (does === 'count' && reject)
      this.#unstored.set(nameOf(event.from), { first: index, last: Infinity });
    else if (does === 'acknowledge' && (kind === 'MsgApp' || kind === 'MsgSnap'))
      this.#unstored.set(nameOf(event.to), {
        first: index + Math.min(1, entries),
        last: kind === 'MsgApp' ? index + entries : Infinity,
      });
  }

  /** Takes each event of a member's Raft core. */
  note(event: RaftEvent, cause: EventId, member: string): void {
    if (event.type === 'entries-appended' || event.type === 'snapshot-restored')
      this.#unstored.delete(member);
    if (event.type !== 'append-rejected') return;
    if (this.isForced(event, cause)) this.#rejections.add(`${member}/${event.index}`);
    else this.#rejections.delete(`${member}/${event.index}`);
  }

  /** Returns the user's decision about a delivered message, if there was one. */
  decisionOn(delivery: EventId): DecisionName | undefined {
    return this.#delivered.get(delivery)?.does;
  }

  /** Returns whether the user's decision, and not a rule, produced a Raft event. */
  isForced(event: RaftEvent, cause: EventId): boolean {
    const choice = this.#delivered.get(cause);
    if (choice === undefined) return false;
    if (event.type === 'leader-found') return (choice.term ?? event.term) < event.term;
    if (event.type === 'became-follower')
      return choice.does === 'step-down' && event.reason === 'election-lost';
    return FORCED_BY[event.type]?.includes(choice.does) === true;
  }

  /** Returns whether a fact reports a response that the user chose for another member. */
  isForcedResponse(fact: FeedEvent): boolean {
    if (fact.type === 'acknowledged') return this.lacks(fact.from, fact.index);
    return fact.type === 'append-refused' && this.#rejections.has(`${fact.from}/${fact.index}`);
  }

  /** Returns whether a decision made the leader count an entry that a member did not store. */
  lacks(member: string, index: number): boolean {
    const range = this.#unstored.get(member);
    return range !== undefined && range.first <= index && index <= range.last;
  }
}
