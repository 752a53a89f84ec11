/**
 * Lease renewals and TTL queries, which depend only on the leader's clock. Requests are local or
 * forwarded by another member (forwarding.ts).
 */

import { hasCorrection } from '#base/compatibility-level.ts';
import type { LeaseRequester, LeaseQueryResult, LeaseQuery } from '#etcd/server/state/waits.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import { type EventId, leaseId, MICROS_PER_SECOND, simTime } from '#base/brand.ts';
import { CHECKPOINT_BATCH, type LeaseCheckpointView } from '#etcd/lease/lessor.ts';
import { proposeInternal } from '#etcd/server/proposals/propose.ts';
import { respondUnary, headerOf, stream } from '#etcd/server/responses/respond.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { isGateOn } from '#etcd/api/settings/gates.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';

const APPLY_TIMEOUT_MICROS = 1_000_000;

/** Reports whether a renewal can skip the wait, which only matters if the lease is unknown. */
const isFastRenewal = ({ config, machine }: ServerState, { type, id }: LeaseQuery): boolean =>
  type === 'renew' &&
  isGateOn(config.profile, settingsOf(config), 'fastLeaseKeepAlive') &&
  machine.lessor.get(leaseId(id)) !== undefined;

/**
 * Serves a lease request on the leader once all committed entries are applied. Another member may
 * have acknowledged a grant that this one has not applied yet (EtcdServer.waitAppliedIndex). An
 * unknown lease renews to 0 and has a TTL of -1.
 * @returns undefined if the response is deferred, either to `onAppliedForLeases` or until a
 * renewal's checkpoint is cleared
 */
export function serveLeaseRequest(
  server: ServerState,
  question: LeaseQuery,
  asker: LeaseRequester,
): LeaseQueryResult | undefined {
  const index = server.loop.knownCommit;
  if (server.machine.appliedIndex >= index || isFastRenewal(server, question))
    return serveLeaseRequestNow(server, question, asker);
  server.leaseWaits.push({
    question,
    ...asker,
    index,
    deadline: simTime(server.out.now + APPLY_TIMEOUT_MICROS),
  });
  return undefined;
}

/**
 * Serves a lease request without waiting for the applied index.
 * @returns undefined for a renewal that must clear a checkpoint first, which {@link
 * renewAfterClearing} completes (Lessor.Renew)
 */
export function serveLeaseRequestNow(
  server: ServerState,
  question: LeaseQuery,
  asker: LeaseRequester,
): LeaseQueryResult | undefined {
  const { lessor } = server.machine;
  const id = leaseId(question.id);
  if (question.type === 'renew') {
    if (!lessor.mustClearCheckpoint(id, server.out.now)) return renew(server, question.id);
    const waiter = { type: 'renewal', lease: question.id, ...asker } as const;
    proposeInternal(
      server,
      { leaseCheckpoint: { checkpoints: [{ ID: question.id, remainingTTL: 0n }] } },
      server.out.cause,
      waiter,
    );
    return undefined;
  }
  const lease = lessor.get(id);
  if (lease === undefined)
    return { type: 'remaining', id: question.id, ttl: -1n, granted: 0n, keys: [] };
  const left = lease.expiresAt === undefined ? lease.ttl : secondsUntil(server, lease.expiresAt);
  return {
    type: 'remaining',
    id: question.id,
    ttl: left,
    granted: lease.ttl,
    keys: question.withKeys ? lease.keys : [],
  };
}

/** The result is negative while the revocation of an expired lease is overdue. */
function secondsUntil({ config, out }: ServerState, deadline: number): bigint {
  const seconds = (deadline - out.now) / MICROS_PER_SECOND;
  return BigInt(
    hasCorrection(config, 'leaseCountdown')
      ? Math.trunc(seconds)
      : Math.max(Math.floor(seconds), -1),
  );
}

function renew(server: ServerState, id: bigint): LeaseQueryResult {
  const ttl = server.machine.lessor.renew(leaseId(id), server.out.now);
  if (ttl !== undefined) server.metrics.add('leasesRenewed');
  return { type: 'renewed', id, ttl: ttl ?? 0n };
}

/**
 * Completes a renewal after the entry that clears its checkpoint is applied.
 * @returns undefined if this member is no longer the leader. Deviation: etcd reports success in
 * that case, although the renewal has no effect
 */
export const renewAfterClearing = (server: ServerState, id: bigint): LeaseQueryResult | undefined =>
  server.machine.lessor.isPrimary ? renew(server, id) : undefined;

/** Proposes the remaining TTLs of leases, in batches of `CHECKPOINT_BATCH` per entry. */
export function proposeCheckpoints(
  server: ServerState,
  due: readonly LeaseCheckpointView[],
  cause: EventId,
): void {
  for (let at = 0; at < due.length; at += CHECKPOINT_BATCH) {
    const checkpoints = due
      .slice(at, at + CHECKPOINT_BATCH)
      .map(({ id, remaining }) => ({ ID: id, remainingTTL: remaining }));
    proposeInternal(server, { leaseCheckpoint: { checkpoints } }, cause);
  }
}

/** Sends the leader's result to the client. */
export function sendLeaseResponse(
  server: ServerState,
  id: CallId,
  fact: LeaseQueryResult,
  cause: EventId,
): void {
  const call = server.calls.get(id);
  if (call === undefined) return;
  const header = headerOf(server, 0n);
  if (fact.type === 'renewed') {
    const event = server.out.emit(
      'request-answered',
      { client: id.client, call: id.call, code: 0, message: '', revision: Number(header.revision) },
      cause,
    );
    stream(
      server,
      call,
      LeaseService.LeaseKeepAlive,
      { header, ID: fact.id, TTL: fact.ttl },
      event,
    );
    return;
  }
  respondUnary(
    server,
    id,
    LeaseService.LeaseTimeToLive,
    {
      header,
      ID: fact.id,
      TTL: fact.ttl,
      grantedTTL: fact.granted,
      keys: fact.keys.map((key) => Uint8Array.from(key)),
    },
    cause,
  );
}
