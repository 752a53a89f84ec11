/**
 * The rules that a run can deliberately break. Shared by the command language (`play new --break`),
 * the members that implement them (`#etcd/server/contract/broken-rules.ts`), and the checkers that
 * must detect them.
 */

/** Names for `--break`, in documentation order. */
export const BROKEN_RULES = [
  // Raft
  'forget-vote-on-restart',
  'vote-twice',
  'vote-for-outdated-log',
  'commit-older-term',
  'commit-without-majority',
  'ack-before-flush',
  'keep-conflicting',
  'lead-into-higher-term',
  'read-without-quorum',
  'many-conf-changes',
  'ignore-outgoing',
  'count-learners',
  'skip-log-matching',
  // Liveness
  'no-pre-vote',
  'no-check-quorum',
  'no-empty-entry',
  // etcd
  'lease-clock',
  'swap-applies',
  'watch-resume',
  'compact-too-far',
  // Historical etcd bugs
  'watch-back-in-time',
  'compact-tombstone',
  'revision-regression',
  'ack-alone',
  'watch-skip-slow',
  'stale-read-retry',
  // Client guarantees, broken to prove that each one is checked
  // (src/analysis/checker/guarantees/injected-bugs.test.ts)
  'watch-no-filter',
  'watch-reorder',
  'watch-repeat',
  'watch-split',
  'watch-early-bookmark',
  'watch-lose',
  'watch-wrong-prev',
  'watch-wrong-create',
  'read-other-value',
  'revision-back',
  'rot-history',
  'revoke-half',
] as const;

export type BrokenRule = (typeof BROKEN_RULES)[number];
