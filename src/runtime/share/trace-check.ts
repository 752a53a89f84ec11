/** Verifies a shared run by replaying it headlessly and comparing trace hashes. */

import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { HeadlessRun, type HeadlessRunSetup } from '#runtime/time-travel/replay/headless-run.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import type { RunHead } from '#runtime/run/run-head.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import type { Notice } from '#protocol/controller.ts';

/**
 * Returns the hex hash of the trace up to and including `at` (virtual µs), or undefined if the
 * request became stale.
 */
export async function traceHashAt(
  at: number,
  spec: RunSpec,
  how: Pick<HeadlessRunSetup, 'environment' | 'isStale'>,
): Promise<string | undefined> {
  const run = new HeadlessRun(at, { ...how, spec, past: CheckpointCache.begin(new ChunkPool()) });
  return (await run.playTo(at)) ? run.sim.traceHash().hash : undefined;
}

/**
 * Compares a shared run's trace hash with that of a local replay.
 * @param replay returns the trace hash at the head, or undefined if it did not get there
 * @returns a notice if the hashes differ, or if they match for a run from another engine version;
 * otherwise undefined
 */
export async function verifySharedTrace(
  { head, spec: { engine: made } }: RunExport,
  replay: (head: RunHead) => Promise<string | undefined>,
): Promise<Notice | undefined> {
  if (head === undefined) return undefined;
  const hash = await replay(head).catch(() => 'failed');
  if (hash === undefined) return undefined;
  const same = hash === head.trace;
  return same && made === ENGINE_VERSION
    ? undefined
    : { type: 'trace-compared', same, at: head.at, made };
}
