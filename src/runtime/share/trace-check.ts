/**
 * Whether a run that was given away still has the trace that it had: it is replayed without anybody looking, and
 * hashed.
 */

import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { HeadlessRun, type HeadlessSetup } from '#runtime/time-travel/replay/headless-run.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import type { RunExport } from '#runtime/share/give-run.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { RunSpec } from '#sim/run/spec.ts';
import type { Notice } from '#protocol/controller.ts';

/** Hash of the trace of all instants up to and with `at` (virtual µs), in hex; undefined if it got stale on the way. */
export async function traceHashAt(
  at: number,
  spec: RunSpec,
  how: Pick<HeadlessSetup, 'environment' | 'isStale'>,
): Promise<string | undefined> {
  const run = new HeadlessRun(at, { ...how, spec, past: CheckpointCache.begin(new ChunkPool()) });
  return (await run.playTo(at)) ? run.sim.traceHash().hash : undefined;
}

/**
 * Holds the trace of a run that was given away against what it is here.
 * @param replay gives the hash of its trace up to and with an instant; undefined if the run was left on the way
 * @returns what the page is told of it: that its trace is another, or that of a run of another engine it is the same;
 * undefined if there is nothing to tell
 */
export async function compareGiven(
  { head, spec: { engine: made } }: RunExport,
  replay: (at: number) => Promise<string | undefined>,
): Promise<Notice | undefined> {
  if (head === undefined) return undefined;
  const hash = await replay(head.at).catch(() => 'failed');
  if (hash === undefined) return undefined;
  const same = hash === head.trace;
  return same && made === ENGINE_VERSION
    ? undefined
    : { type: 'trace-compared', same, at: head.at, made };
}
