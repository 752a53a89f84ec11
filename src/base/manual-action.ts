/**
 * What a person can have a member do with one message, in the place of the member's own step, and the words in which
 * that is asked and judged: known to the command language, to the Raft core and to the page.
 */

/** What each of them does with which message stands in `#etcd/raft/takeover`. */
export const DECISIONS = [
  /** Vote for who asks. */
  'grant',
  /** No vote; or: these entries do not fit, or their sender's term is over. */
  'refuse',
  /** As if it had never come. */
  'ignore',
  /** Take over what is sent, whatever stands in the log. */
  'append',
  /** Say that it is stored, and store nothing. */
  'acknowledge',
  /** Follow. */
  'step-down',
  /** Lead from now on. */
  'lead',
  /** Count it and go on waiting. */
  'wait',
  /** Call everything up to an index committed. */
  'commit',
  /** Take a refusal for a yes. */
  'count',
  /** Go back in the log and send from there. */
  'resend',
  /** Hear the others first. */
  'ask',
  /** Answer at once. */
  'answer',
  /** Ask for votes now. */
  'campaign',
] as const;

export type DecisionName = (typeof DECISIONS)[number];

export interface ManualAction {
  readonly does: DecisionName;
  /** Of `commit`: up to which index. */
  readonly index?: number;
}

/** Of `commit` alone an index is said. */
export const takesIndex = (does: DecisionName): boolean => does === 'commit';

/** What a message asks its receiver to decide. */
export type QuestionKind =
  /** Does this candidate get the vote? */
  | 'vote'
  /** Would it? (dissertation §9.6) */
  | 'pre-vote'
  /** Does this answer make it leader? */
  | 'votes'
  /** Are these entries taken over? */
  | 'append'
  /** The sender led an earlier term, and does not know that it is over. */
  | 'old-leader'
  /** Somebody else is in a later term, or leads this one. */
  | 'other-leader'
  /** How far is the log committed? */
  | 'commit'
  /** A follower could not use what it was sent. */
  | 'refused'
  | 'snapshot'
  | 'read'
  | 'proposal'
  /** The leader hands over. */
  | 'timeout-now';

/** Why a member does what it does. */
export type OwnReason =
  /** A vote: nobody has it yet, and the log is at least as new; it has this vote already. */
  | 'free'
  | 'again'
  | 'voted-for-other'
  | 'follows-a-leader'
  | 'log-not-up-to-date'
  | 'lower-term'
  | 'in-lease'
  /**
   * Entries: the one before them is here; own ones give way; all are here; another one stands there; the log ends
   * before.
   */
  | 'fits'
  | 'conflict'
  | 'has-it-all'
  | 'no-match'
  | 'gap'
  | 'old-term'
  | 'higher-term'
  | 'elected'
  /** Votes, and copies of an entry. */
  | 'majority'
  | 'no-majority'
  | 'lost'
  /** A majority has them, and they are of an earlier term (paper, figure 8). */
  | 'older-term'
  | 'goes-back'
  | 'behind'
  | 'may-be-deposed'
  | 'first-commit'
  | 'leader-appends'
  | 'handing-over'
  | 'asked-by-leader'
  | 'cannot-lead';

/** Guarantees that a wrong decision can break, by their names in docs/checkers.md. */
export type Guarantee =
  | 'election-safety'
  | 'log-matching'
  | 'leader-completeness'
  | 'state-machine-safety'
  | 'linearizability';
