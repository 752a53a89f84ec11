/**
 * Recipes for exposing each deliberately broken rule: the rule, the faults that exercise it, and
 * how many seeds the checkers need to find a violation. A correct cluster passes the same seeds.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { chaosOptions } from '#analysis/chaos/clusters.ts';
import { runChaos, type ChaosPlan, type ChaosResult } from '#analysis/chaos/run.ts';
import { DEFAULT_MIX, FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import { trafficOf, type TrafficPlan } from '#analysis/chaos/traffic-plan.ts';
import type { Property } from '#analysis/checker/report/violation.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import type { RunOptions } from '#sim/run/options.ts';

export interface BreakRecipe {
  /** The rule as a correct cluster follows it, with its source. */
  readonly rule: string;
  /** The etcd issue that this reintroduces. Its minimized scenario is in `testdata/regressions`. */
  readonly issue: number | undefined;
  /** A key of `FAULT_MIXES`. */
  readonly mix: string;
  readonly nodes: number;
  /** Overrides for the options derived from the seed. */
  readonly options: Partial<RunOptions>;
  /** Overrides for the traffic derived from the seed. */
  readonly traffic: Partial<TrafficPlan>;
  /** Number of clients that write their own keys. If undefined, it depends on the mix. */
  readonly writers: number | undefined;
  /** Duration of fault injection, in virtual seconds. */
  readonly seconds: number;
  /** A violation occurs within seeds 1 to this value. */
  readonly seedsMax: number;
  /** Properties that may be the first to be violated. */
  readonly seen: readonly Property[];
}

const RAFT: readonly Property[] = [
  'election-safety',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
];
/** Properties that may be the first to reveal a lost or duplicated entry. */
const LOST: readonly Property[] = [
  ...RAFT,
  'durable-before-sent',
  'monotone-revision',
  'one-history',
  'crash',
  'durability',
  'linearizability',
  'equal-stores',
];
const recipe = (rule: string, rest: Partial<BreakRecipe>): BreakRecipe => ({
  rule,
  issue: undefined,
  mix: 'default',
  nodes: 3,
  options: {},
  traffic: {},
  writers: undefined,
  seconds: 40,
  seedsMax: 20,
  seen: LOST,
  ...rest,
});
const WITH_PRE_VOTE: Partial<RunOptions> = { profile: '3.5', preVote: true };
const SMALL_SNAPSHOTS: Partial<RunOptions> = { snapshotCount: 30, snapshotCatchUpEntries: 5 };
/**
 * Infrequent writes, half of them deletes, with compactions that often reach the latest revision.
 */
const SLOW_DELETES: Partial<TrafficPlan> = {
  mix: 'delete',
  clients: 1,
  keys: 3,
  pauseMs: 600,
  compactMs: 50,
  compactsNewest: true,
  timeoutMs: 1000,
};

export const BREAK_RECIPES: Readonly<Partial<Record<BrokenRule, BreakRecipe>>> = {
  'forget-vote-on-restart': recipe('a vote persists across a restart (paper §5.2)', {
    mix: 'double-vote',
    seen: ['monotone-vote'],
  }),
  'vote-twice': recipe('a member votes at most once per term (§5.2)', { seen: ['monotone-vote'] }),
  'vote-for-outdated-log': recipe(
    'a member rejects a candidate whose log is behind its own (§5.4.1)',
    {},
  ),
  'commit-older-term': recipe(
    'a leader commits only entries of its current term by counting replicas (§5.4.2, figure 8)',
    { mix: 'figure-8' },
  ),
  'commit-without-majority': recipe('an entry is committed once a quorum has it (§5.3)', {}),
  'ack-before-flush': recipe('an entry is acknowledged only when it is on disk (§5.3)', {
    mix: 'power',
  }),
  'keep-conflicting': recipe(
    "a leader's entries overwrite a follower's conflicting entries (§5.3)",
    {},
  ),
  'lead-into-higher-term': recipe('a leader steps down when it sees a higher term (§5.1)', {}),
  'read-without-quorum': recipe(
    'a leader confirms its leadership with a quorum before serving a read (dissertation §6.4)',
    {
      mix: 'isolated-leader',
      options: { checkQuorum: false, preVote: false },
      seen: ['linearizability'],
    },
  ),
  'many-conf-changes': recipe(
    'only one membership change is pending at a time (dissertation §4.1)',
    {
      mix: 'two-removals',
    },
  ),
  'count-learners': recipe("a learner's acknowledgement does not count (dissertation §4.2.1)", {
    mix: 'learning-member',
  }),
  'no-pre-vote': recipe(
    'a member runs a pre-vote before starting an election (dissertation §9.6)',
    {
      mix: 'returning-member',
      options: WITH_PRE_VOTE,
      seen: ['disruption'],
    },
  ),
  'no-check-quorum': recipe(
    'a leader steps down when it loses contact with a quorum (dissertation §6.2)',
    {
      mix: 'isolated-leader',
      seen: ['stale-leader', 'linearizability'],
    },
  ),
  'lease-clock': recipe('a new leader resets every lease to its full TTL', {
    seen: ['lease-floor'],
  }),
  'swap-applies': recipe('entries are applied in log order (§5.3)', {
    seen: [...LOST, 'lease-floor'],
  }),
  'watch-resume': recipe('a watch starts at the requested revision', {
    seen: ['watch-resumable', 'watch-reliable'],
  }),
  'compact-too-far': recipe('the compaction revision remains readable', {
    seen: ['linearizability', 'serializable-read'],
  }),
  'watch-back-in-time': recipe(
    'a watch on a future revision receives no older events after a snapshot',
    {
      issue: 15271,
      mix: 'lagging-member',
      options: { ...WITH_PRE_VOTE, ...SMALL_SNAPSHOTS },
      traffic: { watchers: 3 },
      seen: ['watch-resumable', 'watch-unique', 'watch-ordered'],
    },
  ),
  'compact-tombstone': recipe('a deletion at the compacted revision stays in the history', {
    issue: 18089,
    mix: 'restarts',
    options: WITH_PRE_VOTE,
    traffic: { ...SLOW_DELETES, watchers: 3, watchPauseMs: 600 },
    writers: 0,
    seen: ['watch-resumable', 'watch-reliable'],
  }),
  'ack-alone': recipe('a single-member cluster acknowledges only durable writes', {
    issue: 14370,
    mix: 'power',
    nodes: 1,
    seen: LOST,
  }),
  'watch-skip-slow': recipe('a slow watcher receives every event or is canceled', {
    issue: 17529,
    mix: 'slow-reader',
    traffic: { mix: 'large', watchers: 2, keys: 3, compactMs: 500 },
    writers: 0,
    seen: ['watch-reliable', 'watch-resumable'],
  }),
  'stale-read-retry': recipe(
    'a read is confirmed only by heartbeats that were sent after it arrived',
    { issue: 20418, mix: 'late', seen: ['linearizability'] },
  ),
  'revision-regression': recipe(
    'the revision does not decrease when the latest change is compacted',
    {
      issue: 17780,
      mix: 'restarts',
      options: { ...SMALL_SNAPSHOTS, profile: '3.4.23', preVote: false },
      traffic: SLOW_DELETES,
      writers: 0,
      seen: ['one-history', 'state-machine-safety', 'monotone-revision', 'crash'],
    },
  ),
};

/**
 * Returns the chaos plan for one seed.
 * @param isBroken pass false for the same plan with a correct cluster
 */
export function breakPlan(
  rule: BrokenRule,
  found: BreakRecipe,
  seed: number,
  isBroken = true,
): ChaosPlan {
  const { nodes, options, seconds, traffic, writers } = found;
  const mix = FAULT_MIXES[found.mix] ?? DEFAULT_MIX;
  return {
    seed,
    options: { ...chaosOptions(seed, nodes, isBroken ? [rule] : []), ...options },
    mix,
    micros: seconds * MICROS_PER_SECOND,
    writers: writers ?? (mix.plan === undefined ? 1 : 3),
    traffic: { ...trafficOf(seed), ...traffic },
  };
}

export interface FoundBreak {
  readonly seed: number;
  readonly result: ChaosResult;
  readonly disruption: boolean;
}

/**
 * Returns the first seed with a violation, or undefined if there is none within the recipe's limit.
 * @param first the seed to start from; earlier seeds are tried last
 */
export function findBreak(
  rule: BrokenRule,
  found: BreakRecipe,
  newHost: () => SyncNodeHost,
  first = 1,
): FoundBreak | undefined {
  for (let tried = 0; tried < found.seedsMax; tried++) {
    const seed = ((first - 1 + tried) % found.seedsMax) + 1;
    const plan = breakPlan(rule, found, seed);
    const result = runChaos(plan, newHost());
    if (result.violations.length > 0) return { seed, result, disruption: plan.mix.disruption };
  }
  return undefined;
}
