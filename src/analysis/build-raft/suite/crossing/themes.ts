/** The scenarios that later steps run again under their own conditions. */

import type { Theme } from '#analysis/build-raft/suite/crossing/crossed.ts';
import {
  readFromLaggingFollower,
  readsInOldTerm,
  readUnderNewLeader,
} from '#analysis/build-raft/suite/steps/follower-reads.ts';
import { overlappingEntries } from '#analysis/build-raft/suite/steps/overlap.ts';
import { conflictingLogs, returningLeader } from '#analysis/build-raft/suite/steps/replication.ts';
import {
  duplicateRequests,
  readFromNewLeader,
  staleLeader,
} from '#analysis/build-raft/suite/steps/requests.ts';
import { figure8, outdatedCandidate } from '#analysis/build-raft/suite/steps/safety.ts';
import {
  conflictAfterSnapshot,
  conflictingSnapshot,
  lateSnapshot,
  matchingSnapshot,
} from '#analysis/build-raft/suite/steps/snapshots.ts';

export const LOG_THEMES: readonly Theme[] = [
  [figure8, [3]],
  [figure8, [5]],
  [returningLeader, [5]],
  [conflictingLogs, [3, 3, 5]],
  [outdatedCandidate, [3, 3, 4, 5]],
  [overlappingEntries, [3]],
];

export const REQUEST_THEMES: readonly Theme[] = [
  [duplicateRequests, [3]],
  [staleLeader, [3, 3, 5]],
  [readFromNewLeader, [3, 3, 5]],
  [readUnderNewLeader, [3]],
  [readFromLaggingFollower, [3]],
  [readsInOldTerm, [3]],
];

export const SNAPSHOT_THEMES: readonly Theme[] = [
  [conflictAfterSnapshot, [3, 3, 5]],
  [conflictingSnapshot, [3, 5]],
  [lateSnapshot, [3]],
  [matchingSnapshot, [3, 3, 5]],
];
