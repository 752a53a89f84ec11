/**
 * Checks linearizability by exhaustive search (guarantees/search.ts). Tests use it to cross-check
 * guarantees/all.ts, which trusts revisions.
 *
 * Transactions follow txn-model.ts. Operations with an unknown outcome may or may not have
 * happened, and failed ones had no effect. When revisions are not compared, keys that no operation
 * touches together are searched separately. This is sound because linearizability is local (Herlihy
 * and Wing 1990, theorem 1).
 */

import { simTime } from '#base/brand.ts';
import { isInRange, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import {
  operationName,
  type OperationResponse,
  type Operation,
  type TxnRequest,
  type KeyVersion,
} from '#analysis/checker/history/operations.ts';
import { formatOperation } from '#analysis/checker/history/format.ts';
import {
  searchOrder,
  SEARCH_STEPS_MAX,
  type Interval,
  type Model,
} from '#analysis/checker/guarantees/search.ts';
import { possibleActions } from '#analysis/checker/history/txn-actions.ts';
import { evaluate, matchesModel, type KeyState } from '#analysis/checker/history/txn-model.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

export interface LinearizabilityRules {
  /** Whether responses carry etcd revisions, which must then match too. */
  readonly revisions: boolean;
  /** Step limit for each search. */
  readonly stepsMax?: number;
}

export type Linearizability =
  | { readonly type: 'holds' }
  | { readonly type: 'violated'; readonly violation: Violation }
  | { readonly type: 'undecided'; readonly steps: number };

/** The model's state: its keys and revision. */
interface Store {
  readonly revision: number;
  readonly keys: ReadonlyMap<string, KeyVersion>;
}

type TxnResult = Extract<OperationResponse, { readonly type: 'txn' }>;
interface TxnOperation extends Operation {
  readonly request: TxnRequest;
}

const isTxn = (op: Operation): op is TxnOperation =>
  op.request.type === 'txn' && !op.request.serializable && op.outcome.type !== 'failed';

/**
 * Checks all transactions in a history except serializable reads. Leases and compactions are not
 * modeled, so keys must not expire with leases.
 */
export function checkLinearizable(
  operations: readonly Operation[],
  rules: LinearizabilityRules,
): Linearizability {
  const all = operations.filter(isTxn);
  // Comparisons on anything but values depend on the global revision, so keys are not independent.
  const isWhole =
    rules.revisions ||
    all.some(({ request }) => request.guards.some(({ target }) => target !== 'value'));
  const model = storeModel(rules.revisions, isWhole);
  let undecided: Linearizability | undefined;
  for (const part of isWhole ? [all] : partition(all)) {
    const end = searchOrder(part.map(intervalOf), model, rules.stepsMax ?? SEARCH_STEPS_MAX);
    if (end.type === 'impossible')
      return { type: 'violated', violation: violationOf(part, end.best, end.stuck) };
    if (end.type === 'undecided') undecided = end;
  }
  return undecided ?? { type: 'holds' };
}

const intervalOf = ({
  invokedAt,
  returnedAt,
  request,
  outcome,
}: TxnOperation): Interval<TxnRequest, TxnResult> => ({
  invokedAt,
  returnedAt,
  input: request,
  output: outcome.type === 'ok' && outcome.answer.type === 'txn' ? outcome.answer : undefined,
});

/** @param isWhole whether revisions are part of the state */
function storeModel(revisions: boolean, isWhole: boolean): Model<Store, TxnRequest, TxnResult> {
  return {
    initial: { revision: 1, keys: new Map() },
    step(store, request, answer) {
      const { changes, ...model } = evaluate(request, stateOf(store), store.revision + 1);
      const isWrite = changes.length > 0;
      if (answer !== undefined) {
        if (revisions && answer.revision !== store.revision + (isWrite ? 1 : 0)) return undefined;
        if (
          !(revisions ? matchesModel({ changes, ...model }, answer) : isSameInValues(model, answer))
        )
          return undefined;
      }
      if (!isWrite) return store;
      const keys = new Map(store.keys);
      for (const { key, after } of changes) {
        if (after === undefined) keys.delete(key);
        else keys.set(key, after);
      }
      return { revision: store.revision + 1, keys };
    },
    name({ revision, keys }) {
      const sorted = [...keys.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
      const shown = sorted.map((kv) =>
        isWhole ? [kv.key, kv.value, kv.mod, kv.create, kv.version] : [kv.key, kv.value],
      );
      return JSON.stringify(isWhole ? [revision, shown] : shown);
    },
  };
}

const stateOf = ({ keys }: Store): KeyState => ({
  at: (key) => keys.get(key),
  range: (range) =>
    [...keys.values()]
      .filter(({ key }) => isInRange(key, range))
      .sort((a, b) => (a.key < b.key ? -1 : 1)),
  past: () => undefined,
});

/** Compares only keys and values, for responses without revisions. */
function isSameInValues(
  { succeeded, results }: Omit<ReturnType<typeof evaluate>, 'changes'>,
  answer: TxnResult,
): boolean {
  if (succeeded !== answer.succeeded) return false;
  return results.every((model, i) => {
    const real = answer.results[i];
    if (model?.type === 'range' && real?.type === 'range')
      return (
        model.kvs.length === real.kvs.length &&
        model.kvs.every(
          ({ key, value }, k) => key === real.kvs[k]?.key && value === real.kvs[k].value,
        )
      );
    return model?.type !== 'delete' || real?.type !== 'delete' || model.deleted === real.deleted;
  });
}

/** Splits operations into groups that touch disjoint keys. */
function partition(operations: readonly TxnOperation[]): readonly (readonly TxnOperation[])[] {
  const names = new Set(
    operations.flatMap(({ request }) => rangesOf(request).map(({ start }) => start)),
  );
  const parent = new Map([...names].map((name) => [name, name]));
  const rootOf = (name: string): string => {
    let root = name;
    for (let up = parent.get(root); up !== undefined && up !== root; up = parent.get(root))
      root = up;
    return root;
  };
  for (const { request } of operations) {
    const ranges = rangesOf(request);
    const [first] = ranges;
    if (first === undefined) continue;
    for (const name of names)
      if (ranges.some((range) => isInRange(name, range) || range.start === name))
        parent.set(rootOf(name), rootOf(first.start));
  }
  const groups = new Map<string, TxnOperation[]>();
  for (const op of operations) {
    const root = rootOf(rangesOf(op.request)[0]?.start ?? '');
    const group = groups.get(root);
    if (group === undefined) groups.set(root, [op]);
    else group.push(op);
  }
  return [...groups.values()];
}

const rangesOf = (request: TxnRequest): readonly ByteKeyRange[] => [
  ...request.guards.map(({ key, end }): ByteKeyRange => ({ start: key, end })),
  ...possibleActions(request).map((action): ByteKeyRange =>
    action.type === 'put' ? { start: action.key, end: undefined } : action.range,
  ),
];

/** Number of operations from the longest partial order to show in a report. */
const SHOWN_MAX = 3;

function violationOf(
  operations: readonly TxnOperation[],
  best: readonly number[],
  stuck: readonly number[],
): Violation {
  const open = stuck
    .flatMap((i) => operations[i] ?? [])
    .sort((a, b) => a.returnedAt - b.returnedAt);
  const [first] = open;
  const before = best.slice(-SHOWN_MAX).flatMap((i) => operations[i] ?? []);
  return {
    property: 'linearizability',
    members: first === undefined ? [] : [operationName(first)],
    index: 0,
    at: simTime(
      first === undefined || first.returnedAt === Infinity ? 0 : Math.floor(first.returnedAt),
    ),
    detail: `no ordering of ${operations.length} operations explains all responses: after ${best.length} of them, no pending operation can come next`,
    events: [...before, ...open].map(formatOperation),
  };
}
