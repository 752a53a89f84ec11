/** What a history is held against: what is there at the beginning, and what each operation may answer and change. */

import type { Model } from '#analysis/checker/guarantees/search.ts';
import type { ClientOperation, Step } from '#analysis/jepsen/operation.ts';
import { HISTORY_MODELS, type HistoryModel } from '#protocol/explain/client-history.ts';
import { ANYTHING, appended, type Value } from '#analysis/jepsen/value.ts';

export const MODELS = HISTORY_MODELS;
export type ModelName = HistoryModel;

/** Which steps a model has. */
const STEPS: Readonly<Record<ModelName, readonly Step['type'][]>> = {
  register: ['read', 'write', 'cas'],
  'cas-register': ['read', 'write', 'cas'],
  'multi-register': ['read', 'write', 'cas', 'append'],
  kv: ['read', 'write', 'cas', 'append'],
  mutex: ['acquire', 'release'],
  etcd: ['read', 'write', 'cas', 'append'],
};

const LOCKED = 'locked';

/** The model that the operations speak of. */
export function guessModel(
  operations: readonly ClientOperation[],
  isVersioned: boolean,
): ModelName {
  const steps = operations.flatMap((one) => one.steps);
  const has = (type: Step['type']): boolean => steps.some((step) => step.type === type);
  if (has('acquire') || has('release')) return 'mutex';
  if (!isVersioned && operations.some(({ revision }) => revision !== undefined)) return 'etcd';
  if (operations.some((one) => one.steps.length > 1)) return 'multi-register';
  if (has('append') || steps.some(({ key }) => key !== '')) return 'kv';
  return has('cas') ? 'cas-register' : 'register';
}

/** The first operation that a model does not know. */
export const unsuited = (
  model: ModelName,
  operations: readonly ClientOperation[],
): ClientOperation | undefined =>
  operations.find(({ steps }) => steps.some(({ type }) => !STEPS[model].includes(type)));

/**
 * What may be there at the beginning, where nobody says: Jepsen's registers often begin at 0, keys with texts at an
 * empty one.
 */
export function initialValues(
  model: ModelName,
  isLog: boolean,
  operations: readonly ClientOperation[],
): readonly Value[] {
  if (isLog || model === 'mutex' || model === 'etcd') return [undefined];
  const hasTexts = operations.some(({ steps }) =>
    steps.some((step) => 'value' in step && step.value?.startsWith('"') === true),
  );
  return [model === 'kv' && hasTexts ? '""' : '0', undefined];
}

interface State {
  readonly values: readonly Value[];
  /** Writes so far, where answers carry revisions. */
  readonly revision: number;
  /** The revision is at least that: there may have been writes that the history does not have. */
  readonly isOpen: boolean;
}

/** The value after a step; `false`: it cannot have gone so. */
function after(value: Value, step: Step, isAnswered: boolean): Value | false {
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

/** Revisions before the first write, and where there may be writes that are not known. */
export interface Counting {
  readonly first: number;
  readonly gaps: 'nowhere' | 'before' | 'anywhere';
}

/**
 * Whether a step that found this value makes a revision. A delete that finds nothing makes none, nor does a comparison
 * that fails.
 */
function isWrite(value: Value, step: Step, isAnswered: boolean): boolean {
  if (step.type === 'cas') return isAnswered ? step.done : value === step.expected;
  return isDelete(step) ? value !== undefined && value !== ANYTHING : step.type !== 'read';
}

const isDelete = (step: Step): boolean => step.type === 'write' && step.value === undefined;

/** Stands for every value that nobody saw, not even with more appended to it. No other value is written so. */
const UNSEEN = 'unseen';

/**
 * Appends that overlap make another value in each of their orders. Those that nobody saw are one state of the search.
 */
function orUnseen(steps: readonly Step[]): (value: string) => string {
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
    // Without the quote that ends a text.
    const begin = value.slice(0, -1);
    return seen.some((one) => one.startsWith(begin)) ? value : UNSEEN;
  };
}

/** @param steps of all operations @param revisions where the operations' revisions have to fit too */
export function historyModel(
  steps: readonly Step[],
  initial: Value,
  revisions: Counting | undefined,
): Model<State, ClientOperation, true> {
  const keys = [...new Set(steps.map(({ key }) => key))];
  const told = orUnseen(steps);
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
        // Nobody knows whether it found something.
        isOpen ||= values[at] === ANYTHING && isDelete(step);
        if (next !== values[at])
          values = values.with(
            at,
            step.type === 'append' && next !== undefined ? told(next) : next,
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
