/**
 * Auto-compaction on the leader (server/etcdserver/api/v3compactor). Revision mode checks every
 * five minutes and retains the last N revisions. Periodic mode retains a time window: it samples
 * the revision ten times per period (at most an hour) and compacts once per period. Every member
 * samples, so that a new leader has the history.
 */

import { HOUR_MICROS, sampleIntervalOf } from '#etcd/server/state/compactor.ts';
import { CompactionRequest } from '#etcd/api/gen/rpc.ts';
import { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { type EventId, simTime } from '#base/brand.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import { registerProposal } from '#etcd/server/proposals/propose.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { hasCorrection } from '#base/compatibility-level.ts';

/** Runs the compactor's check if it is due. */
export function onAutoCompaction(server: ServerState, cause: EventId): void {
  const { compactor } = server;
  const { now } = server.out;
  if (compactor.at === 0 || now < compactor.at) return;
  const { autoCompaction: settings } = settingsOf(server.config);
  compactor.at = simTime(now + sampleIntervalOf(settings));
  const revision = server.machine.kv.currentRevision;
  if (settings.mode === 'periodic') {
    const looks = Math.floor(settings.retentionMicros / sampleIntervalOf(settings)) + 1;
    const [oldest = revision] = compactor.notes;
    compactor.notes = [...compactor.notes, revision].slice(-looks);
    const interval = compactor.isFirst
      ? settings.retentionMicros
      : Math.min(settings.retentionMicros, HOUR_MICROS);
    const skipsIdle =
      versionRules(server.config).skipsIdleCompaction ||
      !hasCorrection(server.config, 'periodicCompaction');
    if (
      !isLeader(server) ||
      now - compactor.lastSuccess < interval ||
      (skipsIdle && oldest === compactor.lastRevision)
    )
      return;
    compactor.isFirst = false;
    compact(server, oldest, cause);
  } else if (settings.mode === 'revision') {
    const target = revision - settings.retentionRevisions;
    if (isLeader(server) && target > 0 && target !== compactor.lastRevision)
      compact(server, target, cause);
  }
}

/** Returns the log fields for the current mode. */
function fieldsOf(server: ServerState, revision: number) {
  const { autoCompaction: settings } = settingsOf(server.config);
  const mode =
    settings.mode === 'periodic'
      ? { 'compact-period': goDuration(settings.retentionMicros) }
      : {
          'revision-compaction-retention':
            settings.mode === 'revision' ? settings.retentionRevisions : 0,
        };
  return { revision, ...mode };
}

const isPeriodic = (server: ServerState): boolean =>
  settingsOf(server.config).autoCompaction.mode === 'periodic';

function compact(server: ServerState, revision: number, cause: EventId): void {
  const event = server.out.log(
    isPeriodic(server) ? 'periodic-starting' : 'revision-starting',
    fieldsOf(server, revision),
    cause,
  );
  server.compactor.asked = revision;
  server.compactor.askedAt = server.out.now;
  const id = server.ids.next();
  const compaction = CompactionRequest.create({ revision: BigInt(revision) });
  // No user is set, because etcd's compactor calls the server internally without a permission
  // check.
  const data = InternalRaftRequest.encode(
    InternalRaftRequest.create({ header: { ID: id, username: '', authRevision: 0n }, compaction }),
  ).finish();
  registerProposal(server, { id, waiter: { type: 'compactor' }, data }, event);
}

/**
 * Handles the outcome of the compactor's proposal.
 * @param error undefined if it was applied
 */
export function onAutoCompacted(
  server: ServerState,
  error: Pick<ApiError, 'message'> | undefined,
  cause: EventId,
): void {
  const { compactor } = server;
  const fields = fieldsOf(server, compactor.asked);
  if (error === undefined || error.message === ERRORS.Compacted.message) {
    compactor.lastRevision = compactor.asked;
    compactor.lastSuccess = server.out.now;
    // etcd's loop waits for the compaction, so its tenth sample from now completes a full period.
    if (isPeriodic(server) && hasCorrection(server.config, 'periodicCompaction'))
      compactor.at = simTime(
        server.out.now + sampleIntervalOf(settingsOf(server.config).autoCompaction),
      );
    const took = goDuration(server.out.now - compactor.askedAt);
    server.out.log(
      isPeriodic(server) ? 'periodic-completed' : 'revision-completed',
      { ...fields, took },
      cause,
    );
  } else
    server.out.log(
      isPeriodic(server) ? 'periodic-failed' : 'revision-failed',
      { ...fields, error: error.message },
      cause,
    );
}
