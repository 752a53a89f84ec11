/**
 * All of a member's timers: ticks, timeouts, retries and background work. Times use the member's
 * own clock.
 */

import { proposeCheckpoints } from '#etcd/server/lease/renewal.ts';
import { millis, simTime, type EventId, type SimTime } from '#base/brand.ts';
import { LEASE_CHECK_MICROS } from '#etcd/lease/lessor.ts';
import { SYNC_PAUSE_MILLIS, VICTIM_PAUSE_MILLIS } from '#etcd/mvcc/watch/watcher.ts';
import {
  startBackendCommit,
  nextBackendTimer,
  finishDefragmentIfDue,
} from '#etcd/server/apply/queue.ts';
import { onAutoCompacted, onAutoCompaction } from '#etcd/server/backend/auto-compaction.ts';
import {
  isInInitialCheck,
  nextCheckTimer,
  onCheckTimers,
} from '#etcd/server/cluster/corruption-check.ts';
import { onCompactionTimer } from '#etcd/server/backend/compaction.ts';
import { advanceLeaseRequests, expireLeaseWaits } from '#etcd/server/lease/forwarding.ts';
import { nextTransferTimer, onTransferTimers } from '#etcd/server/cluster/leader-transfer.ts';
import { checkVersion } from '#etcd/server/cluster/version-monitor.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { stopRemoved } from '#etcd/server/cluster/peer-notice.ts';
import { failProposal, proposalTimeoutError } from '#etcd/server/apply/outcome.ts';
import { revokeExpired } from '#etcd/server/lease/expiry.ts';
import { publish } from '#etcd/server/cluster/publish.ts';
import { armSync, onSyncTimer } from '#etcd/server/v2/apply-v2.ts';
import { nextChunkTimer } from '#etcd/server/kv/range-stream.ts';
import { nextReadTimer, onReadTimers } from '#etcd/server/kv/read-index.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { onCallDeadlines } from '#etcd/server/requests/dispatch.ts';
import { noLeaderAt, onNoLeaderTimer } from '#etcd/server/requests/require-leader.ts';
import { scheduleNextTick, onFastForwardTimer, onTick } from '#etcd/server/loop/storage-loop.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { skipCompactedWatchers } from '#etcd/server/kv/injected-bugs.ts';
import { onProgressTimers } from '#etcd/server/watch/streams.ts';
import { nextForwardTimer, takeDueForwarded } from '#etcd/server/proposals/forwarded-calls.ts';
import { retryPromotion } from '#etcd/server/cluster/member-changes.ts';
import { armSlice, onSliceTimer } from '#etcd/server/loop/background.ts';
import { observeRequest } from '#etcd/server/metrics/request-times.ts';
import { requestType } from '#etcd/server/apply/entries.ts';
import { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';

/** Delay before retrying a commit while the backend is busy, in µs. */
const BUSY_RETRY_MICROS = 1000;

/** Runs all timers that are due. */
export function onTimers(server: ServerState): void {
  const { now, cause } = server.out;
  onSliceTimer(server);
  if (server.halt !== undefined) return;
  onCheckTimers(server);
  if (isInInitialCheck(server)) return;
  if (now >= server.loop.nextTickAt) {
    onTick(server);
    scheduleNextTick(server);
  }
  if (server.loop.stopAt > 0 && now >= server.loop.stopAt) return stopRemoved(server, cause);
  onFastForwardTimer(server);
  onReadTimers(server, cause);
  onForwardTimers(server, cause);
  onTransferTimers(server, cause);
  for (const proposal of server.proposals.expired(now)) {
    const error = proposalTimeoutError(server, proposal, server.proposals.isQueued(proposal.id));
    server.proposals.take(proposal.id);
    server.metrics.add('proposalsFailed');
    if (proposal.entry === 'EntryNormal')
      observeRequest(
        server,
        requestType(InternalRaftRequest.decode(proposal.data)),
        false,
        proposal.startedAt,
      );
    if (proposal.waiter.type === 'publish') {
      server.out.log(
        'publish-failed',
        { error: 'etcdserver: request timed out', 'publish-timeout': '7s' },
        proposal.event,
      );
      publish(server, cause);
    } else if (proposal.waiter.type === 'compactor') onAutoCompacted(server, error, proposal.event);
    else failProposal(server, proposal, error, proposal.event);
  }
  if (server.loop.versionCheckAt > 0 && now >= server.loop.versionCheckAt)
    checkVersion(server, cause);
  finishDefragmentIfDue(server);
  onNoLeaderTimer(server, cause);
  onCallDeadlines(server);
  onLeaseTimer(server);
  onSyncTimer(server, cause);
  onCompactionTimer(server);
  onAutoCompaction(server, cause);
  onProgressTimers(server);
  if (server.loop.watchSyncAt > 0 && now >= server.loop.watchSyncAt) {
    server.loop.watchSyncAt = simTime(0);
    if (isRuleDisabled(server.config, 'watch-skip-slow')) skipCompactedWatchers(server);
    server.machine.kv.syncWatchers();
  }
  if (server.loop.victimsAt > 0 && now >= server.loop.victimsAt) {
    server.loop.victimsAt = simTime(0);
    server.machine.kv.serveVictims();
  }
  if (server.loop.backendCommitAt > 0 && now >= server.loop.backendCommitAt) commitBackend(server);
}

function onForwardTimers(server: ServerState, cause: EventId): void {
  expireLeaseWaits(server, cause);
  if (server.forwarded.length === 0) return;
  for (const waiting of takeDueForwarded(server, cause)) {
    if (waiting.promote === undefined) advanceLeaseRequests(server, waiting.call, cause);
    else retryPromotion(server, waiting, waiting.promote);
  }
}

/** Schedules the background work that this step made necessary. */
export function armTimers(server: ServerState): void {
  const { kv } = server.machine;
  const { now } = server.out;
  if (kv.needsSync && server.loop.watchSyncAt === 0)
    server.loop.watchSyncAt = simTime(now + millis(SYNC_PAUSE_MILLIS));
  armSync(server);
  armSlice(server);
  const { uncommitted } = kv.size;
  const { backendBatchLimit, backendBatchMicros } = settingsOf(server.config);
  if (uncommitted >= backendBatchLimit && server.loop.backend.type === 'idle')
    commitBackend(server);
  else if (uncommitted > 0 && server.loop.backendCommitAt === 0)
    server.loop.backendCommitAt = simTime(now + backendBatchMicros);
}

/**
 * Schedules a retry for victim watchers whose stream has room again. A stream that is not being
 * read schedules nothing.
 */
export function armVictims(server: ServerState): void {
  if (server.loop.victimsAt === 0 && server.machine.kv.victimsHaveRoom)
    server.loop.victimsAt = simTime(server.out.now + millis(VICTIM_PAUSE_MILLIS));
}

function commitBackend(server: ServerState): void {
  if (server.machine.kv.size.uncommitted === 0) server.loop.backendCommitAt = simTime(0);
  else if (startBackendCommit(server)) server.loop.backendCommitAt = simTime(0);
  else server.loop.backendCommitAt = simTime(server.out.now + BUSY_RETRY_MICROS);
}

function onLeaseTimer(server: ServerState): void {
  const { now, cause } = server.out;
  if (server.loop.leaseCheckAt === 0 || now < server.loop.leaseCheckAt) return;
  server.loop.leaseCheckAt = simTime(now + LEASE_CHECK_MICROS);
  revokeExpired(server, server.machine.lessor.takeExpired(now), cause);
  proposeCheckpoints(server, server.machine.lessor.takeCheckpoints(now), cause);
}

/** Returns the earlier of two times, ignoring `time` if it is unset. */
const sooner = (at: number, time: SimTime | undefined): number =>
  time !== undefined && time > 0 && time < at ? time : at;

/** Returns the member's next wake-up time. */
export function nextWake(server: ServerState): SimTime {
  const { loop, checks } = server;
  // Nothing else runs during the initial corruption check. Timers that come due run afterward.
  if (isInInitialCheck(server))
    return simTime(Math.max(checks.round?.deadline ?? loop.sliceAt, server.out.now + 1));
  let at: number = sooner(loop.nextTickAt, loop.forwardTicksAt);
  at = sooner(at, server.proposals.nextDeadline());
  at = sooner(at, nextReadTimer(server));
  at = sooner(at, nextChunkTimer(server));
  at = sooner(at, nextForwardTimer(server));
  at = sooner(at, server.leaseWaits[0]?.deadline);
  at = sooner(at, nextTransferTimer(server));
  at = sooner(at, loop.versionCheckAt);
  at = sooner(at, loop.watchSyncAt);
  at = sooner(at, loop.victimsAt);
  at = sooner(at, loop.backendCommitAt);
  at = sooner(at, loop.compactionAt);
  at = sooner(at, loop.stopAt);
  at = sooner(at, nextBackendTimer(server));
  at = sooner(at, loop.syncAt);
  at = sooner(at, noLeaderAt(server));
  at = sooner(at, server.calls.nextDeadline);
  at = sooner(at, server.compactor.at);
  at = sooner(at, loop.sliceAt);
  at = sooner(at, nextCheckTimer(server));
  if (server.machine.lessor.size > 0) at = sooner(at, loop.leaseCheckAt);
  return simTime(Math.max(at, server.out.now + 1));
}
