/** The tests of step 6. */

import { directed } from '#analysis/build-raft/suite/director/directed.ts';
import type { RaftTest } from '#analysis/build-raft/suite/raft-test.ts';
import { boundedState } from '#analysis/build-raft/suite/steps/bounded-state.ts';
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
  restartFromSnapshot,
  retryAfterSnapshot,
} from '#analysis/build-raft/suite/steps/snapshots.ts';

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
  test('late-snapshot', 24, [3], directed(lateSnapshot)),
  test('matching-snapshot', 24, [3], directed(matchingSnapshot)),
  test('conflicting-snapshot', 10, [5], directed(conflictingSnapshot)),
  test('conflict-after-snapshot', 12, [3], directed(conflictAfterSnapshot)),
  test('retry-after-snapshot', 20, [3], directed(retryAfterSnapshot)),
  test('compacting-leaders', 30, [3, 3, 4, 5], directed(compactingLeaders), [4, 4, 5, 8]),
  test('bounded-state', 1, [3], boundedState, [10]),
  test('random-snapshots', 4, [3, 4, 5], randomFaults, [4, 4, 6, 20]),
];
