/** Operations of a history as lines, with the file's own names. */

import type { ClientOperation, Step } from '#analysis/jepsen/operation.ts';
import { valueText } from '#analysis/jepsen/value.ts';
import type { HistoryPlace } from '#protocol/explain/client-history.ts';

function stepText(step: Step): string {
  const on = step.key === '' ? '' : ` ${step.key}`;
  switch (step.type) {
    case 'read':
      return `read${on} → ${step.isKnown ? valueText(step.value) : '?'}`;
    case 'write':
      return step.value === undefined ? `delete${on}` : `write${on} ${step.value}`;
    case 'append':
      return `append${on} ${valueText(step.value)}`;
    case 'cas':
      return `cas${on} ${valueText(step.expected)} → ${valueText(step.value)}${step.done ? '' : ', refused'}`;
    case 'acquire':
    case 'release':
      return `${step.type}${on}`;
  }
}

/** What it did, without who and when. */
export const stepsText = ({ steps }: Pick<ClientOperation, 'steps'>): string =>
  steps.map(stepText).join('; ');

export function placeOf({ times, lines, returnedAt }: ClientOperation): HistoryPlace {
  const [begin, end] = times[0] === undefined ? lines : times;
  return {
    by: times[0] === undefined ? 'line' : 'time',
    begin: String(begin),
    end: returnedAt === Infinity ? undefined : end?.toString(),
  };
}

/** `process 3: read → 4, 12 to 15`: by the file's times, or by its lines where it has none. */
export function operationText(operation: ClientOperation): string {
  const { by, begin, end } = placeOf(operation);
  const until = end === undefined ? 'no answer' : `to ${end}`;
  return `process ${operation.process}: ${stepsText(operation)}, ${by === 'line' ? 'line ' : ''}${begin} ${until}`;
}
