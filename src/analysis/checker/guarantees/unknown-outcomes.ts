/**
 * Checks the revisions that no acknowledged operation produced. Each must come from one operation
 * with an unknown outcome or from a lease ending. Such an operation takes effect at most once
 * (twice would be a duplicated request), after it starts, and after everything that had ended by
 * then.
 */

import { simTime } from '#base/brand.ts';
import { stateAt, type RevisionClaims } from '#analysis/checker/guarantees/operations.ts';
import { checkLeases } from '#analysis/checker/guarantees/leases.ts';
import type { RevisionFloor } from '#analysis/checker/guarantees/order.ts';
import { mayWrite, type Operation } from '#analysis/checker/history/operations.ts';
import { formatKeyChange } from '#analysis/checker/history/format.ts';
import type { ChangeLog, RevisionChanges } from '#analysis/checker/history/change-log.ts';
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
  const unclaimed = replay.steps.filter(({ revision }) => !claims.byRevision.has(revision));
  const open = operations.filter(
    ({ outcome, request }) =>
      outcome.type === 'unknown' && request.type === 'txn' && mayWrite(request),
  );
  const used = new Set<Operation>();
  const explained = new Set<number>();
  // All these intervals are open-ended, so greedily match the earliest operation to the first
  // revision it could have produced.
  for (const step of unclaimed) {
    const op = open.find((one) => !used.has(one) && mayHaveMade(one, step, replay, floors));
    if (op === undefined) continue;
    used.add(op);
    explained.add(step.revision);
  }
  const leases = checkLeases(
    operations,
    unclaimed,
    replay,
    ({ revision }) => explained.has(revision),
    clockRateMax,
  );
  const violations = [...leases.violations];
  if (
    operations.some(
      ({ request, outcome }) =>
        request.type === 'other' && request.writes && outcome.type !== 'failed',
    )
  )
    return violations;
  for (const step of unclaimed) {
    if (explained.has(step.revision) || leases.ended.has(step.revision)) continue;
    violations.push({
      property: 'linearizability',
      members: [`revision ${step.revision}`],
      index: 0,
      at: simTime(step.at),
      detail:
        'unexplained change: it matches no acknowledged write, pending write or lease expiration',
      events: [step.changes.map(formatKeyChange).join(', ')],
    });
  }
  return violations;
}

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
