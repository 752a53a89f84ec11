/** Whether there is an order of a history's operations that explains all answers. */

import { searchOrder, type Interval } from '#analysis/checker/guarantees/search.ts';
import {
  historyModel,
  initialValues,
  type Counting,
  type ModelName,
} from '#analysis/jepsen/model.ts';
import type { ClientOperation, HistoryResult } from '#analysis/jepsen/operation.ts';
import { ANYTHING, type Value } from '#analysis/jepsen/value.ts';

type History = Extract<HistoryResult, { readonly type: 'ok' }>;

export interface HistoryRules {
  readonly model: ModelName;
  /** Values that may be there at the beginning: one that fits is enough. */
  readonly initial: readonly Value[];
  /**
   * How revisions have to fit: none may be missing (`whole`); they rise, as in a part of a history (`rising`); or
   * nobody looks at them (`off`).
   */
  readonly revisions: 'whole' | 'rising' | 'off';
  /** Each key counts its own writes, from 1. */
  readonly isVersioned: boolean;
  /** Of each search. */
  readonly stepsMax: number;
}

export type HistoryVerdict =
  /** `orders`: one of each group of operations that touch no key of another group. */
  | { readonly type: 'linearizable'; readonly orders: readonly (readonly ClientOperation[])[] }
  /**
   * `part`: operations that cannot be ordered, those that touch no key of them left out. `best`: the longest order of
   * some of them; `stuck`: those that had begun then and that none can go on with.
   */
  | {
      readonly type: 'not linearizable';
      readonly part: readonly ClientOperation[];
      readonly best: readonly ClientOperation[];
      readonly stuck: readonly ClientOperation[];
    }
  | { readonly type: 'undecided'; readonly steps: number };

/** Steps of a search: ten seconds and more. */
export const STEPS_MAX = 20_000_000;
/** Once one was given up, the others get so much less: they may still find what is wrong, and nobody waits for each. */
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
 * Operations in groups that touch no key of each other: they can be ordered apart (Herlihy and Wing 1990, theorem 1).
 */
export function independentParts(
  operations: readonly ClientOperation[],
): readonly (readonly ClientOperation[])[] {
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
  const parts = new Map<string, ClientOperation[]>();
  for (const operation of operations) {
    const root = rootOf(operation.steps[0]?.key ?? '');
    const part = parts.get(root);
    if (part === undefined) parts.set(root, [operation]);
    else part.push(operation);
  }
  return [...parts.values()];
}

const intervalOf = (operation: ClientOperation): Interval<ClientOperation, true> => ({
  invokedAt: operation.invokedAt,
  returnedAt: operation.returnedAt,
  input: operation,
  output: operation.returnedAt === Infinity ? undefined : true,
  likeness: operation.returnedAt === Infinity ? JSON.stringify(operation.steps) : undefined,
});

/** A store is at revision 1, or later if other keys were written before. A key that is not there has no version. */
const countingOf = ({ revisions, isVersioned }: HistoryRules, initial: Value): Counting => ({
  first: Number(!isVersioned),
  gaps:
    revisions === 'rising'
      ? 'anywhere'
      : isVersioned && initial !== ANYTHING
        ? 'nowhere'
        : 'before',
});

/** Whether operations that belong together can be ordered, from one of the initial values. */
export function checkPart(part: readonly ClientOperation[], rules: HistoryRules): HistoryVerdict {
  const { model, initial, revisions, isVersioned, stepsMax } = rules;
  const steps = part.flatMap((one) => one.steps);
  const isCounted =
    revisions !== 'off' &&
    (isVersioned || model === 'etcd') &&
    part.some(({ revision }) => revision !== undefined);
  const named = (places: readonly number[]): readonly ClientOperation[] =>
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
  operations: readonly ClientOperation[],
  rules: HistoryRules,
): HistoryVerdict {
  const parts =
    rules.model === 'etcd' && !rules.isVersioned ? [operations] : independentParts(operations);
  const orders: (readonly ClientOperation[])[] = [];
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
