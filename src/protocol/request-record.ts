/**
 * The record of one of the user's requests, which the caption, Events, the Client panel, the figure
 * and "Why?" put into words. Checkpoints store these fields.
 */

import type { ApplyProblem } from '#base/apply-problem.ts';
import type { DiskProblem } from '#base/process-status.ts';

export type FailureKind =
  | 'timed-out'
  /** The connection could not be established. */
  | 'refused'
  | 'disconnected'
  /** A member responded with an error. */
  | 'rejected'
  /** A member ended a watch. */
  | 'canceled'
  /** The user interrupted the command. */
  | 'stopped';

/** Why a member is not running. `stopped` covers a kill and a member that has not started. */
export type DownCause = DiskProblem | 'removed' | 'crashed' | 'stopped';

/** What holds up a request, a heartbeat or a vote. `member`, `from` and `to` are names. */
export type Obstacle =
  /** `isLeader` is set if the member is not the request's own, but the leader that it needed. */
  | {
      readonly type: 'down';
      readonly member: string;
      readonly cause: DownCause;
      readonly isLeader?: true;
    }
  | { readonly type: 'frozen'; readonly member: string; readonly isLeader?: true }
  | {
      readonly type:
        | 'no-leader'
        /** The client's link to the member is cut. */
        | 'unreachable'
        /** The member has started, and serves no clients until it has reached a leader. */
        | 'not-serving'
        /** Too few voters are running. */
        | 'majority-down'
        /** Another member reaches a majority, but cut links separate this one from it. */
        | 'cut-off'
        /** The member cannot reach a majority, because no side has one or for several reasons. */
        | 'no-quorum'
        /** The member's term changed during the request. */
        | 'leader-changed'
        | 'slow-disk'
        | 'over-quota';
      readonly member: string;
    }
  /** Only explanations of elections state the rate. */
  | { readonly type: 'clock-rate'; readonly member: string; readonly rate?: number }
  | {
      readonly type: 'cut-link' | 'lossy-link' | 'slow-link';
      readonly from: string;
      readonly to: string;
    }
  | {
      /** A partition separates them, or the member's forwarded proposal has not arrived. */
      readonly type: 'leader-unreachable' | 'forward-lost';
      readonly member: string;
      readonly leader: string;
    }
  | { readonly type: 'error'; readonly text: string };

export const isPlainStop = (obstacle: Obstacle): boolean =>
  obstacle.type === 'down' && obstacle.cause === 'stopped';

/** What became of a failed write, which the run shows but the client never learns. */
export interface WriteResult {
  /** `unlogged` means that it never entered a log, and nothing can deliver it anymore. */
  readonly type: 'committed' | 'lost' | 'unlogged';
  /** Its log entry, unless the leader crashed while appending it. */
  readonly entry?:
    | { readonly member: string; readonly index: number; readonly term: number }
    | undefined;
  readonly problem?: ApplyProblem | undefined;
}

export interface OutdatedRead {
  /** The cluster's latest revision when the read was served. */
  readonly latest: number;
  /** Whether the result differs at that revision. False if the two could not be compared. */
  readonly isCertain: boolean;
}

type RequestState =
  /** The request has no timeout. */
  | { readonly type: 'request-waiting' }
  /** Its stream has opened after such a wait. */
  | { readonly type: 'request-resumed' }
  | { readonly type: 'request-failed'; readonly kind: FailureKind; readonly isWrite?: boolean }
  | { readonly type: 'write-settled'; readonly kind: FailureKind; readonly result: WriteResult }
  | ({ readonly type: 'read-stale'; readonly member: string } & OutdatedRead);

/** The latest state of a request that did not simply succeed. The feed lists each one. */
export type RequestRecord = RequestState & {
  /** The command, such as `put fruit pear`. */
  readonly label: string;
  readonly reason: Obstacle | undefined;
};

export interface RecordedRequest {
  readonly member: string | undefined;
  /** The trace event that opened its call, or 0 if that is unknown. */
  readonly id: number;
  /** When the record took this state, in virtual µs. */
  readonly at: number;
  readonly fact: RequestRecord;
}

const RECORD_TYPES: ReadonlySet<string> = new Set<RequestRecord['type']>([
  'request-waiting',
  'request-resumed',
  'request-failed',
  'write-settled',
  'read-stale',
]);

export const isRequestRecord = (fact: { readonly type: string }): fact is RequestRecord =>
  RECORD_TYPES.has(fact.type);
