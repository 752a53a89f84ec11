/**
 * Reference model of etcd transactions: the expected response and changes in a given state.
 * Histories are checked against it.
 */

import { isInRange, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type {
  KeyAction,
  Txn,
  ActionResult,
  OperationResponse,
  Guard,
  KeyVersion,
} from '#analysis/checker/history/operations.ts';
import { isSameVersion, type RevisionChanges } from '#analysis/checker/history/change-log.ts';
import {
  compareValues,
  isSameList,
  isSameRead,
  readResult,
  type ModelRead,
} from '#analysis/checker/history/range-model.ts';

/** The keyspace at some point in time. */
export interface KeyState {
  at(key: string): KeyVersion | undefined;
  /** Returns the keys in a range, sorted. */
  range(range: ByteKeyRange): readonly KeyVersion[];
  /** Like `range`, but at a given revision. Returns undefined if the result cannot be known. */
  past(range: ByteKeyRange, revision: number): readonly KeyVersion[] | undefined;
}

export interface ModelChange {
  readonly key: string;
  readonly after: KeyVersion | undefined;
}

/** Undefined if the result cannot be known. */
export type ModelResult =
  | Exclude<ActionResult, { readonly type: 'txn' | 'range' }>
  | ModelRead
  | ModelTxn
  | undefined;

export interface ModelTxn {
  readonly type: 'txn';
  readonly succeeded: boolean;
  readonly results: readonly ModelResult[];
}

export interface ModelOutcome extends ModelTxn {
  /**
   * In order. A key can occur up to three times: etcd rejects two puts of one key, but does not
   * notice every delete that overlaps a put.
   */
  readonly changes: readonly ModelChange[];
}

/** @param revision the revision assigned to any changes */
export function evaluate(request: Txn, state: KeyState, revision: number): ModelOutcome {
  const changes: ModelChange[] = [];
  const written = new Map<string, KeyVersion | undefined>();
  const write = (change: ModelChange): void => {
    changes.push(change);
    written.set(change.key, change.after);
  };
  const run = ({ guards, success, failure }: Txn): ModelTxn => {
    // Even nested comparisons see the state from before the first write.
    const succeeded = guards.every((guard) => holdsIn(state, guard));
    const results = (succeeded ? success : failure).map((action) =>
      action.type === 'txn' ? run(action) : perform(action, state, written, write, revision),
    );
    return { type: 'txn', succeeded, results };
  };
  const { succeeded, results } = run(request);
  return { type: 'txn', succeeded, results, changes };
}

function holdsIn(state: KeyState, guard: Guard): boolean {
  if (guard.end === undefined) return holds(guard, state.at(guard.key));
  const versions = state.range({ start: guard.key, end: guard.end });
  return versions.length === 0
    ? holds(guard, undefined)
    : versions.every((version) => holds(guard, version));
}

function holds(guard: Guard, version: KeyVersion | undefined): boolean {
  const order = orderOf(guard, version);
  if (order === undefined) return false;
  switch (guard.result) {
    case 'equal':
      return order === 0;
    case 'not-equal':
      return order !== 0;
    case 'greater':
      return order > 0;
    case 'less':
      return order < 0;
    case 'unknown':
      return true;
  }
}

/**
 * Compares the key with the guard's operand. Returns undefined for the value of a missing key,
 * which fails every comparison.
 */
function orderOf({ target, wanted }: Guard, version: KeyVersion | undefined): number | undefined {
  if (target === 'unknown') return 0;
  if (target === 'value') return version && compareValues(version.value, String(wanted));
  return compareValues(BigInt(version?.[target] ?? 0), BigInt(wanted));
}

function perform(
  action: KeyAction,
  state: KeyState,
  written: ReadonlyMap<string, KeyVersion | undefined>,
  write: (change: ModelChange) => void,
  revision: number,
): ModelResult {
  switch (action.type) {
    case 'put': {
      const { key, value, lease, ignoreValue, ignoreLease } = action;
      const before = written.has(key) ? written.get(key) : state.at(key);
      const after = {
        key,
        value: ignoreValue && before ? before.value : value,
        create: before?.create ?? revision,
        mod: revision,
        version: (before?.version ?? 0) + 1,
        lease: ignoreLease && before ? before.lease : lease,
      };
      write({ key, after });
      return { type: 'put', previous: action.prevKv ? before : undefined };
    }
    case 'delete': {
      const gone = currentRange(action.range, state, written);
      for (const { key } of gone) write({ key, after: undefined });
      return { type: 'delete', deleted: gone.length, previous: action.prevKv ? gone : [] };
    }
    case 'range': {
      const all =
        action.revision > 0
          ? state.past(action.range, action.revision)
          : currentRange(action.range, state, written);
      return all && readResult(action, all);
    }
  }
}

function currentRange(
  range: ByteKeyRange,
  state: KeyState,
  written: ReadonlyMap<string, KeyVersion | undefined>,
): readonly KeyVersion[] {
  const stored = state.range(range);
  if (written.size === 0) return stored;
  const merged = stored.filter(({ key }) => !written.has(key));
  for (const [key, version] of written)
    if (version !== undefined && isInRange(key, range)) merged.push(version);
  return merged.sort((a, b) => (a.key < b.key ? -1 : 1));
}

export function isSameResult(model: ModelResult, real: ActionResult | undefined): boolean {
  if (model === undefined) return true;
  if (model.type === 'txn' && real?.type === 'txn')
    return (
      model.succeeded === real.succeeded &&
      model.results.length === real.results.length &&
      model.results.every((result, i) => isSameResult(result, real.results[i]))
    );
  if (model.type === 'range' && real?.type === 'range') return isSameRead(model, real);
  if (model.type === 'put' && real?.type === 'put')
    return isSameVersion(model.previous, real.previous);
  return (
    model.type === 'delete' &&
    real?.type === 'delete' &&
    model.deleted === real.deleted &&
    isSameList(model.previous, real.previous)
  );
}

/** Returns whether the response matches the model. */
export const matchesModel = (model: ModelOutcome, answer: OperationResponse): boolean =>
  answer.type === 'txn' && isSameResult(model, answer);

/** Returns whether these are exactly the revision's changes. */
export const isSameChanges = (model: readonly ModelChange[], step: RevisionChanges): boolean =>
  model.length === step.changes.length &&
  step.changes.every(
    ({ key, after }, i) => model[i]?.key === key && isSameVersion(model[i].after, after),
  );
