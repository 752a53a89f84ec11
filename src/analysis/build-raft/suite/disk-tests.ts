/** The tests that run only with the manual disk. */

import { directed, type Scenario } from '#analysis/build-raft/suite/director/directed.ts';
import type { RaftTest } from '#analysis/build-raft/suite/raft-test.ts';
import {
  onSlowDisks,
  replacedWrite,
  unsavedCandidacy,
  unsavedEntries,
  unsavedSnapshot,
  unsavedVote,
} from '#analysis/build-raft/suite/steps/disk.ts';
import { anyMajority } from '#analysis/build-raft/suite/steps/recovery.ts';
import { shortLeaderships } from '#analysis/build-raft/suite/steps/short-leaderships.ts';
import { compactingLeaders } from '#analysis/build-raft/suite/steps/snapshots.ts';

function test(id: string, seeds: number, sizes: readonly number[], scenario: Scenario): RaftTest {
  return { id, step: 4, seeds, sizes, play: directed(scenario), needsManualDisk: true };
}

export const DISK_TESTS: readonly RaftTest[] = [
  test('unsaved-vote', 60, [3, 3, 5], unsavedVote),
  test('unsaved-candidacy', 30, [3, 3, 5], unsavedCandidacy),
  test('unsaved-entries', 30, [3, 3, 3, 4, 5], unsavedEntries),
  test('replaced-write', 40, [5], replacedWrite),
  test('slow-disks', 30, [3, 3, 4, 5], onSlowDisks(shortLeaderships)),
  test('recovery-from-slow-disks', 6, [3], onSlowDisks(anyMajority)),
];

export const DISK_SNAPSHOT_TESTS: readonly RaftTest[] = [
  test('unsaved-snapshot', 12, [3], unsavedSnapshot),
  test('snapshots-on-slow-disks', 16, [3, 3, 5], onSlowDisks(compactingLeaders)),
].map((one) => ({ ...one, step: 6, maxLogs: [4, 4, 5] }));
