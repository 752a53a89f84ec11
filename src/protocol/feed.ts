/**
 * Typed facts for the event feed, the timeline and the Events tab, each with the IDs of its trace
 * event and its cause. They contain no prose; the message catalogs turn them into sentences.
 */

import type { RequestRecord } from '#protocol/request-record.ts';
import type { ActionEvent } from '#protocol/action-event.ts';
import type { ViolationText } from '#protocol/violation-messages.ts';

/**
 * Fields common to all feed items. `at` is in µs, `member` is where the event occurred, and `term`
 * is that member's term at the time.
 */
export interface FeedBase {
  /** Increases over the run and determines the feed order. */
  readonly seq: number;
  readonly id: number;
  readonly cause: number;
  readonly at: number;
  readonly member: string | undefined;
  readonly term: number | undefined;
  /** Set if the user made this decision for a member. The fact's reason then does not apply. */
  readonly isChosen?: true;
}

/** What caused or preceded an election that was not an ordinary one. */
export type ElectionPrelude =
  | { readonly type: 'split-vote' }
  | { readonly type: 'log-behind' | 'returning-member'; readonly member: string };

export type FeedEvent =
  /**
   * `skipped` means that etcd fast-forwarded ticks at startup, so less time passed than `ticks`
   * suggests.
   */
  | {
      readonly type: 'election-timeout';
      readonly afterMicros: number;
      readonly ticks: number;
      readonly skipped: boolean;
    }
  | { readonly type: 'became-follower'; readonly lead: string | undefined }
  | { readonly type: 'became-pre-candidate' }
  | { readonly type: 'became-candidate' }
  | {
      readonly type: 'became-leader';
      readonly votes: number;
      readonly voters: number;
      readonly after?: ElectionPrelude;
    }
  | {
      readonly type: 'stepped-down';
      /** `rejected` means that the higher term came with `byMember`'s rejection of a request. */
      readonly reason: 'quorum-lost' | 'higher-term' | 'rejected' | 'removed';
      readonly byMember: string | undefined;
      readonly newTerm: number | undefined;
      /** Set if `play timeout --step-down` made the quorum check fail. */
      readonly isForced?: true;
    }
  /** The member rejected a message of type `kind`, which `to` sent as the leader of `staleTerm`. */
  | {
      readonly type: 'leader-refused';
      readonly to: string;
      readonly kind: string;
      readonly staleTerm: number;
      readonly ownTerm: number;
    }
  | { readonly type: 'vote-granted'; readonly to: string; readonly pre: boolean }
  | {
      readonly type: 'vote-refused';
      readonly to: string;
      readonly pre: boolean;
      readonly reason: 'already-voted' | 'log-behind' | 'lease' | 'lower-term';
      readonly votedFor: string | undefined;
      /** For `lease`, the leader that the voter heard from recently. */
      readonly leader?: string | undefined;
      /** For `lease`, set if the request was for the leader's own term, and so got a response. */
      readonly isRejected?: true;
    }
  | {
      readonly type: 'appended';
      readonly index: number;
      readonly count: number;
      readonly label: string;
    }
  | {
      readonly type: 'replicated';
      readonly index: number;
      readonly count: number;
      readonly to: readonly string[];
    }
  | { readonly type: 'acknowledged'; readonly index: number; readonly from: string }
  /**
   * `hint` is the index at which the follower suggests retrying. `missing` is true if the index is
   * outside its log, or undefined if that is no longer known.
   */
  | {
      readonly type: 'append-refused';
      readonly index: number;
      readonly hint: number;
      readonly from: string;
      readonly missing: boolean | undefined;
    }
  | {
      readonly type: 'truncated';
      readonly from: number;
      readonly existingTerm: number;
      readonly newTerm: number;
    }
  | {
      readonly type: 'committed';
      readonly index: number;
      /** Absent in older checkpoints, and if a broken rule or the user may commit an older term. */
      readonly entryTerm?: number;
      readonly holders: readonly string[];
      /** One of the holders that lacks the entry, and counts only because of the user's choice. */
      readonly unstoredOn?: string;
    }
  | {
      readonly type: 'applied';
      readonly index: number;
      /** Absent in older checkpoints. */
      readonly entryTerm?: number;
      readonly label: string;
      readonly revision: number;
    }
  | { readonly type: 'saved'; readonly bytes: number; readonly lastIndex: number }
  | { readonly type: 'forwarded'; readonly to: string; readonly label: string }
  | { readonly type: 'request'; readonly client: string; readonly label: string }
  /** A success of the user's has the ID of the member's response, but the time of its arrival. */
  | {
      readonly type: 'answered';
      readonly client: string;
      readonly label: string;
      readonly ok: boolean;
      readonly error: string;
      readonly revision: number;
      /** Set if the call is only a part of its command, as for `lock`. */
      readonly mayStillFail?: true;
      /** Whether the call proposed a put, a delete or a transaction. */
      readonly isKeyWrite?: boolean;
    }
  | RequestRecord
  | {
      readonly type: 'watch-created';
      readonly client: string;
      readonly label: string;
      readonly startRevision: number;
    }
  | {
      readonly type: 'watch-fired';
      readonly client: string;
      readonly revision: number;
      readonly events: number;
    }
  | { readonly type: 'watch-cancelled'; readonly client: string; readonly reason: string }
  /** `key` is the first of the keys that were deleted with it, or '' if it had none. */
  | { readonly type: 'lease-expired'; readonly key: string }
  | { readonly type: 'snapshot-sent'; readonly to: string; readonly index: number }
  | { readonly type: 'snapshot-applied'; readonly index: number }
  | { readonly type: 'log-compacted'; readonly index: number }
  | {
      readonly type: 'recovered';
      readonly entries: number;
      readonly lastIndex: number;
      readonly commit: number;
    }
  | { readonly type: 'started'; readonly incarnation: number }
  | { readonly type: 'killed'; readonly powerLoss: boolean }
  | { readonly type: 'frozen' }
  | { readonly type: 'thawed' }
  | { readonly type: 'wiped' }
  | { readonly type: 'crashed'; readonly reason: string }
  /** The member shut down cleanly on its own. */
  | { readonly type: 'stopped'; readonly reason: string }
  /**
   * The member will crash the next time it reaches this crash point. An empty `point` disarms it.
   */
  | { readonly type: 'crash-armed'; readonly point: string; readonly powerLoss: boolean }
  | { readonly type: 'crash-point'; readonly point: string; readonly powerLoss: boolean }
  /** `setting` is a space-separated list of `name=value`, as in the trace. */
  | { readonly type: 'disk-changed'; readonly setting: string }
  | { readonly type: 'clock-changed'; readonly setting: string }
  | { readonly type: 'timer-set'; readonly ticks: number }
  | { readonly type: 'client-changed'; readonly client: string; readonly blind: boolean }
  | { readonly type: 'retried'; readonly client: string; readonly endpoint: string }
  | { readonly type: 'partitioned'; readonly sides: readonly (readonly string[])[] }
  | { readonly type: 'healed' }
  | ActionEvent
  | {
      readonly type: 'link-changed';
      readonly from: string;
      readonly to: string;
      readonly setting: string;
    }
  | {
      readonly type: 'message-lost';
      readonly from: string;
      readonly to: string;
      readonly kind: string;
      readonly reason: 'cut' | 'loss' | 'dead' | 'tls' | 'dropped';
    }
  | { readonly type: 'command'; readonly line: string }
  | { readonly type: 'ticks-lost'; readonly count: number }
  | ({ readonly type: 'violated'; readonly property: string } & ViolationText);

export type FeedItem = FeedBase & { readonly fact: FeedEvent };

/** A marker or band on the timeline. Each band is a term and shows its leader's tenure. */
export type TimelineItem =
  | {
      readonly type: 'term';
      readonly term: number;
      readonly from: number;
      /** Set if the record breaks off. Otherwise, the term lasts until the next one starts. */
      readonly to?: number | undefined;
      readonly leader: string | undefined;
      /** Other leaders of the same term, in separate clusters or because a rule is broken. */
      readonly others?: readonly string[] | undefined;
      readonly leaderFrom: number | undefined;
      /** When the leader lost leadership, or undefined while it is still leader. */
      readonly leaderTo?: number | undefined;
    }
  | {
      readonly type: 'mark';
      readonly at: number;
      readonly kind:
        | 'election'
        | 'leader'
        | 'crash'
        | 'restart'
        | 'freeze'
        | 'thaw'
        | 'cut'
        | 'heal'
        | 'violation'
        | 'command';
      readonly label: string;
      /** Set on a `crash` if the member exited because it was removed. */
      readonly isRemoved?: true;
    };
