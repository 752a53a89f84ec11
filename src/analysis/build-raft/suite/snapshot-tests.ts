/** The tests of step 6. */

import {
  duplicates,
  reads,
  restarts,
  unevenSnapshots,
} from '#analysis/build-raft/suite/crossing/conditions.ts';
import { crossed } from '#analysis/build-raft/suite/crossing/crossed.ts';
import {
  LOG_THEMES,
  REQUEST_THEMES,
  SNAPSHOT_THEMES,
} from '#analysis/build-raft/suite/crossing/themes.ts';
import { directed } from '#analysis/build-raft/suite/director/directed.ts';
import type { RaftTest } from '#analysis/build-raft/suite/raft-test.ts';
import { scheduleSearch } from '#analysis/build-raft/suite/search/search.ts';
import { boundedState } from '#analysis/build-raft/suite/steps/bounded-state.ts';
import {
  snapshotAheadOfLeader,
  snapshotForLeader,
  snapshotFromEarlierTerm,
} from '#analysis/build-raft/suite/steps/leftovers.ts';
import { overlappingEntries, repeatedOverlaps } from '#analysis/build-raft/suite/steps/overlap.ts';
import { randomFaults } from '#analysis/build-raft/suite/steps/random-faults.ts';
import {
  compactAfterElection,
  compactedVoters,
  compactingLeaders,
  conflictAfterSnapshot,
  conflictingSnapshot,
  firstSnapshots,
  followerBehindSnapshot,
  lateSnapshot,
  matchingSnapshot,
  outdatedSnapshot,
  restartFromSnapshot,
  retryAfterSnapshot,
} from '#analysis/build-raft/suite/steps/snapshots.ts';
import { repeated, withVariants } from '#analysis/build-raft/suite/variants.ts';

/** Low limits keep the runs cheap and their failures short. */
const test = (
  id: string,
  seeds: number,
  sizes: readonly number[],
  play: RaftTest['play'],
  maxLogs: readonly number[] = [4, 4, 5],
): RaftTest => ({ id, step: 6, seeds, sizes, play, maxLogs });

export const SNAPSHOT_TESTS: readonly RaftTest[] = [
  test('first-snapshots', 2, [3], directed(firstSnapshots), [4]),
  test('follower-behind-snapshot', 16, [3, 3, 3, 5], directed(followerBehindSnapshot)),
  test('restart-from-snapshot', 6, [3], directed(restartFromSnapshot)),
  test('compacted-voters', 16, [3], directed(compactedVoters)),
  test('compact-after-election', 24, [3], directed(compactAfterElection)),
  withVariants(
    test('late-snapshot', 24, [3], directed(lateSnapshot)),
    [snapshotForLeader, snapshotAheadOfLeader].map((one) => ({ sizes: [3], play: directed(one) })),
    // A leader that sends ahead falls back on its snapshot only after a rejection.
    [0, 2, 2].map((deliveries) => ({
      sizes: [3],
      play: directed((director) => snapshotFromEarlierTerm(director, deliveries)),
    })),
    [5, 8].map((maxLog) => ({ sizes: [3], maxLogs: [maxLog], play: directed(outdatedSnapshot) })),
  ),
  withVariants(
    test('matching-snapshot', 24, [3], directed(matchingSnapshot)),
    repeated(12, { sizes: [3], play: directed(overlappingEntries) }),
    [0, 1].map((shift) => ({
      sizes: [3],
      maxLogs: [4],
      play: directed((director) => repeatedOverlaps(director, shift)),
    })),
  ),
  test('conflicting-snapshot', 10, [5], directed(conflictingSnapshot)),
  withVariants(
    test('conflict-after-snapshot', 10, [3], directed(conflictAfterSnapshot)),
    repeated(6, ...crossed([[conflictAfterSnapshot, [3]]], [duplicates])),
  ),
  test('retry-after-snapshot', 20, [3], directed(retryAfterSnapshot)),
  withVariants(
    test('compacting-leaders', 20, [3, 3, 4, 5], directed(compactingLeaders), [4, 4, 5, 8]),
    crossed(LOG_THEMES, [unevenSnapshots], [unevenSnapshots, restarts, duplicates]),
    crossed(REQUEST_THEMES, [unevenSnapshots]),
    crossed(SNAPSHOT_THEMES, [duplicates], [duplicates, restarts], [reads], [unevenSnapshots]),
  ),
  test('bounded-state', 1, [3], boundedState, [10]),
  withVariants(test('random-snapshots', 4, [3, 4, 5], randomFaults, [4, 4, 6, 20]), [
    { ...scheduleSearch(8000, 4000), maxLogs: [4, 4, 5] },
  ]),
];
