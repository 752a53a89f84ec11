/**
 * Checks the revisions that no acknowledged operation produced. Each must come from one operation
 * with an unknown outcome or from a lease ending. Such an operation takes effect at most once
 * (twice would be a duplicated request), after it starts, and after everything that had ended by
 * then.
 */

import { simTime } from '#base/brand.ts';
import { mayFollowWrite } from '#etcd/api/errors.ts';
import { stateAt, type RevisionClaims } from '#analysis/checker/guarantees/operations.ts';
import { checkLeaseEnd, leaseHistories } from '#analysis/checker/guarantees/leases.ts';
import type { RevisionFloor } from '#analysis/checker/guarantees/order.ts';
import type { Operation, OperationResult } from '#analysis/checker/history/operations.ts';
import { formatKeyChange } from '#analysis/checker/history/format.ts';
import type { ChangeLog, RevisionChanges } from '#analysis/checker/history/change-log.ts';
import { possibleActions } from '#analysis/checker/history/txn-actions.ts';
import { evaluate, isSameChanges } from '#analysis/checker/history/txn-model.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

/** Reports the revisions that cannot be accounted for. */
export function checkUnclaimed(
  operations: readonly Operation[],
  floors: ReadonlyMap<Operation, RevisionFloor>,
  replay: ChangeLog,
  claims: RevisionClaims,
  clockRateMax: number,
): readonly Violation[] {
  const open = operations.filter(
    ({ outcome, request }) =>
      isUncertain(outcome) &&
      request.type === 'txn' &&
      possibleActions(request).some(({ type }) => type !== 'range'),
  );
  const authors = new Map<Operation, RevisionChanges>();
  /** Finds an author for the revision, and moves other revisions to different ones if necessary. */
  const assign = (step: RevisionChanges, tried: Set<Operation>): boolean => {
    const fits = (op: Operation): boolean => mayHaveMade(op, step, replay, floors);
    const canBeFreed = ([op, other]: readonly [Operation, RevisionChanges]): boolean =>
      !tried.has(op) && fits(op) && assign(other, tried.add(op));
    const author =
      open.find((op) => !authors.has(op) && fits(op)) ?? [...authors].find(canBeFreed)?.[0];
    if (author !== undefined) authors.set(author, step);
    return author !== undefined;
  };
  const histories = leaseHistories(operations);
  const recipes = operations.filter(({ request }) => request.type === 'other' && request.writes);
  return replay.steps.flatMap((step) => {
    if (claims.byRevision.has(step.revision)) return [];
    const asLeaseEnd = checkLeaseEnd(step, histories, replay, clockRateMax);
    if (asLeaseEnd?.length === 0) return [];
    // Lock and election calls write keys that their requests do not spell out, even if they fail.
    if (recipes.some((op) => op.invokedAt <= step.at && step.at <= op.returnedAt)) return [];
    return assign(step, new Set()) ? [] : (asLeaseEnd ?? [unexplained(step)]);
  });
}

const isUncertain = (outcome: OperationResult): boolean =>
  outcome.type === 'unknown' || (outcome.type === 'failed' && mayFollowWrite(outcome.message));

const unexplained = (step: RevisionChanges): Violation => ({
  property: 'linearizability',
  members: [`revision ${step.revision}`],
  index: 0,
  at: simTime(step.at),
  detail: 'unexplained change: it matches no acknowledged write, pending write or lease expiration',
  events: [step.changes.map(formatKeyChange).join(', ')],
});

function mayHaveMade(
  op: Operation,
  step: RevisionChanges,
  replay: ChangeLog,
  floors: ReadonlyMap<Operation, RevisionFloor>,
): boolean {
  if (
    op.request.type !== 'txn' ||
    op.invokedAt > step.at ||
    step.revision <= (floors.get(op)?.revision ?? 0)
  )
    return false;
  const { changes } = evaluate(op.request, stateAt(replay, step.revision - 1), step.revision);
  return changes.length > 0 && isSameChanges(changes, step);
}
