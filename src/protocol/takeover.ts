/**
 * Plain-data view of a manually controlled member: the pending message, the available choices and
 * the member's own choice.
 */

import type {
  ManualAction,
  Guarantee,
  DefaultDecisionReason,
  ManualPromptKind,
} from '#base/manual-action.ts';

/** A log position, such as the end of a log. */
export interface TakeoverLogPosition {
  readonly index: number;
  readonly term: number;
}

/** A rule that takes precedence over the usual ones for a prompt, and so needs its own hints. */
export type SpecialRule =
  /** CheckQuorum: the request is ignored if a leader is active, which may or may not be so. */
  | 'leader-lease'
  /** etcd casts no new vote in a term whose leader it knows. */
  | 'known-leader'
  /** A member may vote again for the candidate that already has its vote in this term. */
  | 'repeated-vote'
  | 'rejects-stale-vote'
  | 'ignores-stale-vote'
  | 'ignores-stale-leader'
  /** In the paper, a rejected candidate waits for its timeout. */
  | 'awaits-timeout'
  /** A candidate follows the winner of its own term. */
  | 'same-term-leader';

/** A message awaiting a decision, and the member's state when it arrives. */
export interface DecisionPrompt {
  /** The event that sent the message. */
  readonly event: number;
  readonly kind: ManualPromptKind;
  /** Set if `votes` counts pre-votes. */
  readonly isPreVote?: true;
  readonly from: string;
  readonly term: number;
  /**
   * For a vote request, the candidate's last entry. For an append, the preceding entry. For an
   * append response, the acknowledged or rejected position.
   */
  readonly place: TakeoverLogPosition;
  readonly entries: readonly TakeoverLogPosition[];
  readonly self: {
    readonly term: number;
    readonly vote: string | undefined;
    readonly lead: string | undefined;
    readonly last: TakeoverLogPosition;
    readonly commit: number;
    /** Last durable index. */
    readonly stable: number;
  };
  /**
   * For a leader, each voter's match index, including this message. For a candidate, `votes` lists
   * who has voted for it.
   */
  readonly others: readonly { readonly name: string; readonly index: number }[];
  readonly votes: readonly string[];
  /** Quorum size. */
  readonly majority: number;
  readonly choices: readonly ManualAction[];
  readonly rule: SpecialRule | undefined;
}

export interface VerdictView {
  readonly asked: DecisionPrompt;
  /** Undefined if the user did not choose in time and the member acted on its own. */
  readonly chosen: ManualAction | undefined;
  readonly isRight: boolean;
  readonly own: ManualAction;
  readonly reason: DefaultDecisionReason;
  /** The guarantee that the choice could violate, if any. */
  readonly risk: Guarantee | undefined;
}

export interface TakeoverView {
  readonly member: string;
  /** The pending prompt. The simulation is paused while there is one. */
  readonly asked: DecisionPrompt | undefined;
  /** Number of prompts answered. */
  readonly answers: number;
  readonly last: VerdictView | undefined;
}
