/** Converts a checked history to the form that the page renders. */

import { checkPart } from '#analysis/jepsen/check.ts';
import type { Judged } from '#analysis/jepsen/check-history-file.ts';
import type { JepsenOperation } from '#analysis/jepsen/operation.ts';
import { placeOf, formatOperationSteps } from '#analysis/jepsen/format-operation.ts';
import { findStaleRead } from '#analysis/jepsen/stale-read.ts';
import { formatHistoryValue } from '#analysis/jepsen/value.ts';
import type { HistoryCheckResult } from '#protocol/explain/client-history.ts';

/** Maximum number of operations to display. */
const SHOWN_MAX = 200;

/**
 * Merges the orders of independent groups, placing each operation at the earliest time that its
 * group allows.
 * @returns each operation's 1-based position
 */
function placesOf(
  orders: readonly (readonly JepsenOperation[])[],
): ReadonlyMap<JepsenOperation, number> {
  const timed = orders.flatMap((order) => {
    let at = -Infinity;
    return order.map((operation) => ({ operation, at: (at = Math.max(at, operation.invokedAt)) }));
  });
  timed.sort((a, b) => a.at - b.at);
  return new Map(timed.map(({ operation }, place) => [operation, place + 1] as const));
}

const isRead = ({ steps }: JepsenOperation): boolean => steps.every(({ type }) => type === 'read');

export function toDisplayHistory(judged: Judged): HistoryCheckResult {
  if (judged.type === 'error') return judged;
  const { model, operations, rules, verdict, unknownOutcomes, nilReads, unknownFields } = judged;
  // Recheck the minimal part to find its longest valid order.
  const wrong = verdict.type === 'not linearizable' ? checkPart(verdict.part, rules) : undefined;
  const [best, stuck] =
    wrong?.type === 'not linearizable'
      ? [wrong.best, new Set(wrong.stuck)]
      : [[], new Set<JepsenOperation>()];
  const places = placesOf(verdict.type === 'linearizable' ? verdict.orders : [best]);
  const shown = (verdict.type === 'not linearizable' ? verdict.part : operations).slice(
    0,
    SHOWN_MAX,
  );
  return {
    type: 'judged',
    verdict: verdict.type,
    model,
    count: operations.length,
    unknownOutcomes,
    nilReads,
    unknownFields,
    initial: rules.initial.map(formatHistoryValue),
    staleRead: verdict.type === 'not linearizable' ? findStaleRead(shown, operations) : undefined,
    operations: shown.map((operation, call) => {
      const isOpen = operation.returnedAt === Infinity;
      return {
        client: operation.process,
        call,
        member: undefined,
        invokedAt: operation.invokedAt,
        returnedAt: isOpen ? undefined : operation.returnedAt,
        outcome: isOpen ? 'unknown' : 'ok',
        kind: isRead(operation) ? 'get' : 'put',
        serializable: false,
        key: operation.steps[0]?.key ?? '',
        value: undefined,
        revision: places.get(operation) ?? 0,
        text: formatOperationSteps(operation),
        place: placeOf(operation),
        message: '',
        isStuck: stuck.has(operation),
      };
    }),
  };
}
