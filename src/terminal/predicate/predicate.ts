/**
 * Syntax tree of the predicate language, used by `play until`, breakpoints and expectations. See
 * predicate-parser.ts for parsing and predicate-eval.ts for evaluation.
 *
 *     leader                         leader = etcd-2            alive etcd-2        frozen leader
 *     term > 3                       commit >= 10 on all        role = candidate on etcd-1
 *     key "foo" = "bar"              key "foo" exists           revision >= 5 on etcd-1
 *     entry 12 = 3 on all messages MsgVote > 0 alarm NOSPACE lease 694d71ddacfda227
 *     watchers >= 1 outcome w1 = ok not (leader or term < 2) and dbsize > 20480
 *     members = 4 on leader          voters = 3 on all          role = learner on etcd-4
 *     leaders >= 2 messages MsgApp from 1 to 2 outcome any = unknown outcomes failed > 3
 *     lease-of "k" = none owner "lock" = "lock/a" metric etcd_server_proposals_failed_total > 0
 *     steps-down event watch-cancelled log 12 violated violated election-safety
 *     leader changes term changes on etcd-1 key "foo" changes lease-of "k" changes
 *     faults = 0 faults >= 1 on etcd-1 vote = etcd-1 on etcd-3 vote = none
 *     timeout > 12 on etcd-1         vote changes on etcd-3
 *
 * `on` takes a member, `any` (the default), `all`, `followers`, `leader` or `majority`. Only live
 * members count.
 *
 * `steps-down`, `event` and `log` are true only during the step in which the event occurs.
 * `changes` compares with an earlier evaluation: the first one for `play until`, and the previous
 * step's for a breakpoint.
 */

export type ComparisonOperator = '=' | '!=' | '<' | '<=' | '>' | '>=';

/** Per-member integer values. `timeout` is the randomized election timeout, in ticks. */
export const NUMBER_QUANTITIES = [
  'term',
  'commit',
  'applied',
  'first',
  'last',
  'revision',
  'compact',
  'dbsize',
  'watchers',
  'leases',
  'lead-changes',
  'members',
  'voters',
  'timeout',
  'reachable',
  'responsive',
  'candidates',
] as const;
export type NumberQuantity = (typeof NUMBER_QUANTITIES)[number];
export const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader', 'learner'] as const;
export type RoleName = (typeof ROLES)[number];
export type Liveness = 'alive' | 'frozen' | 'dead' | 'powered-off';
export const OUTCOMES = ['running', 'ok', 'failed', 'unknown'] as const;
export type JobStatus = (typeof OUTCOMES)[number];

/** The live members that a predicate applies to. `node` is a member name or number. */
export type MemberScope =
  | { readonly type: 'any' | 'all' | 'majority' }
  | { readonly type: 'node'; readonly node: string };

/** A validated predicate, as plain data. */
export type Predicate =
  | { readonly type: 'and' | 'or'; readonly left: Predicate; readonly right: Predicate }
  | { readonly type: 'not'; readonly operand: Predicate }
  /** A live member is the leader, and a majority of voters follow it in its term. */
  | { readonly type: 'has-leader' }
  | { readonly type: 'leader-is'; readonly node: string; readonly equal: boolean }
  | { readonly type: 'liveness'; readonly what: Liveness; readonly node: string }
  | {
      readonly type: 'number';
      readonly quantity: NumberQuantity;
      readonly comparison: ComparisonOperator;
      readonly value: number;
      readonly scope: MemberScope;
    }
  | {
      readonly type: 'role';
      readonly role: RoleName;
      readonly equal: boolean;
      readonly scope: MemberScope;
    }
  /** The member's vote in its current term, or `none` if it has not voted. */
  | {
      readonly type: 'vote';
      readonly node: string;
      readonly equal: boolean;
      readonly scope: MemberScope;
    }
  /** If `value` is undefined, tests whether the key exists. */
  | {
      readonly type: 'key';
      readonly key: string;
      readonly value: string | undefined;
      readonly equal: boolean;
      readonly scope: MemberScope;
    }
  /** Compares the term of the log entry at an index; an absent entry has term 0. */
  | {
      readonly type: 'entry';
      readonly index: number;
      readonly comparison: ComparisonOperator;
      readonly value: number;
      readonly scope: MemberScope;
    }
  /** Number of peer messages in flight. An undefined `from` or `to` matches any member. */
  | {
      readonly type: 'messages';
      readonly kind: string;
      readonly from: string | undefined;
      readonly to: string | undefined;
      readonly comparison: ComparisonOperator;
      readonly value: number;
    }
  /**
   * Number of active faults on one member (running or not) or client. Without `node`, counts all
   * faults, including network faults.
   */
  | {
      readonly type: 'faults';
      readonly comparison: ComparisonOperator;
      readonly value: number;
      readonly node: string | undefined;
    }
  | {
      readonly type: 'alarm';
      readonly alarm: 'NOSPACE' | 'CORRUPT' | 'any';
      readonly scope: MemberScope;
    }
  /** `id` is lowercase hex. */
  | { readonly type: 'lease'; readonly id: string; readonly scope: MemberScope }
  /** `process` is a process name or `any`. */
  | {
      readonly type: 'outcome';
      readonly process: string;
      readonly outcome: JobStatus;
      readonly equal: boolean;
    }
  /** Number of processes with this status. */
  | {
      readonly type: 'outcomes';
      readonly outcome: JobStatus;
      readonly comparison: ComparisonOperator;
      readonly value: number;
    }
  /** Number of live members in the leader role, with or without followers. */
  | { readonly type: 'leaders'; readonly comparison: ComparisonOperator; readonly value: number }
  /** The key's lease ID in lowercase hex, or `none` if the key is missing or has no lease. */
  | {
      readonly type: 'lease-of';
      readonly key: string;
      readonly lease: string;
      readonly equal: boolean;
      readonly scope: MemberScope;
    }
  /**
   * The oldest key under a prefix, which identifies the holder of an etcd lock or the leader of an
   * election. `none` if there is no key.
   */
  | {
      readonly type: 'owner';
      readonly prefix: string;
      readonly key: string;
      readonly equal: boolean;
      readonly scope: MemberScope;
    }
  /** A `/metrics` sample, with labels written as in that output. A missing sample counts as 0. */
  | {
      readonly type: 'metric';
      readonly name: string;
      readonly comparison: ComparisonOperator;
      readonly value: number;
      readonly scope: MemberScope;
    }
  /** A checker reported a violation. An undefined `property` matches any. */
  | { readonly type: 'violated'; readonly property: string | undefined }
  /** A running member stepped down as leader in this step. */
  | { readonly type: 'steps-down'; readonly scope: MemberScope }
  /**
   * A trace event of this kind occurred at, or targeted, a member in this step. The `any` scope
   * matches all such events.
   */
  | { readonly type: 'event'; readonly kind: string; readonly scope: MemberScope }
  /**
   * A member wrote an etcd log line in this step, matched by ID or by a substring of its message.
   */
  | { readonly type: 'log'; readonly line: number | string; readonly scope: MemberScope }
  | { readonly type: 'changes'; readonly of: ChangeSubject; readonly scope: MemberScope };

/** The values that `changes` can track. */
export type ChangeSubject =
  | { readonly type: 'leader' }
  | { readonly type: 'leaders' }
  | { readonly type: 'role' }
  | { readonly type: 'vote' }
  | { readonly type: 'number'; readonly quantity: NumberQuantity }
  | { readonly type: 'key' | 'lease-of' | 'owner' | 'metric'; readonly key: string }
  | { readonly type: 'alarm' }
  | { readonly type: 'outcomes'; readonly outcome: JobStatus };
