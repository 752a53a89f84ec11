/**
 * Physical compaction. Like etcd's scheduler, it pauses between batches so that it never blocks the
 * member.
 */

import { KVService } from '#etcd/api/rpc.ts';
import { simTime } from '#base/brand.ts';
import { respondUnary } from '#etcd/server/responses/respond.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { sizeFields } from '#etcd/server/logging/backend-fields.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { hitCrashPoint } from '#etcd/server/contract/crash-points.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import type { FinishedCompaction } from '#etcd/mvcc/compaction.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { wallMillis } from '#etcd/server/contract/wall-clock.ts';
import { isReplaying, recordBackend } from '#etcd/server/backend/stored.ts';

/** Schedules the first batch of an accepted compaction to run immediately. */
export function scheduleCompaction(server: ServerState, revision: number): void {
  hitCrashPoint(server, 'compactBeforeCommitScheduledCompact');
  if (!isReplaying(server)) server.out.log('compact-index', { revision });
  if (server.loop.compactionAt !== 0) return;
  server.loop.compactionAt = server.out.now;
  server.loop.compactionSince = server.out.now;
}

/** Runs the next batch if it is due. */
export function onCompactionTimer(server: ServerState): void {
  const { loop, out, machine } = server;
  if (loop.compactionAt === 0 || out.now < loop.compactionAt) return;
  if (!machine.kv.isCompacting) {
    loop.compactionAt = simTime(0); // It had finished before the restart.
    return;
  }
  const { compactionBatchLimit, compactionSleepMicros } = settingsOf(server.config);
  const stored = machine.kv.storedRevisions;
  hitCrashPoint(server, 'compactBeforeCommitBatch');
  const { hasMore, finished } = machine.kv.compactStep(compactionBatchLimit);
  hitCrashPoint(server, 'compactAfterCommitBatch');
  server.metrics.add('compactedKeys', stored - machine.kv.storedRevisions);
  // Like etcd, omit the last batch. A batch takes no virtual time.
  if (finished === undefined) server.metrics.observeRare('compactionPause', 0);
  else {
    hitCrashPoint(server, 'compactBeforeSetFinishedCompact');
    logFinished(server, finished);
    server.metrics.compactedAt = Math.floor(wallMillis(server) / 1000);
    server.metrics.observeRare('compaction', out.now - loop.compactionSince);
    loop.compactionSince = out.now;
    hitCrashPoint(server, 'compactAfterSetFinishedCompact');
    recordBackend(server);
  }
  loop.compactionAt = hasMore ? simTime(out.now + compactionSleepMicros) : simTime(0);
  releaseWaits(server, machine.kv.finishedCompactRevision);
}

function logFinished(
  { config, loop, machine, out, checks }: ServerState,
  { revision, since, hash, follows }: FinishedCompaction,
): void {
  const took = goDuration(out.now - loop.compactionSince);
  const more = versionRules(config).logsCompactionHash
    ? { hash: hash ?? 0, ...sizeFields(machine.kv.size) }
    : {};
  out.log('compaction-finished', { 'compact-revision': revision, took, ...more });
  if (hash === undefined) return;
  if (follows) {
    checks.keepHash({ revision, hash, compactRevision: since });
    out.log('compaction-hash', { hash, revision, 'compact-revision': since });
  } else out.log('compaction-hash-skipped', {});
}

/** Responds to the calls that were waiting for physical compaction. */
function releaseWaits(server: ServerState, finished: number): void {
  const done = server.loop.compactWaits.filter(({ revision }) => revision <= finished);
  if (done.length === 0) return;
  server.loop.compactWaits = server.loop.compactWaits.filter(({ revision }) => revision > finished);
  for (const { call } of done)
    respondUnary(server, call, KVService.Compact, { header: undefined }, server.out.cause);
}
