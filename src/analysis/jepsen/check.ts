/** Checks whether some order of a history's operations explains all responses. */

import { searchOrder, type Interval } from '#analysis/checker/guarantees/search.ts';
import {
  historyModel,
  initialValues,
  type RevisionRules,
  type ModelName,
} from '#analysis/jepsen/model.ts';
import type { JepsenOperation, HistoryResult } from '#analysis/jepsen/operation.ts';
import { ANYTHING, type Value } from '#analysis/jepsen/value.ts';

type History = Extract<HistoryResult, { readonly type: 'ok' }>;

export interface HistoryRules {
  readonly model: ModelName;
  /** Candidate initial values. The history is valid if any one works. */
  readonly initial: readonly Value[];
  /**
   * How revisions are checked: without gaps (`whole`), increasing as in a partial history
   * (`rising`), or not at all (`off`).
   */
  readonly revisions: 'whole' | 'rising' | 'off';
  /** Whether each key counts its own writes, starting at 1. */
  readonly isVersioned: boolean;
  /** Step limit for each search. */
  readonly stepsMax: number;
}

export type HistoryVerdict =
  /** `orders` has one order for each group of operations on disjoint keys. */
  | { readonly type: 'linearizable'; readonly orders: readonly (readonly JepsenOperation[])[] }
  /**
   * `part` holds the operations that cannot be ordered, excluding those on unrelated keys. `best`
   * is the longest partial order. `stuck` lists the operations that had started by then, none of
   * which can come next.
   */
  | {
      readonly type: 'not linearizable';
      readonly part: readonly JepsenOperation[];
      readonly best: readonly JepsenOperation[];
      readonly stuck: readonly JepsenOperation[];
    }
  | { readonly type: 'undecided'; readonly steps: number };

/** Step limit for a search, equivalent to ten seconds or more. */
export const STEPS_MAX = 20_000_000;
/**
 * Fraction of the step limit that later searches get once one gives up. They may still find a
 * violation, without a long wait for each.
 */
const AFTER_UNDECIDED = 1 / 20;

export const rulesFor = (
  model: ModelName,
  { operations, isLog, isVersioned }: History,
): HistoryRules => ({
  model,
  revisions: 'whole',
  isVersioned,
  initial: initialValues(model, isLog, operations),
  stepsMax: STEPS_MAX,
});

/**
 * Splits operations into groups on disjoint keys, which can be ordered independently (Herlihy and
 * Wing 1990, theorem 1).
 */
export function independentParts(
  operations: readonly JepsenOperation[],
): readonly (readonly JepsenOperation[])[] {
  const parent = new Map<string, string>();
  const rootOf = (key: string): string => {
    let root = key;
    for (let up = parent.get(root); up !== undefined; up = parent.get(root)) root = up;
    return root;
  };
  for (const { steps } of operations) {
    const [first, ...others] = steps.map(({ key }) => rootOf(key));
    for (const other of others)
      if (first !== undefined && rootOf(other) !== rootOf(first))
        parent.set(rootOf(other), rootOf(first));
  }
  const parts = new Map<string, JepsenOperation[]>();
  for (const operation of operations) {
    const root = rootOf(operation.steps[0]?.key ?? '');
    const part = parts.get(root);
    if (part === undefined) parts.set(root, [operation]);
    else part.push(operation);
  }
  return [...parts.values()];
}

const intervalOf = (operation: JepsenOperation): Interval<JepsenOperation, true> => ({
  invokedAt: operation.invokedAt,
  returnedAt: operation.returnedAt,
  input: operation,
  output: operation.returnedAt === Infinity ? undefined : true,
  likeness: operation.returnedAt === Infinity ? JSON.stringify(operation.steps) : undefined,
});

/**
 * Returns the revision rules. A store starts at revision 1, or later if other keys were written
 * before. A missing key has no version.
 */
const countingOf = ({ revisions, isVersioned }: HistoryRules, initial: Value): RevisionRules => ({
  first: Number(!isVersioned),
  gaps:
    revisions === 'rising'
      ? 'anywhere'
      : isVersioned && initial !== ANYTHING
        ? 'nowhere'
        : 'before',
});

/** Checks whether a group of operations can be ordered from any of the initial values. */
export function checkPart(part: readonly JepsenOperation[], rules: HistoryRules): HistoryVerdict {
  const { model, initial, revisions, isVersioned, stepsMax } = rules;
  const steps = part.flatMap((one) => one.steps);
  const isCounted =
    revisions !== 'off' &&
    (isVersioned || model === 'etcd') &&
    part.some(({ revision }) => revision !== undefined);
  const named = (places: readonly number[]): readonly JepsenOperation[] =>
    places.flatMap((at) => part[at] ?? []);
  let undecided: HistoryVerdict | undefined;
  let wrong: HistoryVerdict | undefined;
  for (const value of initial) {
    const end = searchOrder(
      part.map(intervalOf),
      historyModel(steps, value, isCounted ? countingOf(rules, value) : undefined),
      undecided === undefined ? stepsMax : stepsMax * AFTER_UNDECIDED,
    );
    if (end.type === 'ordered') return { type: 'linearizable', orders: [named(end.order)] };
    if (end.type === 'undecided') undecided ??= end;
    else
      wrong ??= { type: 'not linearizable', part, best: named(end.best), stuck: named(end.stuck) };
  }
  return undecided ?? wrong ?? { type: 'not linearizable', part, best: [], stuck: [] };
}

export function checkClientHistory(
  operations: readonly JepsenOperation[],
  rules: HistoryRules,
): HistoryVerdict {
  const parts =
    rules.model === 'etcd' && !rules.isVersioned ? [operations] : independentParts(operations);
  const orders: (readonly JepsenOperation[])[] = [];
  let undecided: HistoryVerdict | undefined;
  for (const part of parts) {
    const verdict = checkPart(
      part,
      undecided === undefined ? rules : { ...rules, stepsMax: rules.stepsMax * AFTER_UNDECIDED },
    );
    if (verdict.type === 'not linearizable') return verdict;
    if (verdict.type === 'undecided') undecided ??= verdict;
    else orders.push(...verdict.orders);
  }
  return undecided ?? { type: 'linearizable', orders };
}
