/**
 * "When was it decided?": what one can ask about, the run that is played again for it, and the answer. Plain data,
 * times in virtual µs.
 */

import type { SafetyProperty } from '#protocol/safety.ts';

interface Fallen {
  readonly type: 'guarantee';
  readonly property: SafetyProperty;
}
/** Who led first, in this term or a later one. */
interface Elected {
  readonly type: 'leader';
  readonly member: string;
  readonly term: number;
}
interface Written {
  readonly type: 'entry';
  readonly index: number;
  readonly term: number;
  readonly fate: 'kept' | 'lost';
}

/** An outcome of the run that is shown. */
export type AskedOutcome =
  | Fallen
  | Elected
  | Written
  /** A client's request that failed or was given up: by the event that opened its call. */
  | { readonly type: 'request'; readonly id: number; readonly label: string };

/** The same as it can be recognized in another course of the run. */
export type ReplayedOutcome =
  | Fallen
  | Elected
  | Written
  | { readonly type: 'failed'; readonly process: string }
  | { readonly type: 'refused'; readonly client: string; readonly call: number };

/** What is played again, by whoever has the time. */
export interface ReplayedRun {
  readonly outcome: ReplayedOutcome;
  /** An encoded run. */
  readonly spec: Uint8Array;
  /** An encoded checkpoint; undefined: from the beginning. */
  readonly base: Uint8Array | undefined;
  readonly until: number;
}

/** `recorded`: with all that was done later. `untouched`: without later faults and maintenance. */
export type DecidedLine = 'recorded' | 'untouched';

export interface DecidedCurve {
  readonly line: DecidedLine;
  /** So many of the replays from an instant came to the outcome. */
  readonly points: readonly { readonly at: number; readonly yes: number; readonly of: number }[];
}

/** Where the outcome became likely at once. */
export interface DecidedStep {
  readonly line: DecidedLine;
  /** The last instant before it, and its own. */
  readonly before: number;
  readonly at: number;
  /** How likely the outcome was before and after, 0 to 1. */
  readonly from: number;
  readonly to: number;
  /** Faults and maintenance of that instant, as lines of the command language. */
  readonly commands: readonly string[];
}

/**
 * `absent`: played again, the run does not come to that outcome, because what the checks knew of earlier times is
 * forgotten.
 */
export type DecidedAnswer =
  | {
      readonly type: 'decided';
      readonly outcomeAt: number;
      readonly curves: readonly DecidedCurve[];
      /** The steepest first. */
      readonly steps: readonly DecidedStep[];
      readonly replays: number;
    }
  | { readonly type: 'absent' };
