/** What waits in a member: for entries to be applied, for a lease, for another leader. Plain data. */

import type { Bytes } from '#base/bytes.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { EventId, LogIndex, NodeId, SimTime } from '#base/brand.ts';

/** Entries committed together. Plain data. */
export interface ApplyJob {
  readonly entries: readonly Entry[];
  /** What the core is told when they are applied (asynchronous storage). */
  readonly responses: readonly Message[];
  readonly cause: EventId;
  readonly since: SimTime;
}

/** A call that waits until `target` leads. */
export interface LeaderTransfer {
  readonly call: CallId;
  readonly target: NodeId;
  readonly startedAt: SimTime;
  /** When the member looks again. */
  readonly lookAt: SimTime;
}

export type LeaseQuestion =
  | { readonly type: 'renew'; readonly id: bigint }
  | { readonly type: 'remaining'; readonly id: bigint; readonly withKeys: boolean };

/** What the leader knows of a lease. */
export type LeaseFact =
  | { readonly type: 'renewed'; readonly id: bigint; readonly ttl: bigint }
  | {
      readonly type: 'remaining';
      readonly id: bigint;
      readonly ttl: bigint;
      readonly granted: bigint;
      readonly keys: readonly Bytes[];
    };

/** Who asks: a member, for a call of a client of its own. */
export interface Asker {
  readonly from: NodeId;
  readonly call: CallId;
}

/** A question that waits until what was committed when it came is applied here. */
export interface LeaseWait extends Asker {
  readonly question: LeaseQuestion;
  readonly index: LogIndex;
  /** Given up then (etcd's applyTimeout). */
  readonly deadline: SimTime;
}

/** A call that waits for the leader's word. */
export interface ForwardedCall {
  readonly call: CallId;
  readonly deadline: SimTime;
  /** What is asked of the leader about a lease, and whether the present one was asked. */
  readonly question?: LeaseQuestion;
  readonly isSent?: boolean;
  /** The learner that the leader was asked to promote. */
  readonly promote?: NodeId;
}
