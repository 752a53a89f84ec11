/**
 * Queue of committed entries waiting to be applied (etcd's FIFO scheduler). Entries are applied
 * immediately, or in order once the backend is no longer busy (state/backend.ts). Reads wait in the
 * same way. A long backlog is applied over several steps.
 *
 * A configuration change and the entries before it are never delayed, which keeps Raft's
 * configuration in step with the applied one.
 */

import { simTime, type EventId, type SimTime } from '#base/brand.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { Message } from '#etcd/raft/message.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { respondWithoutHeader } from '#etcd/server/responses/respond.ts';
import { applyEntries } from '#etcd/server/apply/entries.ts';
import { IDLE, defragmentedAt } from '#etcd/server/state/backend.ts';
import { hitCrashPoint } from '#etcd/server/contract/crash-points.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { serveRead } from '#etcd/server/kv/local-reads.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { backendPath, sizeFields } from '#etcd/server/logging/backend-fields.ts';
import { isSlow, warnOfSlowApply } from '#etcd/server/logging/slow-request.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { humanBytes } from '#base/text/human-bytes.ts';
import { THRESHOLDS } from '#base/thresholds.ts';
import { notifyHealthWatchers } from '#etcd/server/responses/grpc-health.ts';
import { recordBackend } from '#etcd/server/backend/stored.ts';

/**
 * Applies committed entries, or queues them while the backend is busy.
 * @param cause the event that committed them
 */
export function scheduleApply(
  server: ServerState,
  entries: readonly Entry[],
  cause: EventId,
  responses: readonly Message[] = [],
): void {
  const isFree = server.loop.backend.type === 'idle' && server.loop.applyQueue.length === 0;
  if (!isFree && entries.length === 0 && responses.length === 0) return;
  server.loop.applyQueue.push({ entries, responses, cause, since: server.out.now });
  // A member finishes its recovered entries before it does anything else.
  const isRecovering = server.machine.appliedIndex < server.loop.recoveredCommit;
  const hasTime = isFree && (server.out.appliedNanos < THRESHOLDS.instantNanos || isRecovering);
  if (hasTime || entries.some(({ type }) => type !== 'EntryNormal')) drainApplyQueue(server);
}

/** Applies queued entries, until those of this step have cost `nanosMax`. */
export function drainApplyQueue(server: ServerState, nanosMax = Infinity): void {
  while (server.out.appliedNanos < nanosMax) {
    const job = server.loop.applyQueue.shift();
    if (job === undefined) return;
    const first = applyEntries(server, job.entries, job.cause, server.out.now - job.since);
    if (server.halt !== undefined) return;
    // Only the first entry blocked by the backend lock is reported as slow.
    if (first !== undefined && isSlow(server, job.since))
      warnOfSlowApply(server, job.since, first, job.cause);
    for (const response of job.responses) server.raft.step(response);
  }
}

/**
 * Starts a backend commit if the backend is idle.
 * @returns whether it started
 */
export function startBackendCommit(server: ServerState): boolean {
  const { loop, machine, out } = server;
  if (loop.backend.type !== 'idle') return false;
  hitCrashPoint(server, 'beforeCommit');
  server.disk.reserve();
  const bytes = machine.kv.size.commit();
  const op = ++loop.lastOp;
  loop.backend = { type: 'committing', op, since: out.now };
  out.save({ op, target: 'backend', bytes, event: out.cause });
  return true;
}

/**
 * Handles a completed disk operation.
 * @returns whether it was the backend's
 */
export function onBackendSaved(server: ServerState, op: number): boolean {
  const { backend } = server.loop;
  if (backend.type === 'idle' || backend.op !== op) return false;
  if (backend.type === 'defragmenting') {
    server.loop.backend = { ...backend, op: 0 };
    finishDefragmentIfDue(server);
    return true;
  }
  recordBackend(server);
  hitCrashPoint(server, 'afterCommit');
  server.metrics.observe('backendCommit', server.out.now - backend.since);
  server.out.emit('backend-committed', { bytes: server.machine.kv.size.bytes });
  release(server);
  return true;
}

/**
 * Starts rewriting the file without its free pages. Applies and reads are blocked until it
 * finishes, which a slow disk delays. The backend must be idle.
 */
export function startDefragment(server: ServerState, call: OpenCall): void {
  const { loop, out, machine } = server;
  const { size } = machine.kv;
  hitCrashPoint(server, 'defragBeforeCopy');
  out.log('starting-defragment', {}, call.event);
  if (settingsOf(server.config).stopGrpcOnDefrag === true)
    out.log(
      'grpc-stopped',
      { service: '', status: 'NOT_SERVING', reason: 'defrag is active' },
      call.event,
    );
  out.log('defragmenting', { path: backendPath(server.config), ...sizeFields(size) }, call.event);
  const op = ++loop.lastOp;
  out.save({ op, target: 'backend', bytes: size.bytesInUse, event: call.event });
  loop.backend = {
    type: 'defragmenting',
    op,
    call: call.id,
    since: out.now,
    doneAt: defragmentedAt(out.now, size.bytesInUse),
  };
  notifyHealthWatchers(server, call.event);
}

/** Finishes a defragmentation once the new file is written and synced. */
export function finishDefragmentIfDue(server: ServerState): void {
  const { loop, out, machine } = server;
  const { backend } = loop;
  if (backend.type !== 'defragmenting') return;
  const { size } = machine.kv;
  if (backend.op !== 0 || out.now < backend.doneAt) return size.prepareDefragment();
  hitCrashPoint(server, 'defragBeforeRename');
  const before = { total: size.bytes, inUse: size.bytesInUse };
  size.defragment();
  recordBackend(server);
  server.metrics.observeRare('defragment', out.now - backend.since);
  const took = goDuration(out.now - backend.since);
  const fields = {
    path: backendPath(server.config),
    'current-db-size-bytes-diff': size.bytes - before.total,
    'current-db-size-bytes': size.bytes,
    'current-db-size': humanBytes(size.bytes),
    'current-db-size-in-use-bytes-diff': size.bytesInUse - before.inUse,
    'current-db-size-in-use-bytes': size.bytesInUse,
    'current-db-size-in-use': humanBytes(size.bytesInUse),
    took,
  };
  const event = out.log(
    'defragmented',
    fields,
    out.cause,
    versionRules(server.config).defragmentedText,
  );
  out.log('finished-defragment', {}, event);
  if (versionRules(server.config).logsGrpcStatus)
    out.log('grpc-status', { service: '', status: 'SERVING' }, event);
  respondWithoutHeader(
    server,
    backend.call,
    MaintenanceService.Defragment,
    { header: undefined },
    event,
  );
  release(server);
  notifyHealthWatchers(server, event);
}

/** Marks the backend as idle and resumes blocked applies and reads. */
function release(server: ServerState): void {
  server.loop.backend = IDLE;
  drainApplyQueue(server, THRESHOLDS.instantNanos);
  if (server.halt !== undefined) return;
  const reads = server.loop.blockedReads;
  server.loop.blockedReads = [];
  for (const read of reads) serveRead(server, read);
}

/**
 * Returns when the backend's timer should fire, or 0 if none is needed because a disk completion
 * will wake it.
 */
export const nextBackendTimer = ({ loop: { backend } }: ServerState): SimTime =>
  backend.type === 'defragmenting' && backend.op === 0 ? backend.doneAt : simTime(0);
