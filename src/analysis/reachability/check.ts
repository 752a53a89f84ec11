/** Whether a state of a cluster can happen: a run that leads there, or the rule that forbids it. */

import { assertDefined } from '#base/assert.ts';
import { wholeCluster, type StateSketch } from '#analysis/reachability/state-sketch.ts';
import { prefixesOf, type Prefixes } from '#analysis/reachability/prefixes.ts';
import { breachOfRules, type Breach } from '#analysis/reachability/rules.ts';
import { runOf, type LedRun } from '#analysis/reachability/run.ts';
import { scenarioOf } from '#analysis/reachability/scenario.ts';
import { findWay } from '#analysis/reachability/search.ts';
import { smallestPart } from '#analysis/reachability/smallest-part.ts';

export type Answer =
  /**
   * `drawing`: with the members that were not drawn. The lines are a scenario that ends in it; who wants to be sure
   * plays them.
   */
  | {
      readonly type: 'possible';
      readonly drawing: StateSketch;
      readonly run: readonly LedRun[];
      readonly lines: readonly string[];
    }
  /** `part`: a smallest part that is impossible by itself; the breach is one of it. */
  | { readonly type: 'impossible'; readonly part: StateSketch; readonly breach: Breach }
  | { readonly type: 'not-found'; readonly steps: number };

/** Steps of a search: what people draw takes some hundreds. */
export const STEPS_MAX = 100_000;
/** The same for each part that is tried as a smaller one. */
const PART_STEPS_MAX = 5000;

/** Judges a drawing. */
export function checkReachability(drawn: StateSketch, stepsMax = STEPS_MAX): Answer {
  const drawing = wholeCluster(drawn);
  if (breachOfRules(drawing) === undefined) {
    const prefixes = prefixesOf(drawing);
    // As etcd does it, if that leads there; else as the figures of the paper have it, where a leader may have written
    // nothing.
    for (const emptyEntry of [true, false]) {
      const way = findWay(drawing, prefixes, { emptyEntry, stepsMax });
      if (way.type === 'undecided') return { type: 'not-found', steps: way.steps };
      if (way.type === 'none') continue;
      const run = runOf(way.elections, prefixes, drawing.length);
      return { type: 'possible', drawing, run, lines: scenarioOf(drawing, run, emptyEntry) };
    }
  }
  const part = smallestPart(drawing, (smaller) => breachOf(smaller, PART_STEPS_MAX)?.rule);
  return {
    type: 'impossible',
    part,
    breach: assertDefined(breachOf(part, stepsMax), 'breach of an impossible state'),
  };
}

/** What forbids a state; undefined if it can happen, or if nobody knows. */
function breachOf(drawn: StateSketch, stepsMax: number): Breach | undefined {
  const drawing = wholeCluster(drawn);
  const broken = breachOfRules(drawing);
  if (broken !== undefined) return broken;
  const prefixes = prefixesOf(drawing);
  const isPossible = (state: StateSketch, unasked?: number): boolean =>
    findWay(state, prefixes, {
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

/** The first entry of a term, where most of them are; or who leads in it. */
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
