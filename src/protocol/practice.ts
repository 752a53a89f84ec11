/** Generated practice problems. Each carries the answer that the engine gave. */

import type { ManualReplay } from '#protocol/manual-run.ts';

export const PRACTICE_TOPICS = ['election', 'safe', 'reply', 'repair', 'possible'] as const;
export type PracticeTopic = (typeof PRACTICE_TOPICS)[number];

export const PRACTICE_LEVELS = [1, 2, 3, 4] as const;
export type PracticeLevel = (typeof PRACTICE_LEVELS)[number];

/** Determines a problem. Links and printed worksheets rely on it never changing its meaning. */
export interface ProblemId {
  readonly topic: PracticeTopic;
  readonly level: PracticeLevel;
  readonly seed: number;
}

/** The term of each entry, starting at index 1. */
export type TermLog = readonly number[];

export interface MemberLog {
  readonly name: string;
  readonly log: TermLog;
}

export interface EntryId {
  readonly index: number;
  readonly term: number;
}

/** The result of an election in which every member receives one candidate's request. */
export interface Candidacy {
  readonly candidate: string;
  readonly wins: boolean;
  /** The members that vote for it, including itself. */
  readonly voters: readonly string[];
}

export interface EntryFate extends EntryId {
  readonly copies: number;
  /** A member that can be elected and then erase every copy. Undefined if the entry is safe. */
  readonly erasedBy: string | undefined;
}

export type VoteOutcome =
  | 'stale'
  | 'voted'
  | 'lower-last-term'
  | 'shorter'
  | 'higher-last-term'
  | 'long-enough';
export type AppendOutcome = 'stale' | 'missing' | 'mismatch' | 'conflict' | 'extends' | 'known';

interface Logs {
  readonly logs: readonly MemberLog[];
}

export interface ElectionProblem extends Logs {
  readonly type: 'election';
  /** Every member's current term. */
  readonly term: number;
  readonly candidacies: readonly Candidacy[];
}

export interface SafeProblem extends Logs {
  readonly type: 'safe';
  readonly winners: readonly string[];
  readonly entries: readonly EntryFate[];
}

/** A request that is about to arrive. `logs` has only the receiver's log. */
interface Delivery extends Logs {
  readonly member: string;
  readonly term: number;
  readonly vote: string | undefined;
  readonly from: string;
  readonly messageTerm: number;
  /** The candidate's last entry, or the entry before those that the leader sends. */
  readonly anchor: EntryId;
  readonly accepts: boolean;
  readonly termAfter: number;
}

export interface VoteProblem extends Delivery {
  readonly type: 'vote';
  readonly outcome: VoteOutcome;
}

export interface AppendProblem extends Delivery {
  readonly type: 'append';
  readonly outcome: AppendOutcome;
  readonly entries: TermLog;
  readonly logAfter: TermLog;
}

export interface RepairProblem extends Logs {
  readonly type: 'repair';
  readonly leader: string;
  readonly term: number;
  /** How many of its entries each member keeps. */
  readonly kept: Readonly<Record<string, number>>;
  /** The follower whose whole log the learner builds. */
  readonly member: string;
  readonly logAfter: TermLog;
}

/** The rules that logs alone can break, under their names in the reachability check. */
export const LOG_RULES = ['terms-never-fall', 'one-past', 'majority-elects'] as const;
export type LogRule = (typeof LOG_RULES)[number];

/** An entry's row among the logs, from 0, and its index. */
export interface EntryPlace {
  readonly member: number;
  readonly entry: number;
}

/** The entry that makes a set of logs impossible. */
export interface Flaw extends EntryPlace {
  readonly rule: LogRule;
  readonly term: number;
  /** The entry that it contradicts or, for an election, those whose holders could not vote. */
  readonly others: readonly EntryPlace[];
}

/** One term of a history. */
export interface LeaderTerm {
  readonly term: number;
  readonly leader: string;
  /** The other members that vote for it. */
  readonly voters: readonly string[];
  /** The leader's log at the end of the term. */
  readonly log: TermLog;
  /** The followers that receive its log up to each length. */
  readonly copies: readonly { readonly length: number; readonly followers: readonly string[] }[];
}

export interface PossibleProblem extends Logs {
  readonly type: 'possible';
  /** Undefined if the logs are possible. */
  readonly flaw: Flaw | undefined;
  /** A history that ends in the logs. Empty if they are impossible. */
  readonly history: readonly LeaderTerm[];
}

/** The key of the proof that plays a {@link PossibleProblem}'s history. */
export const HISTORY_PROOF = 'history';

export type ReplyProblem = VoteProblem | AppendProblem;
export type Problem =
  | ElectionProblem
  | SafeProblem
  | ReplyProblem
  | RepairProblem
  | PossibleProblem;

export interface ProvenProblem {
  readonly problem: Problem;
  /** The runs that gave the answer, mostly by the name of the member that each is about. */
  readonly proofs: Readonly<Record<string, ManualReplay>>;
}

/** Returns a log's last entry, which is index 0 of term 0 if it is empty. */
export const lastEntry = (log: TermLog): EntryId => ({ index: log.length, term: log.at(-1) ?? 0 });

/** Counts the entries before the first difference between two logs. */
export function sharedLength(one: TermLog, other: TermLog): number {
  const at = one.findIndex((term, i) => term !== other[i]);
  return at < 0 ? one.length : at;
}

export interface PracticeJob<T> {
  readonly answer: Promise<T>;
  /** Cancels the job. */
  readonly end: () => void;
}

/** Generates problems in a worker. */
export interface PracticeJobs {
  readonly problem: (id: ProblemId) => PracticeJob<ProvenProblem>;
  readonly worksheet: (ids: readonly ProblemId[]) => PracticeJob<readonly Problem[]>;
}
