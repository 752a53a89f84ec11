/**
 * Checks errors that can be wrong: "compacted" for a revision that is not, "future revision" for a
 * past one, and "lease not found" for a live lease.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { operationViolation } from '#analysis/checker/guarantees/operations.ts';
import type { RevisionFloor } from '#analysis/checker/guarantees/order.ts';
import { leaseHistories } from '#analysis/checker/guarantees/leases.ts';
import type { KeyAction, Operation } from '#analysis/checker/history/operations.ts';
import { formatOperation } from '#analysis/checker/history/format.ts';
import {
  leasesNeededBy,
  performedActions,
  possibleActions,
} from '#analysis/checker/history/txn-actions.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

/** Returns the revisions that the actions ask for explicitly. */
const revisionsRead = (actions: readonly KeyAction[]): readonly number[] =>
  actions.flatMap((action) =>
    action.type === 'range' && action.revision !== 0 ? [action.revision] : [],
  );

/**
 * Returns the oldest revision that a stream of the latest data can have, or nothing for other
 * requests. A compaction can pass that revision while the stream is open.
 */
function streamRevisions(
  op: Operation,
  floors: ReadonlyMap<Operation, RevisionFloor>,
): readonly number[] {
  const { request } = op;
  if (request.type !== 'txn') return [];
  const [action] = request.success;
  if (action?.type !== 'range' || action.isStreamed !== true || action.revision !== 0) return [];
  return [Math.max(1, request.serializable ? 0 : (floors.get(op)?.revision ?? 0))];
}

/**
 * Returns the highest revision that could have been compacted by a given time (virtual µs), or 0.
 */
export type CompactionBound = (moment: number) => number;

/** A compaction, and the earliest time at which it could have happened. */
export interface Compaction {
  readonly revision: number;
  readonly at: number;
}

/** @param automatic the compactions that no client requested */
export function compactionBound(
  operations: readonly Operation[],
  automatic: readonly Compaction[],
): CompactionBound {
  const requested = operations.flatMap(({ request, outcome, invokedAt }) =>
    request.type === 'compact' && outcome.type !== 'failed'
      ? [{ revision: request.revision, at: invokedAt }]
      : [],
  );
  const times: number[] = [];
  const bounds: number[] = [];
  for (const { revision, at } of [...requested, ...automatic].sort((a, b) => a.at - b.at)) {
    times.push(at);
    bounds.push(Math.max(bounds.at(-1) ?? 0, revision));
  }
  return (moment) => {
    let low = 0;
    let high = times.length;
    while (low < high) {
      const mid = (low + high) >> 1;
      if ((times[mid] ?? Infinity) <= moment) low = mid + 1;
      else high = mid;
    }
    return bounds[low - 1] ?? 0;
  };
}

export function checkRejections(
  operations: readonly Operation[],
  floors: ReadonlyMap<Operation, RevisionFloor>,
  compactedBefore: CompactionBound,
  clockRateMax = 1,
): readonly Violation[] {
  const violations: Violation[] = [];
  const histories = leaseHistories(operations);
  for (const op of operations) {
    if (op.outcome.type === 'ok') {
      violations.push(...readsTooFarBack(op, operations));
      continue;
    }
    const { request } = op;
    if (op.outcome.type !== 'failed' || request.type === 'other') continue;
    const { message } = op.outcome;
    // An error does not say which branch was taken, so any of them can justify it.
    const asked =
      request.type === 'compact'
        ? [request.revision]
        : revisionsRead(request.type === 'txn' ? possibleActions(request) : []);
    if (message === ERRORS.Compacted.message) {
      const compacted = compactedBefore(op.returnedAt);
      const oldest = request.type === 'compact' ? compacted + 1 : compacted;
      if ([...asked, ...streamRevisions(op, floors)].every((revision) => revision >= oldest))
        violations.push(
          operationViolation(
            'linearizability',
            op,
            `rejected as compacted, but the latest compaction was at revision ${compacted}`,
          ),
        );
    } else if (message === ERRORS.FutureRev.message) {
      const floor = floors.get(op);
      const isStale = request.type === 'txn' && request.serializable;
      if (floor?.by !== undefined && !isStale && asked.every((one) => one <= floor.revision))
        violations.push(
          operationViolation(
            'linearizability',
            op,
            'rejected as a future revision, but that revision already existed',
            [formatOperation(floor.by)],
          ),
        );
    } else if (message === ERRORS.LeaseNotFound.message)
      violations.push(...missedLease(op, histories, clockRateMax));
  }
  return violations;
}

/** Checks that a linearizable read is rejected if its revision was compacted before it started. */
function readsTooFarBack(op: Operation, operations: readonly Operation[]): readonly Violation[] {
  if (op.request.type !== 'txn' || op.request.serializable) return [];
  if (op.outcome.type !== 'ok' || op.outcome.answer.type !== 'txn') return [];
  const actions = performedActions(op.request, op.outcome.answer).map(({ action }) => action);
  const asked = Math.min(...revisionsRead(actions).filter((revision) => revision > 0));
  if (asked === Infinity) return [];
  const by = operations.find(
    ({ request, outcome, returnedAt }) =>
      request.type === 'compact' &&
      outcome.type === 'ok' &&
      returnedAt < op.invokedAt &&
      request.revision > asked,
  );
  return by === undefined
    ? []
    : [
        operationViolation('linearizability', op, `read at ${asked}, which had been compacted`, [
          formatOperation(by),
        ]),
      ];
}

/** Checks that a granted, unrevoked and unexpired lease is not reported missing. */
function missedLease(
  op: Operation,
  histories: ReturnType<typeof leaseHistories>,
  clockRateMax: number,
): readonly Violation[] {
  const leases = [...new Set(leasesNeededBy(op.request))];
  const confirmations = leases.flatMap((lease) => {
    const ofLease = histories.get(lease);
    if (ofLease?.revocations.some((one) => one !== op && one.invokedAt <= op.returnedAt)) return [];
    const confirmation = ofLease?.confirmations.findLast(
      ({ returnedAt, invokedAt, outcome }) =>
        returnedAt < op.invokedAt &&
        outcome.type === 'ok' &&
        outcome.answer.type === 'lease' &&
        op.returnedAt < invokedAt + (Number(outcome.answer.ttl) * MICROS_PER_SECOND) / clockRateMax,
    );
    return confirmation ?? [];
  });
  if (leases.length === 0 || confirmations.length < leases.length) return [];
  return [
    operationViolation(
      'lease-floor',
      op,
      `lease ${leases.map((lease) => lease.toString(16)).join(' or ')} was incorrectly reported as not found`,
      confirmations.map(formatOperation),
    ),
  ];
}
