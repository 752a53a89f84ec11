/**
 * Stages of a request's round trip, derived from the trace. Plain data, with times in virtual µs
 * and members and clients identified by name.
 */

export type LifecycleStageKind =
  /** From the client to its member. */
  | 'call'
  /** From a follower to the leader. */
  | 'forward'
  /** The leader appends the entry to its log. */
  | 'append'
  /** A WAL write and its fsync. */
  | 'save'
  /** From the leader to a follower. */
  | 'replicate'
  /** A follower's acknowledgment to the leader. */
  | 'acknowledge'
  /** A quorum has the entry. */
  | 'commit'
  /** The leader notifies a follower of the commit. */
  | 'tell'
  /** The committed entry waits to be applied. */
  | 'apply'
  /** A read requests a read index from the leader. */
  | 'read-index'
  /** From the member to the client. */
  | 'answer'
  /** A watcher is notified. */
  | 'watch';

export interface LifecycleStage {
  readonly kind: LifecycleStageKind;
  /** Where the stage took place or ended. */
  readonly lane: string;
  /** Sender, if the stage is a message. */
  readonly origin: string | undefined;
  readonly from: number;
  /** Undefined while in progress. */
  readonly to: number | undefined;
  /** Event that started the stage. */
  readonly event: number;
  readonly lost: boolean;
  /** Whether the response had to wait for this stage. */
  readonly decisive: boolean;
}

export type RequestOutcome = 'waiting' | 'done' | 'failed' | 'given-up';

/** A request in the retained history. */
export interface RequestSummary {
  /** The event that opened its call. */
  readonly id: number;
  readonly label: string;
  readonly client: string;
  readonly at: number;
  /** Time until the response arrived, or undefined while pending. */
  readonly micros: number | undefined;
  readonly outcome: RequestOutcome;
}

export interface RequestLifecycle extends RequestSummary {
  /** Member that received the request. */
  readonly member: string | undefined;
  /** Index of its log entry, or undefined for a read. */
  readonly entry: number | undefined;
  readonly error: string;
  readonly revision: number;
  /** Ordered by start time. */
  readonly stages: readonly LifecycleStage[];
}
