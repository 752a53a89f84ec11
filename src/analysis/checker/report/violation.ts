/**
 * Violations reported by the checkers: the property, the members involved, and where and when it
 * happened.
 */

import type { SimTime } from '#base/brand.ts';
import type { ViolationText } from '#protocol/violation-messages.ts';

/**
 * A checked property:
 * - The four from the Raft paper's figure 3: election safety, log matching, leader completeness and
 *   state machine safety.
 * - Consequences of those or of etcd's guarantees: one vote per term (§5.2), monotonic terms and
 *   commit indexes, durable acknowledged writes, and equal stores.
 * - Client guarantees (etcd's API guarantees): linearizability, the nine watch rules from etcd's
 *   robustness tests, and leases that last their TTL.
 * - Liveness.
 */
export type Property =
  | 'election-safety'
  | 'leader-append-only'
  | 'log-matching'
  | 'leader-completeness'
  | 'state-machine-safety'
  | 'monotone-term'
  | 'monotone-vote'
  | 'monotone-commit'
  /** A vote or acknowledgment was sent before it was durable. */
  | 'durable-before-sent'
  | 'durability'
  | 'equal-stores'
  | 'hash-kv'
  | 'liveness'
  /** A leader in contact with a quorum was deposed. */
  | 'disruption'
  /** A leader without a quorum failed to step down. */
  | 'stale-leader'
  | 'crash'
  /** Two members have different changes for one revision. */
  | 'one-history'
  | 'linearizability'
  | 'serializable-read'
  | 'one-revision'
  | 'monotone-revision'
  | 'v2-order'
  | 'lease-floor'
  | 'lease-atomic'
  | 'watch-filter'
  | 'watch-ordered'
  | 'watch-unique'
  | 'watch-atomic'
  | 'watch-bookmarkable'
  | 'watch-resumable'
  | 'watch-reliable'
  | 'watch-prev-kv'
  | 'watch-is-create';

export interface Violation extends ViolationText {
  readonly property: Property;
  /** Names of the members or client calls that contradict each other, or of the one at fault. */
  readonly members: readonly string[];
  /** Log index, or 0 if not applicable. */
  readonly index: number;
  readonly at: SimTime;
  /** The minimal evidence, one event per line, in time order. */
  readonly events?: readonly string[];
}

/** Formats a violation as one line, plus one line per event. */
export const formatViolation = (v: Violation): string =>
  `${v.property} at ${(v.at / 1000).toFixed(3)} ms, ${v.members.join(' and ')}${v.index === 0 ? '' : `, index ${v.index}`}: ${v.detail}` +
  (v.events ?? []).map((event) => `\n    ${event}`).join('');
