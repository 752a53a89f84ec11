/**
 * Types for manual control, where the user decides how a member handles a message. Shared by the
 * command language, the Raft core and the UI.
 */

/** See `#etcd/raft/takeover` for the effect of each decision on each message type. */
export const DECISIONS = [
  /** Grant the vote. */
  'grant',
  /** Reject the vote, or reject entries that do not match or come from a stale term. */
  'refuse',
  /** Drop the message. */
  'ignore',
  /** Append the entries regardless of the local log. */
  'append',
  /** Acknowledge the entries without storing them. */
  'acknowledge',
  /** Become a follower. */
  'step-down',
  /** Become the leader. */
  'lead',
  /** Record the response and keep waiting. */
  'wait',
  /** Commit up to an index. */
  'commit',
  /** Count a rejection as an acceptance. */
  'count',
  /** Resend from an earlier log index. */
  'resend',
  /** Check with the other members first. */
  'ask',
  /** Respond immediately. */
  'answer',
  /** Start an election now. */
  'campaign',
] as const;

export type DecisionName = (typeof DECISIONS)[number];

export interface ManualAction {
  readonly does: DecisionName;
  /** For `commit`: the new commit index. */
  readonly index?: number;
}

export const takesIndex = (does: DecisionName): boolean => does === 'commit';

/** The decision that a message requires from its receiver. */
export type ManualPromptKind =
  /** Whether to vote for the candidate. */
  | 'vote'
  /** Whether to grant a pre-vote (dissertation §9.6). */
  | 'pre-vote'
  /** Whether this vote response wins the election. */
  | 'votes'
  /** Whether to accept the entries. */
  | 'append'
  /** The sender still acts as the leader of an earlier term. */
  | 'old-leader'
  /** Another member has a higher term or is the leader of this term. */
  | 'other-leader'
  /** How far to advance the commit index. */
  | 'commit'
  /** A follower rejected an append. */
  | 'refused'
  | 'snapshot'
  | 'read'
  | 'proposal'
  /** The leader is transferring leadership. */
  | 'timeout-now';

/** The reason for the decision that a member would make automatically. */
export type DefaultDecisionReason =
  /**
   * Votes. `free`: not yet voted, and the candidate's log is up to date. `again`: already voted for
   * this candidate.
   */
  | 'free'
  | 'again'
  | 'voted-for-other'
  | 'follows-a-leader'
  | 'log-not-up-to-date'
  | 'lower-term'
  | 'in-lease'
  /**
   * Appends, in order: the previous entry matches; conflicting local entries are replaced; all
   * entries are present; the previous entry differs; the log is too short.
   */
  | 'fits'
  | 'conflict'
  | 'has-it-all'
  | 'no-match'
  | 'gap'
  | 'old-term'
  | 'higher-term'
  | 'elected'
  /** Applies to both vote counts and replica counts. */
  | 'majority'
  | 'no-majority'
  | 'lost'
  /** A quorum has rejected a candidate that follows the paper's election rules. */
  | 'awaits-timeout'
  /** The entries are on a quorum but belong to an earlier term (Raft paper, figure 8). */
  | 'older-term'
  | 'goes-back'
  | 'behind'
  | 'may-be-deposed'
  | 'first-commit'
  | 'leader-appends'
  | 'handing-over'
  | 'asked-by-leader'
  | 'cannot-lead';

/** Guarantees that a wrong decision can violate, under the names that the checkers use. */
export type Guarantee =
  | 'election-safety'
  | 'log-matching'
  | 'leader-completeness'
  | 'state-machine-safety'
  | 'linearizability';
