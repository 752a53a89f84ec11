/**
 * A member that a person decides for, as the page shows it: what waits, what can be done with it, and what the member
 * would have done. Plain data.
 */

import type { ManualAction, Guarantee, OwnReason, QuestionKind } from '#base/manual-action.ts';

/** The end of a log, or a place in one. */
export interface LogPlace {
  readonly index: number;
  readonly term: number;
}

/** A message that waits for a decision, and what the member knows when it comes. */
export interface DecisionPrompt {
  /** The event that sent the message. */
  readonly event: number;
  readonly kind: QuestionKind;
  readonly from: string;
  readonly term: number;
  /**
   * Of a vote: where the candidate's log ends. Of entries: what stands before them. Of an answer: up to where it is
   * stored, or what did not fit.
   */
  readonly place: LogPlace;
  readonly entries: readonly LogPlace[];
  readonly self: {
    readonly term: number;
    readonly vote: string | undefined;
    readonly lead: string | undefined;
    readonly last: LogPlace;
    readonly commit: number;
  };
  /**
   * Of a leader: up to where each voter's log is known to be as its own, with what this message says; of a candidate:
   * who has voted for it.
   */
  readonly others: readonly { readonly name: string; readonly index: number }[];
  readonly votes: readonly string[];
  /** A majority of the voters. */
  readonly majority: number;
  readonly choices: readonly ManualAction[];
}

export interface VerdictView {
  readonly asked: DecisionPrompt;
  /** Undefined: nobody chose in time, and the member took its own step. */
  readonly chosen: ManualAction | undefined;
  readonly isRight: boolean;
  readonly own: ManualAction;
  readonly reason: OwnReason;
  /** What the choice puts at risk; undefined if nothing that was promised can break by it. */
  readonly risk: Guarantee | undefined;
}

export interface TakeoverView {
  readonly member: string;
  /** Time stands still while something is asked. */
  readonly asked: DecisionPrompt | undefined;
  /** How many questions were answered. */
  readonly answers: number;
  readonly last: VerdictView | undefined;
}
