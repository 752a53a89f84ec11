/**
 * Proposals are registered, submitted to Raft once there is a leader, and failed after the request
 * timeout.
 */

import { rawAuthError, resolveCaller } from '#etcd/server/proposals/caller-identity.ts';
import { InternalRaftRequest, RequestHeader } from '#etcd/api/gen/raft-internal.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { AuthService, LeaseService, MaintenanceService } from '#etcd/api/rpc.ts';
import { BinaryWriter } from '#etcd/api/wire.ts';
import { NO_NODE, simTime, type EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { extended } from '#base/serializable.ts';
import { ANONYMOUS, ROOT, type AuthInfo } from '#etcd/auth/auth-store.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { coreOf, requestTimeoutMicros, type ServerState } from '#etcd/server/state/server-state.ts';
import { NO_DEADLINE, type PendingProposal, type Waiter } from '#etcd/server/state/proposals.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { isGateOn } from '#etcd/api/settings/gates.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';

/**
 * Maximum number of committed but unapplied entries before writes are rejected (etcd's
 * maxGapBetweenApplyAndCommitIndex).
 */
export const APPLY_GAP_MAX = 5000;

interface NewProposal {
  readonly id: bigint;
  readonly waiter: Waiter;
  readonly data: Bytes;
  readonly entry?: PendingProposal['entry'];
}

/** Returns the waiting call, if it came through gRPC or its gateway. */
function v3CallOf(server: ServerState, waiter: Waiter): CallId | undefined {
  if (waiter.type !== 'call') return undefined;
  const http = server.calls.get(waiter.call)?.http;
  return http === undefined || http.kind === 'unary' ? waiter.call : undefined;
}

/** Registers a proposal; {@link proposeQueued} hands it to the core. */
export function registerProposal(
  server: ServerState,
  { id, waiter, data, entry = 'EntryNormal' }: NewProposal,
  cause: EventId,
): void {
  const { now } = server.out;
  // Only its client limits how long a membership change waits (EtcdServer.configure).
  const isUnlimited = entry === 'EntryConfChange' && v3CallOf(server, waiter) !== undefined;
  server.proposals.add({
    id,
    waiter,
    data,
    entry,
    startedAt: now,
    deadline: isUnlimited ? NO_DEADLINE : simTime(now + requestTimeoutMicros(server)),
    event: cause,
  });
}

/** A Raft request without its ID and header. */
export type RequestBody = Partial<Omit<InternalRaftRequest, 'ID' | 'header'>>;

/** Proposes a client request, or rejects it as etcd does (processInternalRaftRequestOnce). */
export function proposeCall(
  server: ServerState,
  call: CallId,
  body: RequestBody,
  cause: EventId,
): void {
  proposeEncoded(server, call, (id, who) => encodeRequest(id, body, who), cause);
}

/**
 * Protobuf tags (field number * 8 + 2) of the InternalRaftRequest fields whose bodies are logged
 * exactly as the client sent them.
 */
const BODY_TAGS = { put: 34, deleteRange: 42, txn: 50 } as const;
const HEADER_TAG = 802;

/**
 * Fast path of {@link proposeCall} for frequent requests. Reuses the validated body, since
 * re-encoding it is half of a leader's work for a put.
 */
export function proposeBody(
  server: ServerState,
  call: CallId,
  type: keyof typeof BODY_TAGS,
  body: Bytes,
  cause: EventId,
): void {
  const encode = (id: bigint, who: AuthInfo): Bytes => {
    const w = new BinaryWriter().uint32(BODY_TAGS[type]).bytes(body).uint32(HEADER_TAG).fork();
    return RequestHeader.encode(
      { ID: id, username: who.username, authRevision: BigInt(who.revision) },
      w,
    )
      .join()
      .finishWith(server.proposals.copyData);
  };
  proposeEncoded(server, call, encode, cause);
}

/** The `PriorityRequest` gate doubles the limit for lease revocations. */
function isTooFarBehind(
  { config, loop, machine }: ServerState,
  method: string | undefined,
): boolean {
  const hasPriority =
    method === LeaseService.LeaseRevoke.path &&
    isGateOn(config.profile, settingsOf(config), 'priorityRequest');
  return loop.knownCommit - machine.appliedIndex > (hasPriority ? 2 : 1) * APPLY_GAP_MAX;
}

function proposeEncoded(
  server: ServerState,
  call: CallId,
  encode: (id: bigint, who: AuthInfo) => Bytes,
  cause: EventId,
): void {
  const open = server.calls.get(call);
  if (isTooFarBehind(server, open?.method)) {
    fail(server, call, ERRORS.TooManyRequests, cause);
    return;
  }
  const isLogin =
    open?.method === AuthService.Authenticate.path &&
    !versionRules(server.config).checksTokenOfLogin;
  const who =
    open === undefined || isLogin
      ? ({ ok: true, info: ANONYMOUS } as const)
      : resolveCaller(server, open);
  if (!who.ok) {
    // 3.4's alarm handler returns errors unconverted.
    const isBare =
      open?.method === MaintenanceService.Alarm.path &&
      !versionRules(server.config).alarmErrorsHaveCodes;
    fail(server, call, isBare ? rawAuthError(who.error) : who.error, cause);
    return;
  }
  const id = server.ids.next();
  const data = encode(id, who.info);
  if (data.length > server.config.maxRequestBytes) {
    fail(server, call, ERRORS.RequestTooLarge, cause);
    return;
  }
  registerProposal(server, { id, waiter: { type: 'call', call }, data }, cause);
}

/**
 * Proposes an internal request.
 * @param waiter is notified of the outcome
 */
export function proposeInternal(
  server: ServerState,
  body: RequestBody,
  cause: EventId,
  waiter: Waiter = { type: 'nobody' },
): void {
  const id = server.ids.next();
  const who = {
    username: ROOT,
    revision: server.machine.auth.isEnabled ? server.machine.auth.revision : 0,
  };
  registerProposal(
    server,
    { id, waiter, data: encodeRequest(id, body, who.revision === 0 ? ANONYMOUS : who) },
    cause,
  );
}

const encodeRequest = (id: bigint, body: RequestBody, { username, revision }: AuthInfo): Bytes =>
  InternalRaftRequest.encode(
    InternalRaftRequest.create(
      extended(body, { header: { ID: id, username, authRevision: BigInt(revision) } }),
    ),
  ).finish();

/**
 * Submits all queued proposals as a batch, with one entry each and one message per peer. Without a
 * leader they stay queued, since etcd's node accepts no proposals then.
 */
export function proposeQueued(server: ServerState): void {
  if (!server.proposals.hasQueued) return;
  const { lead } = coreOf(server);
  if (lead === NO_NODE) return;
  const queued = server.proposals.takeQueued();
  if (queued.length === 0) return;
  const { cause } = server.out;
  server.out.cause = queued[0]?.event ?? cause; // Attribute the core's events to the request.
  const error = server.raft.proposeBatch(queued.map(({ entry, data }) => ({ type: entry, data })));
  server.out.cause = cause;
  if (error !== undefined) return onDropped(server, queued);
  for (const proposal of queued) {
    const { waiter, id } = proposal;
    if (waiter.type !== 'call') continue;
    const { client, call } = waiter.call;
    const fields = { client, call, request: id, forwarded: lead !== server.self, to: lead };
    const event = server.out.emit('request-proposed', fields, proposal.event);
    proposal.event = event;
    // The core emits no event for a forwarded proposal, so this event is the cause of the message.
    if (lead !== server.self) server.out.lastRaft = event;
  }
}

/**
 * Fails the writes that Raft has dropped, as it does during a leadership transfer. Deviation: other
 * proposals are tried again, whereas etcd loses them.
 */
function onDropped(server: ServerState, dropped: readonly PendingProposal[]): void {
  const kept: PendingProposal[] = [];
  for (const proposal of dropped) {
    const call = v3CallOf(server, proposal.waiter);
    if (call === undefined || proposal.entry === 'EntryConfChange') kept.push(proposal);
    else {
      server.proposals.take(proposal.id);
      server.metrics.add('proposalsFailed');
      fail(server, call, ERRORS.ProposalDropped, proposal.event);
    }
  }
  server.proposals.requeue(kept);
}
