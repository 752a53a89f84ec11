/**
 * Implements etcd 3.6's `--discovery-token` and `--discovery-endpoints`. It registers a key under
 * `/_etcd/registry/TOKEN` in another cluster and watches until `_config/size` members have
 * registered. The output format matches discovery-program.ts.
 */

import type { KeyValue } from '#etcd/api/gen/kv.ts';
import {
  PutRequest,
  RangeRequest,
  WatchCreateRequest,
  WatchRequest,
  WatchResponse,
} from '#etcd/api/gen/rpc.ts';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { printDiscoveryOutput } from '#terminal/discovery-program.ts';
import { endOnSignal } from '#terminal/etcdctl-v2/client.ts';
import type { Phase } from '#terminal/etcdctl/command.ts';
import {
  enterPhase,
  call,
  formatCallError,
  exit,
  type PhaseResult,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import type { ServerLine } from '#terminal/etcd-flags/start.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { fromUtf8, utf8, prefixEnd } from '#base/bytes.ts';
import { goDuration } from '#base/text/go-duration.ts';
import type { Serializable } from '#base/serializable.ts';

const STREAM = 1;
const RETRY_TIMER = 1;
/** Maximum number of backoff doublings. */
const DOUBLINGS_MAX = 8;

type Peer = Readonly<Record<'memberKey' | 'memberInfo', string>>;
type Attempt = Readonly<{ isRegistered: boolean; failures: number }>;
type Waiting = Readonly<{ size: number; peers: readonly Peer[] }>;

function log(
  ctx: ScriptContext,
  level: ServerLine['level'],
  message: string,
  more: ServerLine['fields'],
): void {
  const fields = {
    'discovery-token': ctx.args[0] ?? '',
    'discovery-endpoints': ctx.args[3] ?? '',
    ...more,
  };
  printDiscoveryOutput(ctx, { type: 'line', line: { level, message, fields } });
}

const keyOf = (ctx: ScriptContext, name: string): string =>
  `/_etcd/registry/${ctx.args[0] ?? ''}/${name}`;
const selfOf = (ctx: ScriptContext): Peer => ({
  memberKey: keyOf(ctx, `members/${ctx.args[1] ?? ''}`),
  memberInfo: ctx.args[2] ?? '',
});

function giveUp(ctx: ScriptContext, error: string): PhaseResult {
  log(ctx, 'error', 'discovery failed to join cluster', { cluster: '', error });
  printDiscoveryOutput(ctx, { type: 'failed', message: error });
  return exit(1);
}

/** Returns the known peers plus any new ones in `kvs`, in registration order. */
function withPeers(
  ctx: ScriptContext,
  known: readonly Peer[],
  kvs: readonly KeyValue[],
): readonly Peer[] {
  const peers = [...known];
  for (const { key, value } of kvs.toSorted((a, b) =>
    Number(a.createRevision - b.createRevision),
  )) {
    const peer = { memberKey: fromUtf8(key), memberInfo: fromUtf8(value).trim() };
    if (!peer.memberInfo.includes('='))
      log(ctx, 'warn', 'invalid peer info returned from discovery service', peer);
    else if (peers.some(({ memberKey }) => memberKey === peer.memberKey))
      log(ctx, 'warn', 'found duplicate peer from discovery service', peer);
    else {
      log(ctx, 'info', 'found peer from discovery service', peer);
      peers.push(peer);
    }
  }
  return peers;
}

function* retry(
  ctx: ScriptContext,
  { isRegistered, failures }: Attempt,
  reason = 'cluster status check',
): Script {
  const micros = 2 ** Math.min(failures + 1, DOUBLINGS_MAX) * MICROS_PER_SECOND;
  log(ctx, 'warn', 'retry connecting to discovery service', {
    reason,
    backoff: goDuration(micros),
  });
  ctx.timer(RETRY_TIMER, micros);
  endOnSignal(yield { type: 'next', lines: false });
  return enterPhase('look', { isRegistered, failures: failures + 1 } satisfies Attempt);
}

/** Reads the cluster size and member list. Runs both before and after registering. */
function* checkCluster(ctx: ScriptContext, plain: Serializable): Script {
  // Only this file enters the phase with data.
  const attempt = (plain ?? { isRegistered: false, failures: 0 }) as Attempt;
  const [clusterSizeKey, membersKeyPrefix] = [keyOf(ctx, '_config/size'), keyOf(ctx, 'members')];
  const config = yield* call(KVService.Range, RangeRequest.create({ key: utf8(clusterSizeKey) }));
  if (!config.ok) {
    log(ctx, 'warn', 'failed to get cluster size from discovery service', {
      clusterSizeKey,
      error: formatCallError(config.error),
    });
    return yield* retry(ctx, attempt);
  }
  const [text] = config.value.kvs.map(({ value }) => fromUtf8(value));
  if (text === undefined) return giveUp(ctx, 'discovery: size key not found');
  if (!/^\+?0*[1-9]\d{0,8}$/.test(text)) return giveUp(ctx, 'discovery: size key is bad');
  const range = { key: utf8(membersKeyPrefix), rangeEnd: prefixEnd(utf8(membersKeyPrefix)) };
  const listed = yield* call(KVService.Range, RangeRequest.create(range));
  if (!listed.ok) {
    log(ctx, 'warn', 'failed to get cluster members from discovery service', {
      membersKeyPrefix,
      error: formatCallError(listed.error),
    });
    return yield* retry(ctx, attempt);
  }
  const size = Number(text);
  const peers = withPeers(ctx, [], listed.value.kvs).slice(0, size);
  const isFull = peers.length === size;
  if (isFull && !peers.some(({ memberKey }) => memberKey === selfOf(ctx).memberKey))
    return giveUp(ctx, 'discovery: cluster is full');
  if (!attempt.isRegistered) return yield* register(ctx, attempt);
  if (isFull) return finish(ctx, peers);
  const value = WatchCreateRequest.create({
    ...range,
    startRevision: (listed.value.header?.revision ?? 0n) + 1n,
  });
  ctx.open(
    STREAM,
    WatchService.Watch.path,
    WatchRequest.encode({ requestUnion: { type: 'createRequest', value } }).finish(),
  );
  log(ctx, 'info', 'waiting for peers from discovery service', {
    clusterSize: size,
    'found-peers': peers.length,
  });
  return enterPhase('watch', { size, peers } satisfies Waiting);
}

function* register(ctx: ScriptContext, attempt: Attempt): Script {
  const { memberKey, memberInfo } = selfOf(ctx);
  const put = yield* call(
    KVService.Put,
    PutRequest.create({ key: utf8(memberKey), value: utf8(memberInfo) }),
  );
  if (!put.ok) {
    log(ctx, 'warn', 'failed to register members itself to the discovery service', {
      memberKey,
      error: formatCallError(put.error),
    });
    return yield* retry(ctx, attempt, 'register member itself');
  }
  log(ctx, 'info', 'register member itself successfully', { memberKey, memberInfo });
  return enterPhase('look', { isRegistered: true, failures: 0 } satisfies Attempt);
}

/**
 * Handles one watch response. Deviation: if the watch breaks, this lists the members again, whereas
 * etcd's client resumes the watch.
 */
function* watch(ctx: ScriptContext, plain: Serializable): Script {
  const { size, peers: known } = plain as Waiting; // Only this file enters the phase.
  const event = yield { type: 'next', lines: false };
  endOnSignal(event);
  const response = event.type === 'stream' ? WatchResponse.decode(event.body) : undefined;
  if (response === undefined || response.canceled) {
    ctx.close(STREAM);
    return yield* retry(ctx, { isRegistered: true, failures: 0 });
  }
  const peers = withPeers(
    ctx,
    known,
    response.events.flatMap(({ kv }) => kv ?? []),
  );
  if (peers.length < size) return enterPhase('watch', { size, peers } satisfies Waiting);
  log(ctx, 'info', 'found all needed peers from discovery service', {
    clusterSize: size,
    'found-peers': peers.length,
  });
  return finish(ctx, peers.slice(0, size));
}

function finish(ctx: ScriptContext, peers: readonly Peer[]): PhaseResult {
  const cluster = peers.map(({ memberInfo }) => memberInfo).join(',');
  log(ctx, 'info', 'discovery joined cluster successfully', { cluster });
  printDiscoveryOutput(ctx, { type: 'cluster', text: cluster });
  return exit();
}

/** Phases of `etcd (join) TOKEN ID NAME=URL,… ENDPOINT,…`, starting with `look`. */
export const TOKEN_PHASES = new Map<string, Phase>([
  ['look', checkCluster],
  ['watch', watch],
]);
