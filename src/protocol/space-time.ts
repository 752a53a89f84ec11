/**
 * Activity between members and clients, for the space-time diagram. Plain data, with times in
 * virtual µs and members and clients identified by name.
 */

import type { ProcessStatus } from '#base/process-status.ts';
import type { MemberRole, MessageView } from '#protocol/frame.ts';

/** A message from one lane to another. */
export interface FlightRecord {
  /** ID of the event that sent it. */
  readonly id: number;
  readonly kind: MessageView['kind'];
  readonly from: string;
  readonly to: string;
  readonly sentAt: number;
  /** When it arrived or was lost. Undefined while in flight. */
  readonly endedAt: number | undefined;
  readonly lost: boolean;
  /** Term of a Raft message, or 0 for other messages. */
  readonly term: number;
  readonly entries: number;
  /** Description such as `put foo bar`. May be empty. */
  readonly label: string;
}

/** A member's role starting at time `at`. */
export interface RoleRecord {
  readonly lane: string;
  readonly at: number;
  readonly role: MemberRole;
  readonly term: number;
}

export interface LifeRecord {
  readonly lane: string;
  readonly at: number;
  readonly life: ProcessStatus;
  /** Set if the member exited because it was removed. */
  readonly isRemoved?: true;
}

/** A WAL write and its fsync. */
export interface SaveRecord {
  readonly lane: string;
  readonly from: number;
  /** Undefined while in progress. */
  readonly to: number | undefined;
}

/** Records that entries up to `index` were applied. */
export interface AppliedRecord {
  readonly lane: string;
  readonly at: number;
  readonly index: number;
}

export interface SpaceTimeData {
  /** Start of the retained history. If it is not 0, the first records give the state there. */
  readonly since: number;
  readonly members: readonly string[];
  readonly clients: readonly string[];
  /** Ordered by send time. */
  readonly flights: readonly FlightRecord[];
  readonly roles: readonly RoleRecord[];
  readonly lives: readonly LifeRecord[];
  readonly saves: readonly SaveRecord[];
  readonly applied: readonly AppliedRecord[];
}

/** Query for a range of the history. */
export interface HistoryQuery {
  /** Inclusive time range in virtual µs. */
  readonly from: number;
  readonly to: number;
  readonly heartbeats: boolean;
}
