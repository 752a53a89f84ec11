import type { AppliedRule, RaftRule } from '#protocol/raft-rules.ts';

export interface RuleQuery {
  /** The earliest time of interest, in virtual µs. By default, a few heartbeats ago. */
  readonly since?: number | undefined;
  /** The rules of interest. By default, all of them. */
  readonly among?: readonly RaftRule[];
  /**
   * Leaves out the members that applied a rule only to entries before this index. `newest` stands
   * for the highest index that any member applied the rule to.
   */
  readonly entry?: number | 'newest';
}

/** The rules that members applied up to the displayed time. */
export interface RuleActivity {
  /** The latest ones. Heartbeats count only if nothing else happened, or at that exact time. */
  readonly applied: readonly AppliedRule[];
  /** All of them, once for each member. */
  readonly recent: readonly AppliedRule[];
}
