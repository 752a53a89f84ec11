/**
 * Checks all client-visible guarantees against a history and the order in which members applied
 * changes. The checks are pure.
 */

import { revokedWithKeys } from '#analysis/checker/guarantees/leases.ts';
import { claimRevisions } from '#analysis/checker/guarantees/operations.ts';
import { checkOrder, revisionFloors } from '#analysis/checker/guarantees/order.ts';
import {
  checkRejections,
  compactionBound,
  type Compaction,
} from '#analysis/checker/guarantees/rejections.ts';
import { checkUnclaimed } from '#analysis/checker/guarantees/unknown-outcomes.ts';
import { checkWatch } from '#analysis/checker/guarantees/watch.ts';
import type { History } from '#analysis/checker/history/operations.ts';
import type { ChangeLog } from '#analysis/checker/history/change-log.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import { forProfile } from '#base/etcd-version.ts';
import { SERVER_RULES } from '#etcd/api/releases/rules.ts';

/** Maximum number of violations reported per history. */
const FINDINGS_MAX = 100;

/**
 * @param profile the modeled etcd release; known watch bugs in 3.4.23 are tolerated
 * @param clockRateMax the fastest clock rate of any member, since leases expire by the leader's
 * clock
 */
export function checkHistory(
  history: History,
  replay: ChangeLog,
  profile: string,
  clockRateMax = 1,
  autoCompactions: readonly Compaction[] = [],
): readonly Violation[] {
  const { operations, watches } = history;
  const claims = claimRevisions(operations, replay);
  const floors = revisionFloors(operations);
  const compactedBefore = compactionBound(operations, autoCompactions);
  const rules = { release: forProfile(SERVER_RULES, profile), compactedBefore };
  const found = [
    ...claims.violations,
    ...checkOrder(operations, floors, replay, claims),
    ...revokedWithKeys(operations, replay),
    ...checkUnclaimed(operations, floors, replay, claims, clockRateMax),
    ...checkRejections(operations, floors, compactedBefore, clockRateMax),
    ...watches.flatMap((watch) => checkWatch(watch, replay, rules)),
  ];
  return found.slice(0, FINDINGS_MAX).toSorted((a, b) => a.at - b.at);
}
