/**
 * The models that histories are checked against: the initial state, and each operation's allowed
 * responses and effects.
 */

import type { Model } from '#analysis/checker/guarantees/search.ts';
import type { JepsenOperation, OperationStep } from '#analysis/jepsen/operation.ts';
import { HISTORY_MODELS, type HistoryModel } from '#protocol/explain/client-history.ts';
import { ANYTHING, appended, type Value } from '#analysis/jepsen/value.ts';

export const MODELS = HISTORY_MODELS;
export type ModelName = HistoryModel;

/** The step types that each model supports. */
const STEPS: Readonly<Record<ModelName, readonly OperationStep['type'][]>> = {
  register: ['read', 'write', 'cas'],
  'cas-register': ['read', 'write', 'cas'],
  'multi-register': ['read', 'write', 'cas', 'append'],
  kv: ['read', 'write', 'cas', 'append'],
  mutex: ['acquire', 'release'],
  etcd: ['read', 'write', 'cas', 'append'],
};

const LOCKED = 'locked';

/** Infers the model from the operations. */
export function guessModel(
  operations: readonly JepsenOperation[],
  isVersioned: boolean,
): ModelName {
  const steps = operations.flatMap((one) => one.steps);
  const has = (type: OperationStep['type']): boolean => steps.some((step) => step.type === type);
  if (has('acquire') || has('release')) return 'mutex';
  if (!isVersioned && operations.some(({ revision }) => revision !== undefined)) return 'etcd';
  if (operations.some((one) => one.steps.length > 1)) return 'multi-register';
  if (has('append') || steps.some(({ key }) => key !== '')) return 'kv';
  return has('cas') ? 'cas-register' : 'register';
}

/** Returns the first operation that the model does not support. */
export const firstUnsupported = (
  model: ModelName,
  operations: readonly JepsenOperation[],
): JepsenOperation | undefined =>
  operations.find(({ steps }) => steps.some(({ type }) => !STEPS[model].includes(type)));

/**
 * Returns the default initial values. Jepsen's registers often start at 0, and string-valued keys
 * start empty.
 */
export function initialValues(
  model: ModelName,
  isLog: boolean,
  operations: readonly JepsenOperation[],
): readonly Value[] {
  if (isLog || model === 'mutex' || model === 'etcd') return [undefined];
  const hasTexts = operations.some(({ steps }) =>
    steps.some((step) => 'value' in step && step.value?.startsWith('"') === true),
  );
  return [model === 'kv' && hasTexts ? '""' : '0', undefined];
}

interface State {
  readonly values: readonly Value[];
  /** Number of writes so far, if responses carry revisions. */
  readonly revision: number;
  /** Whether `revision` is only a lower bound, because the history may omit writes. */
  readonly isOpen: boolean;
}

/** Returns the value after a step, or `false` if the step is impossible. */
function after(value: Value, step: OperationStep, isAnswered: boolean): Value | false {
  const isFirstSeen = value === ANYTHING && isAnswered;
  switch (step.type) {
    case 'read':
      if (isFirstSeen && step.isKnown) return step.value;
      return !isAnswered || !step.isKnown || step.value === value ? value : false;
    case 'write':
      return step.value;
    case 'append':
      return appended(value, step.value);
    case 'cas':
      if (isFirstSeen) return step.done ? step.value : value;
      if (!isAnswered) return value === step.expected ? step.value : value;
      return (value === step.expected) === step.done && (step.done ? step.value : value);
    case 'acquire':
      return value === undefined && LOCKED;
    case 'release':
      return value === LOCKED && undefined;
  }
}

/** The revision before the first write, and where unrecorded writes may occur. */
export interface RevisionRules {
  readonly first: number;
  readonly gaps: 'nowhere' | 'before' | 'anywhere';
}

/**
 * Returns whether a step creates a revision, given the current value. Deleting a missing key and a
 * failed comparison do not.
 */
function isWrite(value: Value, step: OperationStep, isAnswered: boolean): boolean {
  if (step.type === 'cas') return isAnswered ? step.done : value === step.expected;
  return isDelete(step) ? value !== undefined && value !== ANYTHING : step.type !== 'read';
}

const isDelete = (step: OperationStep): boolean =>
  step.type === 'write' && step.value === undefined;

/**
 * Placeholder for any value that was never observed, even as a prefix. It cannot collide with a
 * real value.
 */
const UNSEEN = 'unseen';

/**
 * Returns a function that maps unobserved values to `UNSEEN`. Each order of concurrent appends
 * yields a different value, so this collapses them into one search state.
 */
function orUnseen(steps: readonly OperationStep[]): (value: string) => string {
  const seen = [
    ...new Set(
      steps.flatMap(
        (step) =>
          (step.type === 'read' ? step.value : step.type === 'cas' ? step.expected : undefined) ??
          [],
      ),
    ),
  ];
  return (value) => {
    // Drop a string's closing quote.
    const begin = value.slice(0, -1);
    return seen.some((one) => one.startsWith(begin)) ? value : UNSEEN;
  };
}

/**
 * @param steps the steps of all operations
 * @param revisions set if the operations' revisions must match too
 */
export function historyModel(
  steps: readonly OperationStep[],
  initial: Value,
  revisions: RevisionRules | undefined,
): Model<State, JepsenOperation, true> {
  const keys = [...new Set(steps.map(({ key }) => key))];
  const observable = orUnseen(steps);
  const place = new Map(keys.map((key, at) => [key, at]));
  return {
    initial: {
      values: keys.map(() => initial),
      revision: revisions?.first ?? 0,
      isOpen: (revisions?.gaps ?? 'nowhere') !== 'nowhere',
    },
    step(state, operation, isAnswered) {
      let { values, isOpen } = state;
      let least = state.revision;
      for (const step of operation.steps) {
        const at = place.get(step.key) ?? 0;
        const next = after(values[at], step, isAnswered === true);
        if (next === false) return undefined;
        if (isWrite(values[at], step, isAnswered === true)) least = state.revision + 1;
        // It is unknown whether the delete found a key.
        isOpen ||= values[at] === ANYTHING && isDelete(step);
        if (next !== values[at])
          values = values.with(
            at,
            step.type === 'append' && next !== undefined ? observable(next) : next,
          );
      }
      if (revisions === undefined)
        return values === state.values ? state : { values, revision: 0, isOpen: false };
      const { revision } = operation;
      if (revision === undefined) return { values, revision: least, isOpen };
      return revision === least || (isOpen && revision > least)
        ? { values, revision, isOpen: revisions.gaps === 'anywhere' }
        : undefined;
    },
    name: ({ values, revision, isOpen }) =>
      `${revision}${isOpen ? '+' : ' '}${values.map((value) => value ?? '').join('\u0001')}`,
  };
}
