/**
 * Plain data describing an incident: a lane of role spans for each member, timestamped events, and
 * how certain each is.
 */

import type { ClockShift } from '#analysis/incident/log/clocks.ts';
import type { FileCount } from '#analysis/incident/log/read-logs.ts';
import type { LoggedRole } from '#analysis/incident/log/log-event.ts';
import type { LineRef } from '#analysis/logs/log-file.ts';

export type EventKind =
  | 'leader'
  | 'start'
  | 'kill'
  | 'stop'
  | 'cut'
  | 'heal'
  | 'freeze'
  | 'thaw'
  /** The member is frozen or cut off, and the logs do not show which. `heal` ends it. */
  | 'silent'
  | 'member-add'
  | 'member-remove'
  | 'member-promote'
  | 'alarm'
  | 'disk-slow';

/** An incident event. Times are Unix milliseconds, aligned to one clock. */
export interface IncidentEvent {
  readonly what: EventKind;
  readonly member: string;
  readonly at: number;
  /** Bounds on the event's time. Infinite where the logs give no bound. */
  readonly from: number;
  readonly to: number;
  /** Whether the logs only suggest it and another explanation is possible. */
  readonly isSuggested: boolean;
  /** Members whose logs report it. */
  readonly toldBy: readonly string[];
  /** The first few supporting lines. */
  readonly lines: readonly LineRef[];
  /** For `leader` events. */
  readonly term?: number;
  readonly alarm?: string;
  readonly state?: 'raised' | 'disarmed';
  readonly isLearner?: boolean;
  /** For `stop` events: whether the process exited with a panic or fatal error. */
  readonly isCrash?: boolean;
  /** For `start` events: whether it used `--force-new-cluster`, which drops all other members. */
  readonly isForced?: boolean;
  /** For `disk-slow` events: the end time. */
  readonly until?: number;
  /** For `freeze` events: for how many milliseconds it held no election without a leader. */
  readonly silence?: number;
  /** For `kill` events: whether `at` is only the middle between `from` and `to`. */
  readonly isTimeGuessed?: boolean;
}

/** Returns the peers that still received the vote requests of a partitioned member. */
export const heardBy = ({ what, member, toldBy }: IncidentEvent): readonly string[] =>
  what === 'cut' && toldBy.includes(member) ? toldBy.filter((one) => one !== member) : [];

/** Returns the shortest `silence` of some events, if all of them have one. */
export function commonSilence(events: readonly IncidentEvent[]): number | undefined {
  const shortest = Math.min(...events.map(({ silence = NaN }) => silence));
  return Number.isFinite(shortest) ? shortest : undefined;
}

/** A member's role or state over a period. */
export interface RoleSpan {
  readonly role: LoggedRole | 'down' | 'cut' | 'frozen' | 'silent';
  readonly term: number;
  readonly from: number;
  readonly to: number;
  /** Whether the logs only suggest that it was down, partitioned, frozen or silent. */
  readonly isSuggested: boolean;
}

export interface MemberRoleLane {
  readonly member: string;
  /** Whether this member's own log was provided. */
  readonly hasLog: boolean;
  readonly spans: readonly RoleSpan[];
}

/** An election attempt, or several consecutive ones with the same outcome. */
export interface ElectionAttempt {
  readonly member: string;
  /** The term that the member campaigned for. */
  readonly term: number;
  readonly from: number;
  readonly to: number;
  readonly tries: number;
  /**
   * Reasons for losing:
   * - `behind`: its log lacks entries that others have.
   * - `leader`: others were still in contact with a leader.
   * - `taken`: others had already voted for a different candidate.
   * - `alone`: no member responded.
   */
  readonly outcome: 'won' | 'behind' | 'leader' | 'taken' | 'alone' | 'unknown';
  readonly lines: readonly LineRef[];
}

/**
 * The likely cause of a leader change. `leader` is the previous one, and is undefined if it was
 * elected before the logs start and no line names it.
 */
export type ElectionCause =
  /** The logs show the cluster's first start. */
  | { readonly type: 'first' }
  /** Terms restarted because the data was restored from a snapshot or lost. */
  | { readonly type: 'anew' }
  | { readonly type: 'forced'; readonly by: string }
  | { readonly type: 'killed'; readonly leader: string | undefined }
  | {
      readonly type: 'stopped';
      readonly leader: string | undefined;
      readonly isHandedOver: boolean;
    }
  | { readonly type: 'crashed'; readonly leader: string }
  | { readonly type: 'removed'; readonly leader: string }
  | { readonly type: 'cut'; readonly leader: string }
  | { readonly type: 'frozen'; readonly leader: string }
  /** The leader is frozen or cut off, and the logs do not show which. */
  | { readonly type: 'went-silent'; readonly leader: string }
  | { readonly type: 'slow-disk'; readonly leader: string }
  /** The leader was healthy, but too many other members were down. */
  | { readonly type: 'no-majority'; readonly leader: string }
  /** The leader lost its quorum, and no log shows its followers running. */
  | {
      readonly type: 'silent-followers';
      readonly leader: string;
      readonly followers: readonly string[];
      /** For how many milliseconds their own logs show that they held no election. */
      readonly silence: number | undefined;
    }
  | { readonly type: 'handed-over'; readonly leader: string }
  /** A previously isolated member returned with a higher term. */
  | { readonly type: 'disturbed'; readonly leader: string; readonly by: string }
  | { readonly type: 'silent'; readonly leader: string | undefined };

export interface LeaderChange {
  readonly term: number;
  readonly leader: string;
  readonly at: number;
  readonly cause: ElectionCause;
  /** The lines showing the cause and the election. */
  readonly lines: readonly LineRef[];
  /** If false, the cause is proven. */
  readonly isSuggested: boolean;
}

export interface Incident {
  readonly files: readonly FileCount[];
  readonly clocks: readonly ClockShift[];
  readonly lanes: readonly MemberRoleLane[];
  /** In time order. */
  readonly events: readonly IncidentEvent[];
  readonly elections: readonly ElectionAttempt[];
  readonly successions: readonly LeaderChange[];
  /** In milliseconds, as logged by the members, or etcd's default. */
  readonly electionTimeout: number;
  readonly version: string | undefined;
  /** The cluster's members at the start of the logs. */
  readonly initial: readonly string[];
  readonly from: number;
  readonly to: number;
}
