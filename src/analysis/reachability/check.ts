/**
 * The result of a reachability check: a run that reaches the state, or the rule that forbids it.
 */

import { assertDefined } from '#base/assert.ts';
import { wholeCluster, type StateSketch } from '#analysis/reachability/state-sketch.ts';
import { prefixesOf, type Prefixes } from '#analysis/reachability/prefixes.ts';
import { findRuleViolation, type RuleViolation } from '#analysis/reachability/rules.ts';
import { runOf, type LeaderTermPlan } from '#analysis/reachability/run.ts';
import { scenarioOf } from '#analysis/reachability/scenario.ts';
import { findPathToSketch } from '#analysis/reachability/search.ts';
import { smallestPart } from '#analysis/reachability/smallest-part.ts';
import type { Replay, SketchScenario } from '#analysis/reachability/steps.ts';

export type ReachabilityResult =
  /**
   * `drawing` includes the members that the sketch omitted. `lines` is a scenario that ends in the
   * state and can be run to verify it.
   */
  | ({
      readonly type: 'possible';
      readonly drawing: StateSketch;
      readonly run: readonly LeaderTermPlan[];
      /** Whether leaders start with an empty entry, as in etcd. */
      readonly emptyEntry: boolean;
    } & SketchScenario)
  /** `part` is a minimal part that is impossible on its own, and `breach` refers to it. */
  | { readonly type: 'impossible'; readonly part: StateSketch; readonly breach: RuleViolation }
  | { readonly type: 'not-found'; readonly steps: number };

/** A result whose run, if it has one, has been replayed in the simulator. */
export type ReplayedResult =
  | Exclude<ReachabilityResult, { readonly type: 'possible' }>
  | (Extract<ReachabilityResult, { readonly type: 'possible' }> & { readonly replay: Replay });

/** Step limit for a search. Typical sketches take a few hundred. */
export const STEPS_MAX = 100_000;
/** Step limit for each candidate part during minimization. */
const PART_STEPS_MAX = 5000;

/** Checks whether a sketched state is reachable. */
export function checkReachability(drawn: StateSketch, stepsMax = STEPS_MAX): ReachabilityResult {
  const drawing = wholeCluster(drawn);
  if (findRuleViolation(drawing) === undefined) {
    const prefixes = prefixesOf(drawing);
    // First try etcd's behavior, where a leader appends an empty entry. Then try the paper's
    // figures, where a leader may write nothing.
    for (const emptyEntry of [true, false]) {
      const way = findPathToSketch(drawing, prefixes, { emptyEntry, stepsMax });
      if (way.type === 'undecided') return { type: 'not-found', steps: way.steps };
      if (way.type === 'none') continue;
      const run = runOf(way.elections, prefixes, drawing.length);
      return {
        type: 'possible',
        drawing,
        run,
        emptyEntry,
        ...scenarioOf(drawing, run, emptyEntry),
      };
    }
  }
  const part = smallestPart(drawing, (smaller) => breachOf(smaller, PART_STEPS_MAX)?.rule);
  return {
    type: 'impossible',
    part,
    breach: assertDefined(breachOf(part, stepsMax), 'breach of an impossible state'),
  };
}

/** Returns why a state is impossible, or undefined if it is reachable or the search gave up. */
function breachOf(drawn: StateSketch, stepsMax: number): RuleViolation | undefined {
  const drawing = wholeCluster(drawn);
  const broken = findRuleViolation(drawing);
  if (broken !== undefined) return broken;
  const prefixes = prefixesOf(drawing);
  const isPossible = (state: StateSketch, unasked?: number): boolean =>
    findPathToSketch(state, prefixes, {
      emptyEntry: false,
      stepsMax,
      ...(unasked === undefined ? {} : { unasked }),
    }).type !== 'none';
  if (isPossible(drawing)) return undefined;
  const committed = drawing.findIndex((member) => member.committed > 0);
  const unmarked = drawing.map((member) => ({ ...member, committed: 0 }));
  if (committed >= 0 && isPossible(unmarked)) {
    const { log, committed: entry } = assertDefined(drawing[committed], 'member');
    return {
      rule: 'committed-stays',
      member: committed,
      entry,
      other: undefined,
      term: log?.[entry - 1] ?? 0,
    };
  }
  const terms = [...prefixes.led.keys()].sort((a, b) => b - a);
  const term = terms.find((one) => isPossible(unmarked, one)) ?? assertDefined(terms[0], 'term');
  return {
    rule: 'majority-elects',
    ...placeOfTerm(drawing, prefixes, term),
    other: undefined,
    term,
  };
}

/**
 * Returns the first entry of a term in the log with the most such entries, or else the term's
 * leader.
 */
function placeOfTerm(
  drawing: StateSketch,
  prefixes: Prefixes,
  term: number,
): { readonly member: number; readonly entry: number } {
  const { log, leader } = assertDefined(prefixes.led.get(term), 'led term');
  const length = prefixes.logs[log]?.length ?? 0;
  const member = drawing.findIndex(
    (one) => one.log?.lastIndexOf(term) === length - 1 && one.log.includes(term),
  );
  return member < 0
    ? { member: leader ?? 0, entry: 0 }
    : { member, entry: (drawing[member]?.log?.indexOf(term) ?? 0) + 1 };
}
