/**
 * Checks real-time order (strict serializability, etcd's API guarantees). An operation that ended
 * before another started precedes it in revision order, and nothing is observed before it happens.
 * Responses carry revisions, so this takes linear time after sorting.
 */

import type { Operation } from '#analysis/checker/history/operations.ts';
import { formatOperation } from '#analysis/checker/history/format.ts';
import {
  operationViolation,
  type RevisionClaims,
} from '#analysis/checker/guarantees/operations.ts';
import type { ChangeLog } from '#analysis/checker/history/change-log.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

/** Returns a successful response's revision, or 0. */
const revisionOf = ({ outcome }: Operation): number =>
  outcome.type === 'ok' ? outcome.answer.revision : 0;

/**
 * Returns whether an operation must see the latest state. The others are served from one member's
 * local state.
 */
const isLinearizable = ({ request }: Operation): boolean =>
  request.type === 'txn'
    ? !request.serializable
    : request.type !== 'lease-renew' && request.type !== 'other';

/** The latest revision that any client had seen before a given time. */
export interface RevisionFloor {
  readonly revision: number;
  readonly by: Operation | undefined;
}

/**
 * Maps each operation, in start order, to the latest revision among the operations that ended
 * before it started.
 */
export function revisionFloors(
  operations: readonly Operation[],
): ReadonlyMap<Operation, RevisionFloor> {
  const begun = operations.toSorted((a, b) => a.invokedAt - b.invokedAt);
  const ended = operations
    .filter((op) => op.returnedAt !== Infinity)
    .toSorted((a, b) => a.returnedAt - b.returnedAt);
  const floors = new Map<Operation, RevisionFloor>();
  let next = 0;
  let floor: RevisionFloor = { revision: 0, by: undefined };
  for (const op of begun) {
    for (
      let one = ended[next];
      one !== undefined && one.returnedAt < op.invokedAt;
      one = ended[++next]
    )
      if (revisionOf(one) > floor.revision) floor = { revision: revisionOf(one), by: one };
    floors.set(op, floor);
  }
  return floors;
}

/** Checks the real-time order of all successful operations. */
export function checkOrder(
  operations: readonly Operation[],
  floors: ReadonlyMap<Operation, RevisionFloor>,
  replay: ChangeLog,
  claims: RevisionClaims,
): readonly Violation[] {
  const violations: Violation[] = [];
  for (const op of operations) {
    const revision = revisionOf(op);
    if (revision === 0) continue;
    const seenAt = replay.step(revision)?.at ?? 0;
    if (seenAt > op.returnedAt)
      violations.push(
        operationViolation(
          'linearizability',
          op,
          `returned revision ${revision} before any member had applied it`,
        ),
      );
    const isWrite = claims.byRevision.get(revision) === op;
    if (isWrite && seenAt < op.invokedAt)
      violations.push(
        operationViolation(
          'linearizability',
          op,
          `revision ${revision} was applied before the request was sent`,
        ),
      );
    const floor = floors.get(op);
    if (floor?.by === undefined || !isLinearizable(op)) continue;
    if (revision > floor.revision || (revision === floor.revision && !isWrite)) continue;
    const detail = `returned revision ${revision}, but revision ${floor.revision} was returned before the request started`;
    violations.push(operationViolation('linearizability', op, detail, [formatOperation(floor.by)]));
  }
  return [...violations, ...checkSessions(operations)];
}

/**
 * Checks that the revisions one client sees from one member never decrease, even for serializable
 * reads.
 */
function checkSessions(operations: readonly Operation[]): readonly Violation[] {
  const violations: Violation[] = [];
  const last = new Map<string, Operation>();
  for (const op of operations
    .filter((one) => revisionOf(one) > 0 && one.member !== 0)
    .toSorted((a, b) => a.invokedAt - b.invokedAt)) {
    const session = `${op.client} ${op.member}`;
    const before = last.get(session);
    if (
      before === undefined ||
      before.returnedAt >= op.invokedAt ||
      revisionOf(op) >= revisionOf(before)
    ) {
      if (before === undefined || revisionOf(op) >= revisionOf(before)) last.set(session, op);
      continue;
    }
    const detail = `the member returned revision ${revisionOf(op)} after ${revisionOf(before)}`;
    violations.push(operationViolation('monotone-revision', op, detail, [formatOperation(before)]));
  }
  return violations;
}
