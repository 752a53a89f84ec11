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

/** Rules that settle an election or the fate of an entry. */
const DECISIVE: ReadonlySet<RaftRule> = new Set([
  'one-vote',
  'up-to-date',
  'win',
  'truncate',
  'commit-majority',
  'commit-own-term',
  'one-change',
]);

function rankOf(rule: RaftRule): number {
  if (DECISIVE.has(rule)) return 0;
  if (isRoutine(rule)) return 3;
  return SUPPORTING.has(rule) ? 2 : 1;
}

/** Returns each applied rule once, with decisions first and heartbeats last. */
export const rankRules = (applied: readonly AppliedRule[]): readonly RaftRule[] =>
  [...new Set(applied.map(({ rule }) => rule))].sort((a, b) => rankOf(a) - rankOf(b));

export const membersApplying = (
  applied: readonly AppliedRule[],
  rule: RaftRule,
): readonly string[] =>
  [...new Set(applied.filter((each) => each.rule === rule).map(({ member }) => member))].sort();
