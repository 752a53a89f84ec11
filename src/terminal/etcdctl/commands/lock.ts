/** The etcdctl lock and elect commands. */

import { encodeLossless, decodeLossless, prefixEnd, type Bytes } from '#base/bytes.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import { isPlainRecord, type Serializable } from '#base/serializable.ts';
import {
  RangeRequest,
  WatchCreateRequest,
  WatchRequest,
  type RangeResponse,
} from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { childError, fatalSignal } from '#terminal/etcdctl/connection/child-error.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { reauthenticate } from '#terminal/etcdctl/connection/connect.ts';
import { printRange } from '#terminal/etcdctl/output/kv-print.ts';
import {
  call,
  enterPhase,
  exit,
  Exit,
  fail,
  flagBool,
  flagInt,
  formatCallError,
  mustCall,
  type PhaseResult,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import {
  claimOf,
  dropClaim,
  firstUnder,
  isOldest,
  makeClaim,
  needsRecheck,
  onSessionEvent,
  openSession,
  sessionExpired,
  WATCH_STREAM,
  type Claim,
} from '#terminal/etcdctl/connection/session.ts';

/** The client library's default TTL of a session, in seconds. */
const DEFAULT_TTL = 60n;
const CHILD = 1;
/** Go reports -1 as the exit code of a command that a signal ended, and etcdctl passes it on. */
const CHILD_SIGNALED = 255;

const isElect = ({ flags }: ScriptContext): boolean => 'listen' in flags;

function* lock(ctx: ScriptContext): Script {
  const [name] = ctx.args;
  if (name === undefined)
    return fail(Exit.BadArgs, 'lock takes a lock name argument and an optional command to execute');
  const ttl = flagInt(ctx, 'ttl');
  const isDefault = ttl <= 0n && hasCorrection(ctx.start, 'defaultSessionTtl');
  // With a short command, the lock is released before its session has authenticated.
  const lease = yield* openSession(ctx, isDefault ? DEFAULT_TTL : ttl, ctx.args.length > 1);
  return enterPhase('lock wait', yield* makeClaim(name, lease, new Uint8Array(0)));
}

function* elect(ctx: ScriptContext): Script {
  const [name, proposal] = ctx.args;
  if (name === undefined || ctx.args.length > 2)
    return fail(
      Exit.BadArgs,
      'elect takes one election name argument and an optional proposal argument',
    );
  const listen = flagBool(ctx, 'listen');
  if (proposal === undefined && !listen) fail(Exit.BadArgs, 'no proposal argument but -l not set');
  if (proposal !== undefined && listen) fail(Exit.BadArgs, 'proposal given but -l is set');
  const lease = yield* openSession(ctx, DEFAULT_TTL);
  if (listen) {
    yield* reauthenticate(ctx); // Authenticates the watch stream.
    return enterPhase('elect observe', {
      prefix: encodeLossless(`${name}/`),
      seen: 0n,
      watching: false,
      lease,
    } satisfies Observation);
  }
  return enterPhase('lock wait', yield* makeClaim(name, lease, encodeLossless(proposal ?? '')));
}

/** Checks whether our claim is now the oldest. */
function* wait(ctx: ScriptContext, data: Serializable): Script {
  const claim = claimOf(data);
  const isFirst = yield* isOldest(ctx, claim, ctx.phase === 'lock resume');
  return enterPhase(isFirst ? 'lock acquired' : 'lock queue', claim);
}

/** Waits for the preceding claim to be deleted. */
function* queue(ctx: ScriptContext, data: Serializable): Script {
  const claim = claimOf(data);
  const event = yield { type: 'next', lines: false };
  if (event.type === 'signal') {
    yield* dropClaim(claim);
    return fail(Exit.Error, 'context canceled');
  }
  if (onSessionEvent(ctx, claim.lease, event)) {
    // The real client notices an expired session only when its turn comes.
    if (hasCorrection(ctx.start, 'waitForTurn'))
      return enterPhase('lock queue', { ...claim, isExpired: true } satisfies Claim);
    if (ctx.failsOver !== true || isElect(ctx)) return sessionExpired('');
  }
  if (!needsRecheck(event)) return enterPhase('lock queue', claim);
  ctx.close(WATCH_STREAM);
  const resumes = event.type === 'stream-end' && hasCorrection(ctx.start, 'lockErrors');
  return enterPhase(resumes ? 'lock resume' : 'lock wait', claim);
}

/** Fails a lock whose key is gone when its turn comes. Only 3.4 still runs its command. */
function reportLostKey(ctx: ScriptContext): void {
  const isCorrected = hasCorrection(ctx.start, 'lockErrors');
  if (isCorrected ? clientRules(ctx.start.profile).mutexChecksKey : ctx.failsOver === true)
    fail(Exit.Error, 'mutex: session is expired');
  if (!isCorrected || ctx.args.length === 1) fail(Exit.Error, 'lock lost on init');
}

function* acquired(ctx: ScriptContext, data: Serializable): Script {
  const claim = claimOf(data);
  const r: RangeResponse = yield* mustCall(
    KVService.Range,
    RangeRequest.create({ key: claim.key }),
  );
  // An election candidate does not notice yet that its proposal is gone.
  if (r.kvs.length === 0 && !isElect(ctx)) reportLostKey(ctx);
  const [, ...command] = ctx.args;
  if (command.length > 0 && !isElect(ctx)) {
    if (hasCorrection(ctx.start, 'signalDelivery')) ctx.catchSignals();
    ctx.spawn(CHILD, command, {
      ...ctx.start.env,
      ETCD_LOCK_KEY: decodeLossless(claim.key),
      ETCD_LOCK_REV: String(r.header?.revision ?? 0n),
    });
    return enterPhase('lock run', { claim, signalled: false });
  }
  printRange(ctx, r);
  if (claim.isExpired === true) return sessionExpired(isElect(ctx) ? 'elect: ' : '');
  return enterPhase('lock hold', claim);
}

/**
 * Waits for the command that runs under the lock, while keeping the session alive. Ctrl-C also
 * reaches the command, and this still waits for it to exit.
 */
function* runUnderLock(ctx: ScriptContext, data: Serializable): Script {
  // Only `acquired` and this phase enter it.
  const { claim, signalled } = data as { readonly claim: Claim; readonly signalled: boolean };
  const event = yield { type: 'next', lines: false };
  if (event.type !== 'child' || event.event.type === 'output') {
    onSessionEvent(ctx, claim.lease, event);
    return enterPhase('lock run', { claim, signalled: signalled || event.type === 'signal' });
  }
  yield* dropClaim(claim);
  const error = childError(ctx.args[1] ?? '', event.event, signalled);
  if (error === undefined) return exit();
  if (!clientRules(ctx.start.profile).lockPassesExitCode || event.event.type !== 'exit')
    return fail(Exit.Error, error);
  const { code } = event.event;
  if (!hasCorrection(ctx.start, 'signalDelivery'))
    return fail(signalled ? Exit.Error : code, error);
  return fail(fatalSignal(code, signalled) === undefined ? code : CHILD_SIGNALED, error);
}

/** Holds the lock until a signal arrives. */
function* hold(ctx: ScriptContext, data: Serializable): Script {
  const claim = claimOf(data);
  const event = yield { type: 'next', lines: false };
  if (event.type === 'signal') {
    yield* dropClaim(claim);
    return exit();
  }
  if (onSessionEvent(ctx, claim.lease, event)) return sessionExpired(isElect(ctx) ? 'elect: ' : '');
  return enterPhase('lock hold', claim);
}

/** Reads the claim of a running `lock` or `elect` from its state. Other programs have none. */
export function lockProgressOf(
  state: Serializable,
):
  | { readonly claim: Claim; readonly isAcquired: boolean; readonly isElection: boolean }
  | undefined {
  if (!isPlainRecord(state)) return undefined;
  const { phase, data, flags, ask } = state;
  if (typeof phase !== 'string' || !phase.startsWith('lock ') || !isPlainRecord(data))
    return undefined;
  // A holder only waits for events. Once it makes a call, it is releasing the lock.
  const isIdle = isPlainRecord(ask) && ask['type'] === 'next';
  return {
    claim: claimOf(phase === 'lock run' ? data['claim'] : data),
    isAcquired: isIdle && (phase === 'lock run' || phase === 'lock hold'),
    isElection: isPlainRecord(flags) && 'listen' in flags,
  };
}

/** State of `elect --listen`. An observer has a session too, hence `lease`. */
type Observation = {
  readonly prefix: Bytes;
  readonly seen: bigint;
  readonly watching: boolean;
  readonly lease?: bigint;
};

/**
 * Prints the leader whenever it changes. The leader is the oldest key under the prefix, which is
 * read again after every change.
 */
function* observe(ctx: ScriptContext, data: Serializable): Script {
  const o = data as Observation; // Only `elect` and the observation phases enter it.
  const result = yield* call(KVService.Range, firstUnder(o.prefix));
  if (!result.ok) {
    const hidesCause = hasCorrection(ctx.start, 'lockErrors');
    return fail(Exit.Error, hidesCause ? 'elect: observer lost' : formatCallError(result.error));
  }
  const r = result.value;
  const [leader] = r.kvs;
  const again = (seen: bigint): PhaseResult =>
    enterPhase('elect events', { ...o, seen, watching: true });
  if (!o.watching) {
    const value = WatchCreateRequest.create({
      key: o.prefix,
      rangeEnd: prefixEnd(o.prefix),
      startRevision: (r.header?.revision ?? 0n) + 1n,
    });
    ctx.open(
      WATCH_STREAM,
      WatchService.Watch.path,
      WatchRequest.encode({ requestUnion: { type: 'createRequest', value } }).finish(),
    );
  }
  if (leader === undefined || leader.modRevision === o.seen) return again(o.seen);
  printRange(ctx, r);
  return again(leader.modRevision);
}

function* observeEvents(ctx: ScriptContext, data: Serializable): Script {
  const o = data as Observation; // Only the observation phases enter it.
  const event = yield { type: 'next', lines: false };
  if (event.type === 'signal') return exit();
  if (o.lease !== undefined) onSessionEvent(ctx, o.lease, event);
  if (event.type === 'timer' || !('stream' in event) || event.stream !== WATCH_STREAM)
    return enterPhase('elect events', o);
  return enterPhase('elect observe', event.type === 'stream-end' ? { ...o, watching: false } : o);
}

export const lockCommands: readonly Command[] = [
  {
    name: 'lock',
    hasNoTimeout: true,
    use: '<lockname> [exec-command arg1 arg2 ...]',
    short: 'Acquires and holds a lock',
    flags: [
      {
        name: 'ttl',
        type: 'int',
        defaultValue: '10',
        usage: "TTL of the lock's lease, in seconds",
      },
    ],
    run: lock,
    phases: {
      'lock wait': wait,
      'lock resume': wait,
      'lock queue': queue,
      'lock acquired': acquired,
      'lock run': runUnderLock,
      'lock hold': hold,
    },
  },
  {
    name: 'elect',
    hasNoTimeout: true,
    use: '<election-name> [proposal]',
    short: 'Campaigns in an election or observes it',
    flags: [
      {
        name: 'listen',
        shorthand: 'l',
        type: 'bool',
        defaultValue: 'false',
        usage: 'observe the election without campaigning',
      },
    ],
    run: elect,
    phases: { 'elect observe': observe, 'elect events': observeEvents },
  },
];
