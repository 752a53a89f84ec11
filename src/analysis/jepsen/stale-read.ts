/** Recognizes a stale read, the most common reason why a history is not linearizable. */

import type { JepsenOperation } from '#analysis/jepsen/operation.ts';
import { formatHistoryValue, type Value } from '#analysis/jepsen/value.ts';
import type { StaleRead } from '#protocol/explain/client-history.ts';

interface Access {
  readonly operation: JepsenOperation;
  readonly type: 'read' | 'write';
  readonly key: string;
  readonly value: Value;
}

/** Returns the operations that are a single read or write of a known value. */
const accessesOf = (operations: readonly JepsenOperation[]): readonly Access[] =>
  operations.flatMap((operation) => {
    const [step, ...more] = operation.steps;
    if (step === undefined || more.length > 0 || operation.returnedAt === Infinity) return [];
    return step.type === 'write' || (step.type === 'read' && step.isKnown)
      ? [
          {
            operation,
            type: step.type === 'read' ? 'read' : 'write',
            key: step.key,
            value: step.value,
          },
        ]
      : [];
  });

/** Checks whether an operation may have stored the value that was read. */
const mayStore = ({ steps }: JepsenOperation, { key, value }: Access): boolean =>
  steps.some(
    (step) =>
      step.key === key &&
      (step.type === 'append' ||
        ((step.type === 'write' || step.type === 'cas') && step.value === value)),
  );

/**
 * Finds a read that started after another operation had finished with a different value. This is a
 * contradiction if every write of the value that was read had finished before that operation began.
 * @param part the operations to choose from
 * @param history all operations, since any of them could have restored the value
 */
export function findStaleRead(
  part: readonly JepsenOperation[],
  history: readonly JepsenOperation[],
): StaleRead | undefined {
  const accesses = accessesOf(part);
  for (const read of accesses.filter(({ type }) => type === 'read')) {
    const storedBy = history
      .filter((operation) => mayStore(operation, read))
      .reduce((latest, { returnedAt }) => Math.max(latest, returnedAt), -Infinity);
    const newer = accesses.findLast(
      ({ operation, key, value }) =>
        key === read.key &&
        value !== read.value &&
        value !== undefined &&
        operation.invokedAt > storedBy &&
        operation.returnedAt < read.operation.invokedAt,
    );
    if (newer !== undefined)
      return {
        client: read.operation.process,
        value: formatHistoryValue(read.value),
        newer: {
          client: newer.operation.process,
          type: newer.type,
          value: formatHistoryValue(newer.value),
        },
      };
  }
  return undefined;
}
