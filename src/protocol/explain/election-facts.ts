/** Facts that explain an election: its cause, the attempts that failed, and the win. */

import type { Obstacle } from '#protocol/request-record.ts';

/** What last reset an election timer. `peer` is the leader, the candidate or the term's sender. */
export type TimerStart = { readonly at: number } & (
  | { readonly by: 'leader' | 'vote' | 'higher-term'; readonly peer: string }
  | { readonly by: 'startup' | 'campaign' | 'follower' | 'user' }
);

/** How a leader was lost, and who the fact's `peers` are. */
export type LeaderLoss =
  | 'killed'
  | 'crashed'
  | 'stopped'
  | 'frozen'
  | 'removed'
  | 'restarted'
  /** By `play timeout --step-down`. */
  | 'forced'
  /** The members that missed its heartbeats. */
  | 'unheard'
  /** The voters that it could not reach. */
  | 'cut'
  /** The voters that were not running. */
  | 'quorum-lost'
  /** Its chosen successor. */
  | 'transferred'
  | 'shut-down'
  /** The member that sent it a higher term. */
  | 'deposed'
  /** The member that raised its term while it was cut off. */
  | 'returning-member';

/** Why a campaign failed. `unfinished` says only that too few votes arrived. */
export type CampaignFailure =
  | 'split-vote'
  | 'log-behind'
  | 'lease'
  /** The user decided against it, for a voter or for the candidate. */
  | 'chosen'
  | 'unreachable'
  /** The candidate stopped running. */
  | 'interrupted'
  /** A fault lost or delayed its votes. */
  | 'obstructed'
  /** The candidate saw a higher term. */
  | 'overtaken'
  | 'unfinished';

export type ElectionFact =
  | { readonly type: 'first-election'; readonly isAfterWipe?: true }
  | {
      readonly type: 'leader-lost';
      readonly leader: string;
      readonly term: number;
      readonly how: LeaderLoss;
      readonly peers: readonly string[];
      /** The cause, if `how` does not name it. */
      readonly faults?: readonly Obstacle[];
    }
  | {
      readonly type: 'campaigns-failed';
      readonly reason: CampaignFailure;
      /** In ascending order. Empty for pre-votes, which start no term. */
      readonly terms: readonly number[];
      readonly candidates: readonly string[];
      /** The members that refused or, for `unreachable`, the voters that were never running. */
      readonly peers: readonly string[];
      /** For `unreachable`, whether each campaign was cut off from a running voter. */
      readonly wasCut: boolean;
      /** Set if other terms may have failed too, so that listing these would mislead. */
      readonly isSample?: true;
      readonly faults?: readonly Obstacle[];
    }
  | { readonly type: 'voter-restarted'; readonly members: readonly string[] }
  | { readonly type: 'timers-aligned'; readonly members: readonly string[] }
  | {
      readonly type: 'timed-out';
      readonly member: string;
      readonly ticks: number;
      readonly micros: number;
      /** The time since `start` on the timeline, if the member's clock showed a different one. */
      readonly elapsed?: number;
      readonly skipped: boolean;
      readonly start?: TimerStart | undefined;
      /** Set if no other member started an election while this timer ran. */
      readonly isFirst?: boolean;
    }
  | {
      readonly type: 'majority';
      readonly member: string;
      /** The members whose votes it counted, usually including itself. */
      readonly voters: readonly string[];
      /** Those of them whose logs were less up to date than its own. */
      readonly behind: readonly string[];
      readonly needed: number;
      readonly of: number;
    }
  /** The leader has kept its term since before the repair in question. */
  | { readonly type: 'leader-kept'; readonly leader: string; readonly term: number };
