/**
 * Rules that a run can deliberately break, each at a single point in the code, to prove that the
 * checkers detect it and to show why the rule exists. None is broken by default. The Raft core has
 * its own flags ({@link CoreBroken}), and member code calls {@link isRuleDisabled} for rarely used
 * rules. `docs/internals/checkers.md` lists which check detects each one.
 */

import type { BrokenRule } from '#base/broken-rule.ts';
import type { BrokenRules as CoreBroken } from '#etcd/raft/raft-state.ts';

interface Breakable {
  readonly broken: readonly BrokenRule[];
}

/** Reports whether a rule is deliberately broken. */
export const isRuleDisabled = ({ broken }: Breakable, rule: BrokenRule): boolean =>
  broken.length > 0 && broken.includes(rule);

/** Returns the Raft core's flags for the broken rules. Empty in a normal run. */
export function coreBroken({ broken }: Breakable): CoreBroken {
  if (broken.length === 0) return {};
  const has = (rule: BrokenRule): boolean => broken.includes(rule);
  return {
    commitOlderTermByCounting: has('commit-older-term'),
    forgetVoteOnRestart: has('forget-vote-on-restart'),
    voteTwice: has('vote-twice'),
    voteForOutdatedLog: has('vote-for-outdated-log'),
    commitWithoutMajority: has('commit-without-majority'),
    skipLogMatching: has('skip-log-matching'),
    readWithoutQuorum: has('read-without-quorum'),
    confirmReadsByContext: has('stale-read-retry'),
    keepConflicting: has('keep-conflicting'),
    leadIntoHigherTerm: has('lead-into-higher-term'),
    countLearners: has('count-learners'),
    ignoreOutgoing: has('ignore-outgoing'),
    noEmptyEntry: has('no-empty-entry'),
  };
}
