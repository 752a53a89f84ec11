/** Requests into the log: registered, proposed when there is a leader, given up after the request timeout. */

import { bareAuthError, whoAsks } from '#etcd/server/proposals/caller-identity.ts';
import { InternalRaftRequest, RequestHeader } from '#etcd/api/gen/raft-internal.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { AuthService, MaintenanceService } from '#etcd/api/rpc.ts';
import { BinaryWriter } from '#etcd/api/wire.ts';
import { NO_NODE, simTime, type EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { extended } from '#base/serializable.ts';
import { NOBODY, ROOT, type AuthInfo } from '#etcd/auth/auth-store.ts';
import { fail } from '#etcd/server/responses/answer.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { coreOf, requestTimeoutMicros, type ServerState } from '#etcd/server/state/server-state.ts';
import type { Proposal, Waiter } from '#etcd/server/state/proposals.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

/**
 * Committed entries that may wait to be applied before writes are refused (etcd's maxGapBetweenApplyAndCommitIndex).
 */
export const APPLY_GAP_MAX = 5000;

interface NewProposal {
  readonly id: bigint;
  readonly waiter: Waiter;
  readonly data: Bytes;
  readonly entry?: Proposal['entry'];
}

/** Registers a proposal; {@link proposeQueued} hands it to the core. */
export function register(
  server: ServerState,
  { id, waiter, data, entry = 'EntryNormal' }: NewProposal,
  cause: EventId,
): void {
  const { now } = server.out;
  server.proposals.add({
    id,
    waiter,
    data,
    entry,
    startedAt: now,
    deadline: simTime(now + requestTimeoutMicros(server)),
    event: cause,
  });
}

/** The request of a call on its way to the log, without its header. */
export type RequestBody = Partial<Omit<InternalRaftRequest, 'ID' | 'header'>>;

/** Proposes what a call asks for, or refuses it as etcd does (processInternalRaftRequestOnce). */
export function proposeCall(
  server: ServerState,
  call: CallId,
  body: RequestBody,
  cause: EventId,
): void {
  proposeEncoded(server, call, (id, who) => encodeRequest(id, body, who), cause);
}

/**
 * Tags of the requests in InternalRaftRequest whose bodies go into the log as the client sent them: field number times
 * 8, plus 2.
 */
const BODY_TAGS = { put: 34, deleteRange: 42, txn: 50 } as const;
const HEADER_TAG = 802;

/**
 * The same for the frequent requests, without encoding again what was checked: it is half of a leader's work for a put.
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
      .finish();
  };
  proposeEncoded(server, call, encode, cause);
}

function proposeEncoded(
  server: ServerState,
  call: CallId,
  encode: (id: bigint, who: AuthInfo) => Bytes,
  cause: EventId,
): void {
  if (server.loop.knownCommit > server.machine.appliedIndex + APPLY_GAP_MAX) {
    fail(server, call, ERRORS.TooManyRequests, cause);
    return;
  }
  const open = server.calls.get(call);
  const isLogin =
    open?.method === AuthService.Authenticate.path &&
    !versionRules(server.config).checksTokenOfLogin;
  const who =
    open === undefined || isLogin ? ({ ok: true, info: NOBODY } as const) : whoAsks(server, open);
  if (!who.ok) {
    // 3.4's alarm handler gives its errors as they are.
    const isBare =
      open?.method === MaintenanceService.Alarm.path &&
      !versionRules(server.config).alarmErrorsHaveCodes;
    fail(server, call, isBare ? bareAuthError(who.error) : who.error, cause);
    return;
  }
  const id = server.ids.next();
  const data = encode(id, who.info);
  if (data.length > server.config.maxRequestBytes) {
    fail(server, call, ERRORS.RequestTooLarge, cause);
    return;
  }
  register(server, { id, waiter: { type: 'call', call }, data }, cause);
}

/** Proposes something of the member's own. @param waiter who is to hear of its end */
export function proposeOwn(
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
  register(
    server,
    { id, waiter, data: encodeRequest(id, body, who.revision === 0 ? NOBODY : who) },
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
 * Hands what waits to the core, all together: one entry each, one message to each peer. Without a leader they go on
 * waiting, as etcd's node takes no proposal then.
 */
export function proposeQueued(server: ServerState): void {
  if (!server.proposals.hasQueued) return;
  const { lead } = coreOf(server);
  if (lead === NO_NODE) return;
  const queued = server.proposals.takeQueued();
  if (queued.length === 0) return;
  const { cause } = server.out;
  server.out.cause = queued[0]?.event ?? cause; // what the core says of it comes from the request
  const error = server.raft.proposeBatch(queued.map(({ entry, data }) => ({ type: entry, data })));
  server.out.cause = cause;
  if (error !== undefined) {
    server.proposals.requeue(queued);
    return;
  }
  for (const proposal of queued) {
    const { waiter, id } = proposal;
    if (waiter.type !== 'call') continue;
    const { client, call } = waiter.call;
    const fields = { client, call, request: id, forwarded: lead !== server.self, to: lead };
    const event = server.out.emit('request-proposed', fields, proposal.event);
    server.proposals.retrace(id, event);
    // The core says nothing of what it hands on: the message that carries it comes from here.
    if (lead !== server.self) server.out.lastRaft = event;
  }
}
