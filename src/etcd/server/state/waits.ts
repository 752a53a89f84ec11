/**
 * Pending work in a member: entries to apply, lease requests and leadership transfers. All plain
 * data.
 */

import type { Bytes } from '#base/bytes.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { EventId, LogIndex, NodeId, SimTime } from '#base/brand.ts';

/** A batch of entries committed together. */
export interface ApplyJob {
  readonly entries: readonly Entry[];
  /** Messages for the core once the entries are applied (asynchronous storage). */
  readonly responses: readonly Message[];
  readonly cause: EventId;
  readonly since: SimTime;
}

/** A call waiting for `target` to become leader. */
export interface LeaderTransfer {
  readonly call: CallId;
  readonly target: NodeId;
  readonly startedAt: SimTime;
  /** Time of the next poll. */
  readonly lookAt: SimTime;
}

export type LeaseQuery =
  | { readonly type: 'renew'; readonly id: bigint }
  | { readonly type: 'remaining'; readonly id: bigint; readonly withKeys: boolean };

/** The leader's result for a lease request. */
export type LeaseQueryResult =
  | { readonly type: 'renewed'; readonly id: bigint; readonly ttl: bigint }
  | {
      readonly type: 'remaining';
      readonly id: bigint;
      readonly ttl: bigint;
      readonly granted: bigint;
      readonly keys: readonly Bytes[];
    };

/** The member and client call that a request came from. */
export interface LeaseRequester {
  readonly from: NodeId;
  readonly call: CallId;
}

/** A lease request waiting for the applied index to reach the commit index at its arrival. */
export interface LeaseWait extends LeaseRequester {
  readonly question: LeaseQuery;
  readonly index: LogIndex;
  /** When the request times out (etcd's applyTimeout). */
  readonly deadline: SimTime;
}

/** A call waiting for the leader's response. */
export interface ForwardedCall {
  readonly call: CallId;
  deadline: SimTime;
  /** The lease request. */
  readonly question?: LeaseQuery;
  /** The learner to promote. */
  readonly promote?: NodeId;
  /** The member that has the request, if any. */
  sentTo?: NodeId | undefined;
  /** When to try again. Unset while it is sent, or queued behind a request of the same stream. */
  retryAt?: SimTime | undefined;
}
