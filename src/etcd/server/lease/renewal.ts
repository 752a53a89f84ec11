/**
 * What only the leader's clock decides of a lease: renewals and the time that is left. Asked here or on another
 * member's behalf (forwarding.ts).
 */

import type { Asker, LeaseFact, LeaseQuestion } from '#etcd/server/state/waits.ts';
import { LeaseService } from '#etcd/api/rpc.ts';
import { type EventId, leaseId, MICROS_PER_SECOND, simTime } from '#base/brand.ts';
import { CHECKPOINT_BATCH, type LeaseCheckpointView } from '#etcd/lease/lessor.ts';
import { proposeOwn } from '#etcd/server/proposals/propose.ts';
import { answer, headerOf, stream } from '#etcd/server/responses/answer.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

const APPLY_TIMEOUT_MICROS = 1_000_000;

/**
 * The leader's answer, once all that is committed is applied here: another member may have answered a grant that this
 * one has yet to apply (EtcdServer.waitAppliedIndex). A lease that is not there is renewed to 0 and has -1 left.
 * @returns undefined if it comes later: by `onAppliedForLeases`, or, for a renewal that has to clear a checkpoint, when
 * that is applied
 */
export function answerLeaseQuestion(
  server: ServerState,
  question: LeaseQuestion,
  asker: Asker,
): LeaseFact | undefined {
  const index = server.loop.knownCommit;
  if (server.machine.appliedIndex >= index) return answerAtOnce(server, question, asker);
  server.leaseWaits.push({
    question,
    ...asker,
    index,
    deadline: simTime(server.out.now + APPLY_TIMEOUT_MICROS),
  });
  return undefined;
}

/**
 * @returns undefined for a renewal that has to clear a checkpoint: it takes place when that is applied, by
 * {@link renewAfterClearing} (Lessor.Renew)
 */
export function answerAtOnce(
  server: ServerState,
  question: LeaseQuestion,
  asker: Asker,
): LeaseFact | undefined {
  const { lessor } = server.machine;
  const id = leaseId(question.id);
  if (question.type === 'renew') {
    if (!lessor.mustClearCheckpoint(id, server.out.now)) return renew(server, question.id);
    const waiter = { type: 'renewal', lease: question.id, ...asker } as const;
    proposeOwn(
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
  const left =
    lease.expiresAt === undefined
      ? lease.ttl
      : BigInt(Math.max(Math.floor((lease.expiresAt - server.out.now) / MICROS_PER_SECOND), -1));
  return {
    type: 'remaining',
    id: question.id,
    ttl: left,
    granted: lease.ttl,
    keys: question.withKeys ? lease.keys : [],
  };
}

function renew(server: ServerState, id: bigint): LeaseFact {
  const ttl = server.machine.lessor.renew(leaseId(id), server.out.now);
  if (ttl !== undefined) server.metrics.add('leasesRenewed');
  return { type: 'renewed', id, ttl: ttl ?? 0n };
}

/**
 * The clearing of a checkpoint is applied: the renewal that waited for it takes place.
 * @returns undefined if this member does not lead any more. Deviation: etcd's then renews a lease that counts nowhere,
 * and says that it is renewed
 */
export const renewAfterClearing = (server: ServerState, id: bigint): LeaseFact | undefined =>
  server.machine.lessor.isPrimary ? renew(server, id) : undefined;

/** Tells the others through the log how much is left of leases, so many in an entry. */
export function proposeCheckpoints(
  server: ServerState,
  due: readonly LeaseCheckpointView[],
  cause: EventId,
): void {
  for (let at = 0; at < due.length; at += CHECKPOINT_BATCH) {
    const checkpoints = due
      .slice(at, at + CHECKPOINT_BATCH)
      .map(({ id, remaining }) => ({ ID: id, remainingTTL: remaining }));
    proposeOwn(server, { leaseCheckpoint: { checkpoints } }, cause);
  }
}

/** Passes the leader's word on to the client. */
export function tellClient(server: ServerState, id: CallId, fact: LeaseFact, cause: EventId): void {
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
  answer(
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
