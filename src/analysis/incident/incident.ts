/**
 * What is known of an incident, as plain data: a drawing has a lane for each member, spans of roles in it, events at
 * instants, and how sure each of them is.
 */

import type { ClockShift } from '#analysis/incident/log/clocks.ts';
import type { LineRef } from '#analysis/incident/log/members.ts';
import type { FileCount } from '#analysis/incident/log/read-logs.ts';
import type { Role } from '#analysis/incident/log/sign.ts';

export type EventKind =
  | 'leader'
  | 'start'
  | 'kill'
  | 'stop'
  | 'cut'
  | 'heal'
  | 'freeze'
  | 'thaw'
  | 'member-add'
  | 'member-remove'
  | 'member-promote'
  | 'alarm'
  | 'disk-slow';

/** Times are milliseconds after 1970 in UTC, all by one clock. */
export interface IncidentEvent {
  readonly what: EventKind;
  readonly member: string;
  readonly at: number;
  /** It happened between these two; infinite where the logs leave it open. */
  readonly from: number;
  readonly to: number;
  /** The logs suggest it, and something else could look the same. */
  readonly isSuggested: boolean;
  /** Members whose logs tell it. */
  readonly toldBy: readonly string[];
  /** The lines that it rests on, the first of them. */
  readonly lines: readonly LineRef[];
  /** Of a leader. */
  readonly term?: number;
  readonly alarm?: string;
  readonly state?: 'raised' | 'disarmed';
  readonly isLearner?: boolean;
  /** Of a stop: the process ended with a panic or a fatal error. */
  readonly isCrash?: boolean;
  /** Of a start: with `--force-new-cluster`, which drops all other members. */
  readonly isForced?: boolean;
  /** When it was over: of a slow disk. */
  readonly until?: number;
}

/** What a member did for some time. */
export interface RoleSpan {
  readonly role: Role | 'down' | 'cut' | 'frozen';
  readonly term: number;
  readonly from: number;
  readonly to: number;
  /** The logs only suggest that it was down, cut off or frozen. */
  readonly isSuggested: boolean;
}

export interface Lane {
  readonly member: string;
  /** Whether a log of its own was given. */
  readonly hasLog: boolean;
  readonly spans: readonly RoleSpan[];
}

/** An attempt to become leader, or several in a row that ended alike. */
export interface Election {
  readonly member: string;
  /** The term that it was for. */
  readonly term: number;
  readonly from: number;
  readonly to: number;
  readonly tries: number;
  /**
   * `behind`: its log lacks entries that others have; `leader`: others still heard a leader; `taken`: their votes were
   * given to another; `alone`: nobody answered.
   */
  readonly outcome: 'won' | 'behind' | 'leader' | 'taken' | 'alone' | 'unknown';
  readonly lines: readonly LineRef[];
}

/** Why a leader was followed by another: the likely chain. */
export type ElectionCause =
  | { readonly type: 'first' }
  /** Terms begin again: the data were restored from a snapshot, or lost. */
  | { readonly type: 'anew' }
  | { readonly type: 'forced'; readonly by: string }
  | { readonly type: 'killed'; readonly leader: string }
  | { readonly type: 'stopped'; readonly leader: string; readonly isHandedOver: boolean }
  | { readonly type: 'crashed'; readonly leader: string }
  | { readonly type: 'removed'; readonly leader: string }
  | { readonly type: 'cut'; readonly leader: string }
  | { readonly type: 'frozen'; readonly leader: string }
  | { readonly type: 'slow-disk'; readonly leader: string }
  /** Nothing troubled the leader: too many of the others were gone. */
  | { readonly type: 'no-majority'; readonly leader: string }
  | { readonly type: 'handed-over'; readonly leader: string }
  /** A member that had been alone came back with a higher term. */
  | { readonly type: 'disturbed'; readonly leader: string; readonly by: string }
  | { readonly type: 'silent'; readonly leader: string };

export interface Succession {
  readonly term: number;
  readonly leader: string;
  readonly at: number;
  readonly cause: ElectionCause;
  /** The lines that tell the cause and the election. */
  readonly lines: readonly LineRef[];
  /** Without it the cause is proven. */
  readonly isSuggested: boolean;
}

export interface Incident {
  readonly files: readonly FileCount[];
  readonly clocks: readonly ClockShift[];
  readonly lanes: readonly Lane[];
  /** In order of time. */
  readonly events: readonly IncidentEvent[];
  readonly elections: readonly Election[];
  readonly successions: readonly Succession[];
  /** What the members say of themselves; etcd's defaults where they do not. Milliseconds. */
  readonly electionTimeout: number;
  readonly version: string | undefined;
  /** Members of the cluster as the logs begin. */
  readonly initial: readonly string[];
  readonly from: number;
  readonly to: number;
}
