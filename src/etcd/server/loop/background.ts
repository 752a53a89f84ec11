/** Runs a member's long computations in slices, between its other steps. */

import { unreachable } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import { SLICE_MICROS, THRESHOLDS } from '#base/thresholds.ts';
import { drainApplyQueue } from '#etcd/server/apply/queue.ts';
import { finishBackendHash, finishHashKv } from '#etcd/server/backend/maintenance.ts';
import { askPeers, evaluatePeriodicCheck } from '#etcd/server/cluster/corruption-check.ts';
import { sendCheck } from '#etcd/server/cluster/corruption-message.ts';
import { finishPeerPortHash } from '#etcd/server/http/peer-calls.ts';
import { sendSnapshotMessage } from '#etcd/server/loop/send.ts';
import { completeInOrder } from '#etcd/server/loop/storage-loop.ts';
import { finishSnapshotFile } from '#etcd/server/snapshot/stream.ts';
import type { JobResult } from '#etcd/server/state/jobs.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

const hasBacklog = ({ loop }: ServerState): boolean =>
  loop.applyQueue.length > 0 && loop.backend.type === 'idle';

/** Schedules the next slice, if there is work left. */
export function armSlice(server: ServerState): void {
  const { loop, jobs, out } = server;
  if (loop.sliceAt === 0 && (jobs.size > 0 || loop.incoming !== undefined || hasBacklog(server)))
    // Entries are applied in whole batches, which can take longer than a slice.
    loop.sliceAt = simTime(out.now + Math.max(SLICE_MICROS, Math.ceil(out.appliedNanos / 1000)));
}

export function onSliceTimer(server: ServerState): void {
  const { loop, jobs, out } = server;
  if (loop.sliceAt === 0 || out.now < loop.sliceAt) return;
  loop.sliceAt = simTime(0);
  const done = jobs.runSlice();
  if (done !== undefined) finishJob(server, done);
  if (hasBacklog(server)) drainApplyQueue(server, THRESHOLDS.sliceNanos);
  else if (loop.incoming !== undefined) {
    loop.incoming.runSlice();
    completeInOrder(server, loop.saves[0]?.event ?? out.cause);
  }
}

function finishJob(server: ServerState, done: JobResult): void {
  switch (done.type) {
    case 'hash-kv':
      return finishHashKv(server, done);
    case 'peer-port-hash':
      return finishPeerPortHash(server, done);
    case 'backend-hash':
      return finishBackendHash(server, done);
    case 'snapshot-file':
      return finishSnapshotFile(server, done);
    case 'snapshot-message':
      return sendSnapshotMessage(server, done);
    case 'check-start':
      return askPeers(server, done);
    case 'check-answer':
      return sendCheck(server, done.to, done.answer, done.cause);
    case 'check-end':
      return evaluatePeriodicCheck(server, done);
    default:
      return unreachable(done, 'job');
  }
}
