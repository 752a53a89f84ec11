/**
 * Explanations as typed facts, derived from the trace and member status and linked to their events.
 * The message catalogs turn them into sentences, so the page needs no logic of its own. Members,
 * clients and keys are identified by name, and times are in virtual µs.
 */

import type { DiskProblem } from '#base/process-status.ts';
import type { ElectionFact } from '#protocol/explain/election-facts.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { MemberRole, MessageView } from '#protocol/frame.ts';
import type { Obstacle } from '#protocol/request-record.ts';

/**
 * Why a member receives nothing from another. `lost`: the last message did not arrive. `missed`: it
 * arrived while the member was down. `unknown`: the trace does not say.
 */
export type SilenceReason =
  | 'dead'
  | 'removed'
  | 'crashed'
  | 'frozen'
  | 'cut'
  | 'lost'
  | 'missed'
  | 'not-leading'
  | 'unknown';

/** Why a candidate has no response from a voter. `unknown` means only that the request was sent. */
export type BallotReason =
  | Exclude<SilenceReason, 'not-leading' | 'removed'>
  | 'on-the-way'
  | 'not-asked';

/** Why a voter has not acknowledged an entry. */
export type MissingReason =
  | 'dead'
  | 'crashed'
  | 'frozen'
  | 'cut'
  | 'on-the-way'
  | 'saving'
  | 'snapshot'
  | 'behind'
  | 'unanswered'
  | 'lost'
  | 'missed';

/** Why a member did not receive an entry along with the others. */
export type CatchUpFault = 'down' | 'frozen' | 'cut';

/** Index and term of a log entry. */
export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

/** The subject of an explanation. */
export type WhyQuestion =
  | { readonly type: 'no-leader'; readonly electing: readonly string[] }
  | { readonly type: 'leads'; readonly leader: string; readonly term: number }
  | { readonly type: 'booting' }
  | {
      readonly type: 'member';
      readonly member: string;
      readonly state:
        | MemberRole
        | 'stale-leader'
        | 'leaderless'
        | 'behind'
        | 'unacknowledged'
        | 'dead'
        | 'crashed'
        | 'frozen';
      /** Set if it exited because it was removed from the cluster. */
      readonly isRemoved?: true;
      readonly term: number;
      /** The leader that it follows. */
      readonly lead: string | undefined;
    }
  | {
      readonly type: 'entry';
      readonly member: string;
      readonly index: number;
      readonly term: number;
      readonly state: 'committed' | 'uncommitted' | 'not-known-committed' | 'gone';
    }
  | {
      readonly type: 'request';
      readonly label: string;
      readonly member: string | undefined;
      /** `streams` and `closed` apply to long-lived calls, such as watches. */
      readonly state: 'waiting' | 'done' | 'failed' | 'given-up' | 'streams' | 'closed';
    }
  | {
      readonly type: 'message';
      readonly kind: MessageView['kind'];
      readonly from: string;
      readonly to: string;
      readonly state: 'travels' | 'arrived' | 'lost';
    }
  | {
      readonly type: 'event';
      readonly item: FeedItem;
      /** Set if the event's fault has ended. */
      readonly isPast?: true;
    }
  | {
      readonly type: 'repair';
      /** The leader, if it outlasted the repair. */
      readonly keptLeader: string | undefined;
      /** The member, if the repair did nothing but start it. */
      readonly started: string | undefined;
    }
  | {
      readonly type: 'link';
      readonly from: string;
      readonly to: string;
      readonly state: 'cut' | 'changed' | 'whole';
    }
  | { readonly type: 'client'; readonly client: string }
  | { readonly type: 'key'; readonly key: string }
  | { readonly type: 'lease'; readonly lease: string }
  | {
      readonly type: 'watch';
      readonly client: string;
      readonly label: string;
      readonly state: 'open' | 'cancelled';
    }
  | { readonly type: 'term'; readonly term: number }
  /** The event predates the retained history. */
  | { readonly type: 'forgotten' };

/** A single fact in an explanation. */
export type WhyFact =
  /** An event from the feed. */
  | { readonly type: 'happened'; readonly item: FeedItem }
  | {
      readonly type: 'message';
      readonly kind: MessageView['kind'];
      readonly from: string;
      readonly to: string;
      readonly state: 'travels' | 'arrived' | 'lost';
      /** Transit time, or undefined while in flight. */
      readonly micros: number | undefined;
      readonly loss: 'cut' | 'loss' | 'dead' | 'tls' | 'dropped' | undefined;
    }
  | ElectionFact
  | {
      readonly type: 'asked-to-campaign';
      readonly member: string;
      readonly by: 'user' | 'leader';
    }
  | {
      readonly type: 'last-heard';
      readonly member: string;
      readonly leader: string;
      readonly before: number;
      readonly hadOlderTerm?: boolean;
    }
  | { readonly type: 'never-heard'; readonly member: string }
  | {
      readonly type: 'silent';
      readonly member: string;
      readonly to: string;
      readonly reason: SilenceReason;
    }
  | {
      readonly type: 'pre-vote-won';
      readonly member: string;
      readonly granted: number;
      readonly voters: number;
    }
  | {
      readonly type: 'ballot';
      readonly voter: string;
      readonly candidate: string;
      readonly granted: boolean;
      readonly pre: boolean;
      /** Set if the voter sent no response, because of its leader's lease. */
      readonly isIgnored?: true;
    }
  | {
      readonly type: 'no-ballot';
      readonly voter: string;
      readonly candidate: string;
      readonly reason: BallotReason;
    }
  | {
      readonly type: 'voted-for';
      readonly voter: string;
      readonly votedFor: string;
      readonly term: number;
    }
  | {
      readonly type: 'compared-logs';
      readonly voter: string;
      readonly own: LogPosition;
      readonly candidate: string;
      readonly theirs: LogPosition;
      readonly behind: boolean;
    }
  | {
      readonly type: 'in-lease';
      /** Set if the request was for the leader's own term, and so was not ignored. */
      readonly isRejected?: true;
      readonly voter: string;
      readonly leader: string | undefined;
      readonly micros: number | undefined;
    }
  | { readonly type: 'older-term'; readonly from: string; readonly own: number }
  | {
      readonly type: 'newer-term';
      readonly from: string;
      readonly term: number;
      readonly own: number;
      readonly kind: MessageView['kind'] | undefined;
    }
  | {
      readonly type: 'quorum-check';
      readonly member: string;
      readonly active: readonly string[];
      readonly needed: number;
      readonly of: number;
    }
  | { readonly type: 'no-quorum-check'; readonly member: string }
  | { readonly type: 'will-step-down'; readonly member: string; readonly micros: number }
  | {
      readonly type: 'claims';
      readonly member: string;
      readonly hears: readonly string[];
      readonly term: number;
    }
  | {
      readonly type: 'follows';
      readonly member: string;
      readonly leader: string;
      readonly term: number;
    }
  | {
      readonly type: 'holders';
      readonly index: number;
      readonly holders: readonly string[];
      readonly needed: number;
      readonly of: number;
    }
  | {
      readonly type: 'missing-ack';
      readonly index: number;
      readonly leader: string;
      readonly voter: string;
      readonly reason: MissingReason;
      readonly match: number;
    }
  | {
      readonly type: 'own-term-rule';
      readonly index: number;
      readonly entryTerm: number;
      readonly leaderTerm: number;
    }
  | { readonly type: 'covered-by-own-term'; readonly index: number; readonly term: number }
  | {
      readonly type: 'other-leader';
      readonly leader: string;
      readonly term: number;
      readonly index: number;
    }
  | {
      readonly type: 'will-be-replaced';
      readonly leader: string;
      readonly index: number;
      readonly ownTerm: number;
      readonly theirTerm: number | undefined;
    }
  | {
      readonly type: 'commit-unknown';
      readonly member: string;
      readonly leader: string;
      readonly commit: number;
    }
  | {
      readonly type: 'not-applied';
      readonly member: string;
      readonly index: number;
      readonly applied: number;
    }
  | {
      readonly type: 'log-mismatch';
      readonly follower: string;
      readonly leader: string;
      readonly index: number;
      readonly leaderTerm: number;
      readonly ownTerm: number;
    }
  | {
      readonly type: 'backs-up';
      readonly leader: string;
      readonly follower: string;
      readonly to: number;
    }
  | {
      readonly type: 'conflict';
      readonly member: string;
      readonly index: number;
      readonly ownTerm: number;
      readonly newTerm: number;
    }
  | {
      readonly type: 'fell-behind';
      readonly member: string;
      readonly index: number;
      readonly fault: CatchUpFault;
    }
  /** The member received entries `first` to `last`, or a snapshot if `first` is undefined. */
  | {
      readonly type: 'caught-up';
      readonly member: string;
      readonly leader: string;
      readonly first: number | undefined;
      readonly last: number;
      readonly after: CatchUpFault | undefined;
    }
  | { readonly type: 'never-committed'; readonly index: number }
  | {
      readonly type: 'commit-learned';
      readonly member: string;
      readonly leader: string;
      readonly index: number;
    }
  | {
      readonly type: 'needs-snapshot';
      readonly member: string;
      readonly next: number;
      readonly first: number;
    }
  | {
      readonly type: 'behind';
      readonly member: string;
      readonly by: number;
      readonly match: number;
      readonly last: number;
      readonly state: 'probe' | 'replicate' | 'snapshot';
    }
  | {
      readonly type: 'alive';
      readonly up: readonly string[];
      readonly down: readonly string[];
      /** Why they are not running, unless all were simply stopped. */
      readonly faults?: readonly Obstacle[];
      readonly needed: number;
      readonly of: number;
    }
  /** Running voters grouped by side of a partition, where no side has a quorum. */
  | {
      readonly type: 'split';
      readonly sides: readonly (readonly string[])[];
      readonly needed: number;
    }
  /**
   * Running voters on this member's side of a partition. They lack a quorum, while another side has
   * one.
   */
  | {
      readonly type: 'minority-side';
      readonly member: string;
      readonly side: readonly string[];
      readonly needed: number;
      readonly of: number;
    }
  | { readonly type: 'leads-elsewhere'; readonly leader: string; readonly term: number }
  | { readonly type: 'split-vote'; readonly term: number; readonly candidates: readonly string[] }
  | { readonly type: 'next-timeout'; readonly member: string; readonly micros: number }
  | { readonly type: 'blocked'; readonly from: string; readonly to: string }
  | {
      readonly type: 'link-setting';
      readonly from: string;
      readonly to: string;
      readonly setting: string;
    }
  /** A repair ended a fault that began before the retained history. */
  | { readonly type: 'fault-forgotten' }
  | { readonly type: 'by-chance'; readonly from: string; readonly to: string }
  | { readonly type: 'dropped-by-user' }
  /** The user decided how `member` handled a message. */
  | {
      readonly type: 'chosen-by-user';
      readonly member: string;
      readonly from: string;
      readonly isIgnored: boolean;
    }
  | { readonly type: 'inbox-full'; readonly member: string }
  /** `call` is the event that opened the request's call. */
  | {
      readonly type: 'obstacle';
      readonly obstacle: Obstacle;
      readonly call: number;
      readonly hasEnded: boolean;
    }
  | { readonly type: 'held-by-network'; readonly client: string; readonly member: string }
  | { readonly type: 'committed-after-heal'; readonly member: string; readonly leader: string }
  | { readonly type: 'got-read-index'; readonly member: string; readonly index: number }
  | { readonly type: 'waits-for-leader'; readonly member: string }
  /**
   * The member is up but has not yet published itself through the log. Until it does, `held` client
   * inputs are waiting.
   */
  | {
      readonly type: 'not-serving';
      readonly member: string;
      readonly waitsFor: 'leader' | 'publishing';
      readonly held: number;
    }
  | {
      readonly type: 'forwarded-to';
      readonly member: string;
      readonly leader: string;
      readonly arrived: boolean;
    }
  | {
      readonly type: 'waits-for-read-index';
      readonly member: string;
      readonly leader: string | undefined;
    }
  | {
      readonly type: 'waits-to-apply';
      readonly member: string;
      readonly index: number;
      readonly applied: number;
    }
  | { readonly type: 'answer-on-the-way'; readonly member: string; readonly client: string }
  | { readonly type: 'streams' }
  | { readonly type: 'local-read' }
  | { readonly type: 'no-timeout' }
  | { readonly type: 'error'; readonly text: string; readonly effect: 'none' | 'unknown' }
  | { readonly type: 'deadline'; readonly client: string; readonly effect: 'none' | 'unknown' }
  | { readonly type: 'not-connected'; readonly client: string; readonly endpoint: string }
  | { readonly type: 'connection-broke'; readonly effect: 'none' | 'unknown' }
  | { readonly type: 'stream-needs-leader'; readonly member: string }
  | {
      readonly type: 'watch-from';
      readonly member: string;
      readonly key: string;
      readonly revision: number;
    }
  | { readonly type: 'compacted'; readonly member: string; readonly revision: number }
  | { readonly type: 'closed-by-client'; readonly client: string }
  | { readonly type: 'server-refused'; readonly text: string }
  | { readonly type: 'crash'; readonly member: string; readonly reason: string }
  | { readonly type: 'loading'; readonly member: string }
  | { readonly type: 'disk-unusable'; readonly member: string; readonly problem: DiskProblem }
  /** An fsync's duration, so far unless it is done. */
  | {
      readonly type: 'slow-disk';
      readonly member: string;
      readonly micros: number;
      readonly isDone: boolean;
    }
  | { readonly type: 'restart-helps'; readonly member: string }
  | { readonly type: 'removed'; readonly member: string }
  | {
      readonly type: 'key-state';
      readonly key: string;
      readonly value: string | undefined;
      readonly revision: number;
      readonly version: number;
      readonly member: string;
    }
  | {
      readonly type: 'lease-state';
      readonly lease: string;
      readonly member: string;
      readonly ttlSeconds: number;
      readonly leftMicros: number | undefined;
      readonly keys: readonly string[];
    }
  | { readonly type: 'lease-gone'; readonly lease: string; readonly member: string };

/** A fact and its event. Selecting it navigates to the event. */
export interface WhyReason {
  readonly fact: WhyFact;
  /** Trace event ID, or 0 if the fact describes a state. */
  readonly event: number;
  /** Time of the event, or undefined if there is none. */
  readonly at: number | undefined;
  /**
   * Time (virtual µs) whose state the fact describes. If undefined, it describes the state at, or
   * events up to, the displayed time.
   */
  readonly of: number | undefined;
  /** Set if the fact is an earlier state or a fault's event, unless the fault is still active. */
  readonly isPast?: true;
}

export interface WhyExplanation {
  readonly question: WhyQuestion;
  /** Reasons, starting with the cause. */
  readonly reasons: readonly WhyReason[];
  /** Causal chain of the event, most immediate cause first. */
  readonly chain: readonly WhyReason[];
}

/** Causes and effects of an event, using the same IDs as feed items, messages and flights. */
export interface RelatedEvents {
  readonly causes: readonly number[];
  readonly effects: readonly number[];
  /** Log entries written by these events. */
  readonly entries: readonly RelatedEntry[];
  /** Times of these events, deduplicated per side. */
  readonly instants: readonly RelatedTime[];
}

export type RelatedSide = 'cause' | 'effect';

/** A log entry on the causal path. */
export interface RelatedEntry extends LogPosition {
  readonly member: string;
  readonly side: RelatedSide;
}

/** Time (virtual µs) of an event on the causal path. */
export interface RelatedTime {
  readonly at: number;
  readonly side: RelatedSide;
}
