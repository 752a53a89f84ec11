/**
 * Checks errors that can be wrong: "compacted" for a revision that is not, "future revision" for a
 * past one, and "lease not found" for a live lease.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { operationViolation } from '#analysis/checker/guarantees/operations.ts';
import type { RevisionFloor } from '#analysis/checker/guarantees/order.ts';
import { leaseHistories } from '#analysis/checker/guarantees/leases.ts';
import type { Operation } from '#analysis/checker/history/operations.ts';
import { formatOperation } from '#analysis/checker/history/format.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

/** Returns the oldest past revision that a request reads, or 0. */
function pastRevision({ request }: Operation): number {
  if (request.type !== 'txn') return 0;
  const asked = [...request.success, ...request.failure].flatMap((action) =>
    action.type === 'range' && action.revision > 0 ? [action.revision] : [],
  );
  return asked.length === 0 ? 0 : Math.min(...asked);
}

/**
 * Returns the highest revision that could have been compacted by a given time (virtual µs), or 0.
 */
export type CompactionBound = (moment: number) => number;

export function compactionBound(operations: readonly Operation[]): CompactionBound {
  const times: number[] = [];
  const bounds: number[] = [];
  for (const { request, outcome, invokedAt } of operations.toSorted(
    (a, b) => a.invokedAt - b.invokedAt,
  )) {
    if (request.type !== 'compact' || outcome.type === 'failed') continue;
    times.push(invokedAt);
    bounds.push(Math.max(bounds.at(-1) ?? 0, request.revision));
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
    if (op.outcome.type !== 'failed') continue;
    const { message } = op.outcome;
    if (message === ERRORS.Compacted.message) {
      const compacted = compactedBefore(op.returnedAt);
      const asked = op.request.type === 'compact' ? op.request.revision : pastRevision(op) + 1;
      if (compacted < asked)
        violations.push(
          operationViolation(
            'linearizability',
            op,
            `rejected as compacted, but the latest compaction was at revision ${compacted}`,
          ),
        );
    } else if (message === ERRORS.FutureRev.message) {
      const floor = floors.get(op);
      const asked = op.request.type === 'compact' ? op.request.revision : pastRevision(op);
      const isStale = op.request.type === 'txn' && op.request.serializable;
      if (floor?.by !== undefined && asked <= floor.revision && !isStale)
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
  const asked = pastRevision(op);
  if (asked === 0 || op.request.type !== 'txn' || op.request.serializable) return [];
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
  const { request } = op;
  const leases =
    request.type === 'txn'
      ? [...request.success, ...request.failure].flatMap((action) =>
          action.type === 'put' && action.lease !== 0n ? [action.lease] : [],
        )
      : request.type === 'lease-revoke'
        ? [request.id]
        : [];
  const [lease] = leases;
  const ofLease = lease === undefined ? undefined : histories.get(lease);
  if (lease === undefined || leases.length > 1 || ofLease === undefined) return [];
  if (ofLease.revocations.some((one) => one !== op && one.invokedAt <= op.returnedAt)) return [];
  const confirmation = ofLease.confirmations.findLast(
    ({ returnedAt, invokedAt, outcome }) =>
      returnedAt < op.invokedAt &&
      outcome.type === 'ok' &&
      outcome.answer.type === 'lease' &&
      op.returnedAt < invokedAt + (Number(outcome.answer.ttl) * MICROS_PER_SECOND) / clockRateMax,
  );
  return confirmation === undefined
    ? []
    : [
        operationViolation(
          'lease-floor',
          op,
          `lease ${lease.toString(16)} was incorrectly reported as not found`,
          [formatOperation(confirmation)],
        ),
      ];
}
