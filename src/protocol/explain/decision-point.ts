/**
 * Types for "Find the point of no return": the outcomes that can be queried, the run to replay and
 * the result. Plain data, with times in virtual µs.
 */

import type { SafetyProperty } from '#protocol/safety.ts';

interface ViolationOutcome {
  readonly type: 'guarantee';
  readonly property: SafetyProperty;
}
/** The first leader in this term or a later one. */
interface ElectionOutcome {
  readonly type: 'leader';
  readonly member: string;
  readonly term: number;
}
interface EntryOutcome {
  readonly type: 'entry';
  readonly index: number;
  readonly term: number;
  readonly fate: 'kept' | 'lost';
}

/** An outcome of the displayed run. */
export type QueriedOutcome =
  | ViolationOutcome
  | ElectionOutcome
  | EntryOutcome
  /**
   * A client request that failed or was abandoned, identified by the event that opened its call.
   */
  | { readonly type: 'request'; readonly id: number; readonly label: string };

/** An outcome in a form that can be recognized in a different replay. */
export type ReplayedOutcome =
  | ViolationOutcome
  | ElectionOutcome
  | EntryOutcome
  | { readonly type: 'failed'; readonly process: string }
  | { readonly type: 'refused'; readonly client: string; readonly call: number };

/** Everything that a worker needs to replay the run. */
export interface DecisionPointInput {
  readonly outcome: ReplayedOutcome;
  /** An encoded run. */
  readonly spec: Uint8Array;
  /** Encoded checkpoint, or undefined to replay from the start. */
  readonly base: Uint8Array | undefined;
  readonly until: number;
}

/** `recorded` replays all later commands. `untouched` omits later faults and maintenance. */
export type ReplayVariant = 'recorded' | 'untouched';

export interface DecisionCurve {
  readonly line: ReplayVariant;
  /**
   * For each start time, the number of replays that reached the outcome (`yes`) and the total
   * (`of`).
   */
  readonly points: readonly { readonly at: number; readonly yes: number; readonly of: number }[];
}

/** A point where the outcome's probability jumped. */
export interface DecisionPointView {
  readonly line: ReplayVariant;
  /** The last time before the jump, and the time of the jump. */
  readonly before: number;
  readonly at: number;
  /** Probability of the outcome before and after, from 0 to 1. */
  readonly from: number;
  readonly to: number;
  /** Faults and maintenance at that time, as command lines. */
  readonly commands: readonly string[];
}

/**
 * `absent` means that replaying the run does not reach the outcome, because the checkers' earlier
 * state was discarded.
 */
export type DecisionPointResult =
  | {
      readonly type: 'decided';
      readonly outcomeAt: number;
      readonly curves: readonly DecisionCurve[];
      /** Largest jump first. */
      readonly steps: readonly DecisionPointView[];
      readonly replays: number;
    }
  | { readonly type: 'absent' };
