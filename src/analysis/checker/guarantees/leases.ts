/**
 * Checks lease guarantees (etcd's API guarantees). A lease lives for at least its TTL from its
 * grant or last acknowledged renewal. When it expires or is revoked, all of its keys are deleted in
 * one revision. It may live longer, because a new leader resets every lease to its full TTL.
 *
 * As in etcd, a lease can expire as early as the fastest clock in the run permits, and renewals
 * guarantee nothing while a deposed leader still acts as leader (etcd issue 15247; see `renewal` in
 * history/recorder.ts).
 */

import { simTime, MICROS_PER_SECOND } from '#base/brand.ts';
import { isDeletionOf } from '#analysis/checker/guarantees/operations.ts';
import type { Operation } from '#analysis/checker/history/operations.ts';
import { formatKeyChange, formatOperation } from '#analysis/checker/history/format.ts';
import type { ChangeLog, RevisionChanges } from '#analysis/checker/history/change-log.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

/** Client operations on one lease. */
interface LeaseHistory {
  /** Grants that may have taken effect. An ID can be granted again once its lease has ended. */
  readonly grants: Operation[];
  /** Acknowledged grants and renewals. */
  readonly confirmations: Operation[];
  readonly revocations: Operation[];
}

export function leaseHistories(
  operations: readonly Operation[],
): ReadonlyMap<bigint, LeaseHistory> {
  const histories = new Map<bigint, LeaseHistory>();
  const historyOf = (id: bigint): LeaseHistory => {
    const known = histories.get(id);
    if (known !== undefined) return known;
    const fresh: LeaseHistory = { grants: [], confirmations: [], revocations: [] };
    histories.set(id, fresh);
    return fresh;
  };
  for (const op of operations) {
    const { request, outcome } = op;
    if (request.type === 'lease-grant' && outcome.type !== 'failed')
      historyOf(request.id).grants.push(op);
    if (request.type === 'lease-revoke' && outcome.type !== 'failed')
      historyOf(request.id).revocations.push(op);
    else if (outcome.type === 'ok' && outcome.answer.type === 'lease')
      historyOf(outcome.answer.id).confirmations.push(op);
  }
  return histories;
}

/** Returns the grant or renewal with the latest expiry, and that expiry time. */
function floorOf(
  ofLease: LeaseHistory,
  before: number,
  clockRateMax: number,
): { readonly until: number; readonly confirmation: Operation } | undefined {
  let best: { readonly until: number; readonly confirmation: Operation } | undefined;
  for (const confirmation of ofLease.confirmations) {
    if (
      confirmation.invokedAt > before ||
      confirmation.outcome.type !== 'ok' ||
      confirmation.outcome.answer.type !== 'lease'
    )
      continue;
    const mayBeOfNextLease =
      confirmation.returnedAt >= before &&
      ofLease.grants.some(
        ({ invokedAt, returnedAt }) => returnedAt >= before && invokedAt <= confirmation.returnedAt,
      );
    if (mayBeOfNextLease) continue;
    const until =
      confirmation.invokedAt +
      (Number(confirmation.outcome.answer.ttl) * MICROS_PER_SECOND) / clockRateMax;
    if (best === undefined || until > best.until) best = { until, confirmation };
  }
  return best;
}

/**
 * Returns the lease whose keys a revision deleted, or undefined if the revision did anything else.
 */
function endedLease(step: RevisionChanges): bigint | undefined {
  const lease = step.changes[0]?.before?.lease ?? 0n;
  return lease !== 0n && isDeletionOf(step, lease) ? lease : undefined;
}

/** Reports revocations that were acknowledged while keys were still attached to the lease. */
export function revokedWithKeys(operations: readonly Operation[], replay: ChangeLog): Violation[] {
  return operations.flatMap((op) => {
    const { request, outcome } = op;
    if (request.type !== 'lease-revoke' || outcome.type !== 'ok') return [];
    const { revision } = outcome.answer;
    const left = replay.leaseKeys(request.id, revision);
    const name = `lease ${request.id.toString(16)}`;
    const detail = `${name} was revoked, and at revision ${revision} ${left.join(', ')} were still attached to it`;
    return left.length === 0
      ? []
      : [
          {
            property: 'lease-atomic',
            members: [name],
            index: 0,
            at: simTime(op.returnedAt),
            detail,
            events: [formatOperation(op)],
          },
        ];
  });
}

/**
 * Checks a revision as the end of a lease. Returns undefined if it cannot be one.
 * @param clockRateMax the fastest clock rate of any member, since leases expire by the leader's
 * clock
 */
export function checkLeaseEnd(
  step: RevisionChanges,
  histories: ReadonlyMap<bigint, LeaseHistory>,
  replay: ChangeLog,
  clockRateMax: number,
): readonly Violation[] | undefined {
  const lease = endedLease(step);
  if (lease === undefined) return undefined;
  const violations: Violation[] = [];
  const name = `lease ${lease.toString(16)}`;
  const where = { members: [name], index: 0, at: simTime(step.at) };
  const keys = replay.leaseKeys(lease, step.revision - 1);
  const shown = `revision ${step.revision}: ${step.changes.map(formatKeyChange).join(', ')}`;
  if (keys.length !== step.changes.length)
    violations.push({
      property: 'lease-atomic',
      ...where,
      detail: `${name} ended with ${step.changes.length} of its ${keys.length} keys deleted in revision ${step.revision}`,
      events: [shown],
    });
  const ofLease = histories.get(lease);
  if (ofLease === undefined || ofLease.revocations.some(({ invokedAt }) => invokedAt <= step.at))
    return violations;
  const floor = floorOf(ofLease, step.at, clockRateMax);
  if (floor !== undefined && step.at < floor.until)
    violations.push({
      property: 'lease-floor',
      ...where,
      detail: `it expired at ${(step.at / 1000).toFixed(3)} ms but should have lasted until at least ${(floor.until / 1000).toFixed(3)} ms`,
      events: [formatOperation(floor.confirmation), shown],
    });
  return violations;
}
