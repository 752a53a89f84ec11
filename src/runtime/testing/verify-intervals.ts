/** Verifies every interval between checkpoints, where the page verifies only a few. */

import type { LiveRun } from '#runtime/run/live-run.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { verifyInterval } from '#runtime/time-travel/replay/replica.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const ENVIRONMENT = {
  now: () => 0,
  after: () => () => undefined,
  programs: PROGRAMS,
  shell: () => SHELL,
  memberKind: ETCD_KIND,
};

/** Returns the mismatches in the intervals that have not been verified yet. */
export async function verifyIntervals(run: LiveRun, past: CheckpointCache): Promise<string[]> {
  const mismatches: string[] = [];
  const replay = {
    environment: ENVIRONMENT,
    spec: run.sim.spec(),
    past,
    known: undefined,
    isStale: () => false,
    onDiffers: (detail: string) => mismatches.push(detail),
  };
  for (const at of [-1, ...past.times]) {
    const gap = past.takeUnverified(at);
    if (gap !== undefined) await verifyInterval(gap, replay);
  }
  return mismatches;
}
