/**
 * Safety properties that the page monitors, with each one's status and first violation. Plain data;
 * the page supplies the wording. Names match the checkers, so the page and the CLI agree.
 */

import type { ViolationText } from '#protocol/violation-messages.ts';

/** All monitored properties by topic, in display order. */
export const SAFETY_GROUPS = {
  /**
   * Raft paper, figure 3 and §5.2, plus the state that must be durable before a message is sent
   * (§5, figure 2).
   */
  raft: [
    'election-safety',
    'leader-append-only',
    'log-matching',
    'leader-completeness',
    'state-machine-safety',
    'monotone-term',
    'monotone-vote',
    'monotone-commit',
    'durable-before-sent',
  ],
  /** etcd's read and write guarantees. */
  clients: [
    'linearizability',
    'serializable-read',
    'one-revision',
    'monotone-revision',
    'lease-floor',
    'v2-order',
  ],
  /** etcd's watch guarantees. */
  watch: [
    'watch-filter',
    'watch-ordered',
    'watch-unique',
    'watch-atomic',
    'watch-bookmarkable',
    'watch-resumable',
    'watch-reliable',
    'watch-prev-kv',
    'watch-is-create',
  ],
  /** Members that applied the same entries have the same data. */
  stores: ['hash-kv'],
} as const;

export type SafetyGroup = keyof typeof SAFETY_GROUPS;
export type SafetyProperty = (typeof SAFETY_GROUPS)[SafetyGroup][number];

/** A violation and its minimal evidence. */
export interface SafetyViolation extends ViolationText {
  /** Virtual µs. */
  readonly at: number;
  /**
   * Members or client calls (`client#7`) that contradict each other, or the single one at fault.
   */
  readonly members: readonly string[];
  /** Log index, or 0 if not applicable. */
  readonly index: number;
  /** Evidence in chronological order, one line each. May be empty. */
  readonly events: readonly string[];
}

/** Status of one property. */
export interface SafetyView {
  readonly property: SafetyProperty;
  readonly group: SafetyGroup;
  /** `unchecked` means that nothing has happened yet that could violate it. */
  readonly state: 'holds' | 'violated' | 'unchecked';
  /** Time of the first check or the first violation, in virtual µs. Undefined while unchecked. */
  readonly since: number | undefined;
  /** Number of checks performed. */
  readonly checks: number;
  /** The first violation. */
  readonly violation: SafetyViolation | undefined;
}

/** An early message may be harmless, so a violation that shows the damage takes precedence. */
const rankOf = ({ property, since = 0 }: SafetyView): number =>
  property === 'durable-before-sent' ? Infinity : since;

/** Returns the violation that the page names, because one bug often violates several properties. */
export const firstViolation = (safety: readonly SafetyView[]): SafetyView | undefined =>
  safety.filter(({ state }) => state === 'violated').toSorted((a, b) => rankOf(a) - rankOf(b))[0];
