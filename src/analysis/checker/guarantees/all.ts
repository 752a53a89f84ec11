/**
 * All checks of what clients were promised, over one history and the order of changes that the members applied. Pure:
 * the same input, the same findings.
 */

import { claimRevisions } from '#analysis/checker/guarantees/operations.ts';
import { checkOrder, floorsOf } from '#analysis/checker/guarantees/order.ts';
import { checkRefusals, compactionBound } from '#analysis/checker/guarantees/refusals.ts';
import { checkUnclaimed } from '#analysis/checker/guarantees/unknown-outcomes.ts';
import { checkWatch } from '#analysis/checker/guarantees/watch.ts';
import type { History } from '#analysis/checker/history/operations.ts';
import type { ChangeLog } from '#analysis/checker/history/change-log.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

/** Findings of one history that are kept. */
const FINDINGS_MAX = 100;

/**
 * @param profile the modelled release: 3.4.23 has known defects of watches that are not held against it
 * @param clockRateMax the fastest clock of a member: leases end by their leader's
 */
export function checkHistory(
  history: History,
  replay: ChangeLog,
  profile: string,
  clockRateMax = 1,
): readonly Violation[] {
  const { operations, watches } = history;
  const claims = claimRevisions(operations, replay);
  const floors = floorsOf(operations);
  const compactedBefore = compactionBound(operations);
  const rules = { isOldRelease: profile === '3.4.23', compactedBefore };
  const found = [
    ...claims.violations,
    ...checkOrder(operations, floors, replay, claims),
    ...checkUnclaimed(operations, floors, replay, claims, clockRateMax),
    ...checkRefusals(operations, floors, compactedBefore, clockRateMax),
    ...watches.flatMap((watch) => checkWatch(watch, replay, rules)),
  ];
  return found.slice(0, FINDINGS_MAX).toSorted((a, b) => a.at - b.at);
}
