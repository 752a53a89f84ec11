import { isRoutine, type AppliedRule, type RaftRule } from '#protocol/raft-rules.ts';

/** Rules that accompany a decision, but are rarely the point of it. */
const SUPPORTING: ReadonlySet<RaftRule> = new Set([
  'higher-term',
  'persist',
  'apply',
  'take-office',
  'no-op',
  'replicate',
  'record-match',
]);

const rankOf = (rule: RaftRule): number => (isRoutine(rule) ? 2 : Number(SUPPORTING.has(rule)));

/** Returns each applied rule once, with decisions first and heartbeats last. */
export const rankRules = (applied: readonly AppliedRule[]): readonly RaftRule[] =>
  [...new Set(applied.map(({ rule }) => rule))].sort((a, b) => rankOf(a) - rankOf(b));

export const membersApplying = (
  applied: readonly AppliedRule[],
  rule: RaftRule,
): readonly string[] =>
  [...new Set(applied.filter((each) => each.rule === rule).map(({ member }) => member))].sort();
