/**
 * Client-side recipes shared by lock and elect: keep a lease alive, create a key under a name, and
 * wait until no older key remains. The key with the lowest create revision is the owner.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { encodeLossless, concatBytes, prefixEnd, type Bytes } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import { Code } from '#etcd/api/errors.ts';
import {
  Compare,
  Compare_CompareTarget,
  DeleteRangeRequest,
  LeaseGrantRequest,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
  PutRequest,
  RangeRequest,
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
  TxnRequest,
  WatchCreateRequest,
  WatchRequest,
  WatchResponse,
  type RequestOp,
} from '#etcd/api/gen/rpc.ts';
import { KVService, LeaseService, WatchService } from '#etcd/api/rpc.ts';
import { connect, reauthenticate } from '#terminal/etcdctl/connection/connect.ts';
import {
  call,
  Exit,
  fail,
  formatCallError,
  formatGrpcError,
  mustCall,
  type IoResult,
  type IoRequest,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

/** A claim on a lock or election, as plain data. */
export type Claim = {
  readonly prefix: Bytes;
  readonly key: Bytes;
  readonly lease: bigint;
  readonly revision: bigint;
  /** Set if the session expired while the claim waited. Its key may still exist. */
  readonly isExpired?: true;
};

export const KEEP_ALIVE_STREAM = 1;
export const WATCH_STREAM = 2;
const RENEW_TIMER = 1;
const REOPEN_TIMER = 2;
const GIVE_UP_TIMER = 3;
const REOPEN_MICROS = 500_000;

/** Returns how long the client waits for a lease's first renewal: the dial timeout plus 1 s. */
export function firstRenewalMicros({ flags }: ScriptContext): number {
  const dialNanos = flags['dial-timeout'];
  return typeof dialNanos === 'number' && dialNanos > 0 ? dialNanos / 1000 + 1_000_000 : 5_000_000;
}

/** Reads a claim from a phase's data. */
// Only the lock and elect phases call this, and their data is a claim.
export const claimOf = (data: Serializable): Claim => data as Claim;

const renewal = (lease: bigint): Bytes => LeaseKeepAliveRequest.encode({ ID: lease }).finish();

/** Grants a session lease and starts keeping it alive. */
export function* openSession(
  ctx: ScriptContext,
  ttlSeconds: bigint,
  isShort = false,
): Generator<IoRequest, bigint, IoResult> {
  yield* connect(ctx);
  const grant = yield* mustCall(
    LeaseService.LeaseGrant,
    LeaseGrantRequest.create({ TTL: ttlSeconds }),
  );
  if (!isShort) yield* reauthenticate(ctx);
  ctx.open(KEEP_ALIVE_STREAM, LeaseService.LeaseKeepAlive.path, renewal(grant.ID));
  ctx.timer(GIVE_UP_TIMER, firstRenewalMicros(ctx));
  return grant.ID;
}

/**
 * Handles a session event.
 * @returns Whether the lease is gone, or its TTL has passed without a renewal.
 */
export function onSessionEvent(ctx: ScriptContext, lease: bigint, event: IoResult): boolean {
  if (event.type === 'timer') {
    if (event.timer === GIVE_UP_TIMER) {
      ctx.close(KEEP_ALIVE_STREAM);
      ctx.cancelTimer(RENEW_TIMER);
      ctx.cancelTimer(REOPEN_TIMER);
      return true;
    }
    if (event.timer === RENEW_TIMER) ctx.send(KEEP_ALIVE_STREAM, renewal(lease));
    if (event.timer === REOPEN_TIMER)
      ctx.logInAndOpen(KEEP_ALIVE_STREAM, LeaseService.LeaseKeepAlive.path, renewal(lease));
  }
  if (event.type === 'stream-end' && event.stream === KEEP_ALIVE_STREAM) {
    ctx.cancelTimer(RENEW_TIMER);
    ctx.timer(REOPEN_TIMER, REOPEN_MICROS);
  }
  if (event.type !== 'stream' || event.stream !== KEEP_ALIVE_STREAM) return false;
  const r = LeaseKeepAliveResponse.decode(event.body);
  if (r.TTL <= 0n) return true;
  ctx.timer(RENEW_TIMER, Math.round((Number(r.TTL) * MICROS_PER_SECOND) / 3));
  ctx.timer(GIVE_UP_TIMER, Number(r.TTL) * MICROS_PER_SECOND);
  return false;
}

/** Builds a request for the oldest key under a prefix. */
export const firstUnder = (prefix: Bytes): RangeRequest =>
  RangeRequest.create({
    key: prefix,
    rangeEnd: prefixEnd(prefix),
    sortOrder: RangeRequest_SortOrder.ASCEND,
    sortTarget: RangeRequest_SortTarget.CREATE,
    limit: 1n,
  });
const lastBefore = (claim: Claim): RangeRequest =>
  RangeRequest.create({
    key: claim.prefix,
    rangeEnd: prefixEnd(claim.prefix),
    sortOrder: RangeRequest_SortOrder.DESCEND,
    sortTarget: RangeRequest_SortTarget.CREATE,
    limit: 1n,
    maxCreateRevision: claim.revision - 1n,
  });

/** Creates the claim's key unless it already exists. */
export function* makeClaim(
  name: string,
  lease: bigint,
  value: Bytes,
): Generator<IoRequest, Claim, IoResult> {
  const prefix = encodeLossless(`${name}/`);
  const key = concatBytes([prefix, encodeLossless(lease.toString(16))]);
  const put: RequestOp = {
    request: { type: 'requestPut', value: PutRequest.create({ key, value, lease }) },
  };
  const get: RequestOp = { request: { type: 'requestRange', value: RangeRequest.create({ key }) } };
  const owner: RequestOp = { request: { type: 'requestRange', value: firstUnder(prefix) } };
  const absent = Compare.create({
    key,
    target: Compare_CompareTarget.CREATE,
    targetUnion: { type: 'createRevision', value: 0n },
  });
  const r = yield* mustCall(
    KVService.Txn,
    TxnRequest.create({ compare: [absent], success: [put, owner], failure: [get, owner] }),
  );
  const found = r.responses[0]?.response;
  const existing = found?.type === 'responseRange' ? found.value.kvs[0]?.createRevision : undefined;
  return { prefix, key, lease, revision: (r.succeeded ? r.header?.revision : existing) ?? 0n };
}

/**
 * Looks for an older claim and, if there is one, watches its key.
 * @param resumesWatch Whether the real client would resume its watch instead of reading.
 * @returns Whether this claim is now the oldest.
 */
export function* isOldest(
  ctx: ScriptContext,
  claim: Claim,
  resumesWatch: boolean,
): Generator<IoRequest, boolean, IoResult> {
  const result = yield* call(KVService.Range, lastBefore(claim));
  if (!result.ok) {
    // The server cancels a denied watch with the whole gRPC status as the reason.
    const isCanceled = resumesWatch && result.error.code === Code.PermissionDenied;
    return fail(Exit.Error, (isCanceled ? formatGrpcError : formatCallError)(result.error));
  }
  const r = result.value;
  const [before] = r.kvs;
  if (before === undefined) return true;
  const value = WatchCreateRequest.create({
    key: before.key,
    startRevision: (r.header?.revision ?? 0n) + 1n,
  });
  ctx.open(
    WATCH_STREAM,
    WatchService.Watch.path,
    WatchRequest.encode({ requestUnion: { type: 'createRequest', value } }).finish(),
  );
  return false;
}

/**
 * Returns whether the watched key was deleted or the watch ended, so that the claims must be
 * checked again.
 */
export function needsRecheck(event: IoResult): boolean {
  if (event.type === 'stream-end') return event.stream === WATCH_STREAM;
  if (event.type !== 'stream' || event.stream !== WATCH_STREAM) return false;
  const r = WatchResponse.decode(event.body);
  return r.canceled || r.events.some((e) => e.type === 1);
}

/** Releases the claim. */
export function* dropClaim(claim: Claim): Generator<IoRequest, void, IoResult> {
  yield* mustCall(KVService.DeleteRange, DeleteRangeRequest.create({ key: claim.key }));
}

export const sessionExpired = (what: string): never => fail(Exit.Error, `${what}session expired`);
