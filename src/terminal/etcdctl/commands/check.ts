/**
 * `etcdctl check perf`: writes at a fixed rate for one minute, with a progress bar and a verdict.
 * All measurements are in virtual time.
 */

import { assertDefined } from '#base/assert.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import {
  CompactionRequest,
  DefragmentRequest,
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
} from '#etcd/api/gen/rpc.ts';
import { KVService, MaintenanceService } from '#etcd/api/rpc.ts';
import { utf8, prefixEnd } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { connect } from '#terminal/etcdctl/connection/connect.ts';
import { endBar, showBar } from '#terminal/etcdctl/output/progress-bar.ts';
import {
  enterPhase,
  formatCallError,
  exit,
  Exit,
  fail,
  flagBool,
  flagString,
  mustCall,
  type IoResult,
  type IoRequest,
  type PhaseResult,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

/** An etcdctl load level: writes per second and concurrent clients. */
interface Load {
  readonly limit: number;
  readonly clients: number;
}
const LOADS: Readonly<Record<string, Load>> = {
  s: { limit: 150, clients: 50 },
  m: { limit: 1000, clients: 200 },
  l: { limit: 8000, clients: 500 },
  xl: { limit: 15000, clients: 1000 },
};
const NAMES: Readonly<Record<string, string>> = {
  small: 's',
  medium: 'm',
  large: 'l',
  xLarge: 'xl',
};
/** A minute at a higher rate needs hundreds of megabytes, which is too much for a browser tab. */
const LIMIT_MAX = 1000;

const SECONDS = 60;
const TICKS_PER_SECOND = 10;
const TICK_TIMER = 1;
const KEY_BYTES = 256;
const VALUE = new Uint8Array(1024).fill(120);
/** etcdctl's pass thresholds. */
const RATE_MIN = 0.9;
const SLOWEST_SECONDS_MAX = 0.5;
const STDDEV_SECONDS_MAX = 0.1;

/** Measurements so far, as plain data. Times are in seconds. */
type PerfStats = {
  readonly tick: number;
  readonly sent: number;
  readonly inFlight: number;
  readonly done: number;
  readonly sum: number;
  readonly squares: number;
  readonly slowest: number;
  /** Counts by error message. */
  readonly errors: Readonly<Record<string, number>>;
};

/** Returns the short name of the `--load` value. */
export function loadName(ctx: ScriptContext): string {
  const name = flagString(ctx, 'load');
  if (Object.hasOwn(NAMES, name)) return assertDefined(NAMES[name], 'load name');
  return Object.hasOwn(LOADS, name) ? name : fail(Exit.BadFeature, `unknown load option ${name}`);
}

const loadOf = (ctx: ScriptContext): Load => LOADS[loadName(ctx)] ?? { limit: 0, clients: 0 };

export function* perf(ctx: ScriptContext): Script {
  const load = loadOf(ctx);
  if (load.limit > LIMIT_MAX)
    fail(
      Exit.Error,
      `${load.limit} writes/s for a minute are more than the playground holds in memory: --load=s or --load=m can be run here`,
    );
  yield* connect(ctx);
  const prefix = flagString(ctx, 'prefix');
  const key = utf8(prefix);
  const found = yield* mustCall(
    KVService.Range,
    RangeRequest.create({ key, rangeEnd: prefixEnd(key), limit: 1n, keysOnly: true }),
  );
  if (found.kvs.length > 0)
    fail(
      Exit.InvalidInput,
      `prefix ${goQuote(prefix)} has keys. Delete with etcdctl del --prefix ${prefix} first.`,
    );
  ctx.timer(TICK_TIMER, 1e6 / TICKS_PER_SECOND);
  showBar(ctx, 0, SECONDS);
  return enterPhase('check perf run', {
    tick: 0,
    sent: 0,
    inFlight: 0,
    done: 0,
    sum: 0,
    squares: 0,
    slowest: 0,
    errors: {},
  } satisfies PerfStats);
}

/** Encodes the nth put, which has a unique key. */
const putOf = (prefix: string, n: number): Uint8Array =>
  PutRequest.encode(
    PutRequest.create({ key: utf8(prefix + String(n).padStart(KEY_BYTES, '0')), value: VALUE }),
  ).finish();

/** Sends the puts that are due, with at most one in flight per client. */
function sendDue(ctx: ScriptContext, m: PerfStats): PerfStats {
  const { limit, clients } = loadOf(ctx);
  if (m.tick >= SECONDS * TICKS_PER_SECOND) return m;
  const due = Math.min(
    Math.floor(((m.tick + 1) * limit) / TICKS_PER_SECOND) - m.sent,
    clients - m.inFlight,
  );
  for (let i = 1; i <= due; i++)
    ctx.call(m.sent + i, KVService.Put.path, putOf(flagString(ctx, 'prefix'), m.sent + i));
  return due <= 0 ? m : { ...m, sent: m.sent + due, inFlight: m.inFlight + due };
}

function recordResult(
  m: PerfStats,
  event: Extract<IoResult, { readonly type: 'called' }>,
): PerfStats {
  const { error, tookMicros } = event.answer;
  if (error !== undefined) {
    const text = formatCallError(error);
    return {
      ...m,
      inFlight: m.inFlight - 1,
      errors: { ...m.errors, [text]: (m.errors[text] ?? 0) + 1 },
    };
  }
  const took = tookMicros / MICROS_PER_SECOND;
  return {
    ...m,
    inFlight: m.inFlight - 1,
    done: m.done + 1,
    sum: m.sum + took,
    squares: m.squares + took * took,
    slowest: Math.max(m.slowest, took),
  };
}

export function* perfRun(ctx: ScriptContext, data: Serializable): Script {
  const before = data as PerfStats; // Only `perf` and this phase enter it.
  const event = yield { type: 'next', lines: false };
  if (event.type === 'signal') return exit(event.signal === 'INT' ? 130 : 143);
  let m = before;
  if (event.type === 'called') m = recordResult(before, event);
  if (event.type === 'timer') {
    m = { ...before, tick: before.tick + 1 };
    if (m.tick < SECONDS * TICKS_PER_SECOND) ctx.timer(TICK_TIMER, 1e6 / TICKS_PER_SECOND);
    if (m.tick % TICKS_PER_SECOND === 0) showBar(ctx, m.tick / TICKS_PER_SECOND, SECONDS);
  }
  m = sendDue(ctx, m);
  if (m.tick < SECONDS * TICKS_PER_SECOND || m.inFlight > 0) return enterPhase('check perf run', m);
  endBar(ctx);
  yield* cleanUp(ctx);
  return verdict(ctx, m);
}

/** Deletes the written keys, then compacts and defragments if requested. */
export function* cleanUp(ctx: ScriptContext): Generator<IoRequest, void, IoResult> {
  const key = utf8(flagString(ctx, 'prefix'));
  const deleted = yield* mustCall(
    KVService.DeleteRange,
    DeleteRangeRequest.create({ key, rangeEnd: prefixEnd(key) }),
  );
  const revision = deleted.header?.revision ?? 0n;
  if (flagBool(ctx, 'auto-compact')) {
    ctx.stdout(`Compacting with revision ${revision}\n`);
    yield* mustCall(KVService.Compact, CompactionRequest.create({ revision, physical: true }));
    ctx.stdout(`Compacted with revision ${revision}\n`);
  }
  if (!flagBool(ctx, 'auto-defrag')) return;
  for (const endpoint of ctx.endpoints) {
    ctx.stdout(`Defragmenting ${goQuote(endpoint)}\n`);
    yield* mustCall(MaintenanceService.Defragment, DefragmentRequest.create(), endpoint);
    ctx.stdout(`Defragmented ${goQuote(endpoint)}\n`);
  }
}

function verdict(ctx: ScriptContext, m: PerfStats): PhaseResult {
  const rate = m.done / SECONDS;
  const mean = m.done === 0 ? 0 : m.sum / m.done;
  const stddev = m.done === 0 ? 0 : Math.sqrt(Math.max(0, m.squares / m.done - mean * mean));
  const lines: string[] = [];
  const failures = Object.entries(m.errors);
  if (failures.length > 0)
    lines.push(
      'FAIL: too many errors',
      ...failures.map(([text, n]) => `FAIL: ERROR(${text}) -> ${n}`),
    );
  const judge = (good: boolean, pass: string, failed: string): boolean => {
    lines.push(good ? `PASS: ${pass}` : failed);
    return good;
  };
  const writes = Math.floor(rate) + 1;
  const results = [
    failures.length === 0,
    judge(
      rate / loadOf(ctx).limit > RATE_MIN,
      `Throughput is ${writes} writes/s`,
      `FAIL: Throughput too low: ${writes} writes/s`,
    ),
    judge(
      m.slowest <= SLOWEST_SECONDS_MAX,
      `Slowest request took ${m.slowest.toFixed(6)}s`,
      `Slowest request took too long: ${m.slowest.toFixed(6)}s`,
    ),
    judge(
      stddev <= STDDEV_SECONDS_MAX,
      `Stddev is ${stddev.toFixed(6)}s`,
      `Stddev too high: ${stddev.toFixed(6)}s`,
    ),
  ];
  const good = results.every(Boolean);
  ctx.stdout([...lines, good ? 'PASS' : 'FAIL', ''].join('\n'));
  return exit(good ? Exit.Success : Exit.Error);
}
