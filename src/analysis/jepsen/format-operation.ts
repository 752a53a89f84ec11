/** Formats history operations, using the file's own names. */

import type { JepsenOperation, OperationStep } from '#analysis/jepsen/operation.ts';
import { formatHistoryValue } from '#analysis/jepsen/value.ts';
import type { HistoryPosition } from '#protocol/explain/client-history.ts';

function stepText(step: OperationStep): string {
  const on = step.key === '' ? '' : ` ${step.key}`;
  switch (step.type) {
    case 'read':
      return `read${on} → ${step.isKnown ? formatHistoryValue(step.value) : '?'}`;
    case 'write':
      return step.value === undefined ? `delete${on}` : `write${on} ${step.value}`;
    case 'append':
      return `append${on} ${formatHistoryValue(step.value)}`;
    case 'cas':
      return `cas${on} ${formatHistoryValue(step.expected)} → ${formatHistoryValue(step.value)}${step.done ? '' : ', refused'}`;
    case 'acquire':
    case 'release':
      return `${step.type}${on}`;
  }
}

/** Formats an operation's steps, without its process or time. */
export const formatOperationSteps = ({ steps }: Pick<JepsenOperation, 'steps'>): string =>
  steps.map(stepText).join('; ');

export function placeOf({ times, lines, returnedAt }: JepsenOperation): HistoryPosition {
  const [begin, end] = times[0] === undefined ? lines : times;
  return {
    by: times[0] === undefined ? 'line' : 'time',
    begin: String(begin),
    end: returnedAt === Infinity ? undefined : end?.toString(),
  };
}

/**
 * Formats an operation, such as `process 3: read → 4, 12 to 15`. Uses line numbers if the file has
 * no timestamps.
 */
export function formatClientOperation(operation: JepsenOperation): string {
  const { by, begin, end } = placeOf(operation);
  const until = end === undefined ? 'no answer' : `to ${end}`;
  return `process ${operation.process}: ${formatOperationSteps(operation)}, ${by === 'line' ? 'line ' : ''}${begin} ${until}`;
}
