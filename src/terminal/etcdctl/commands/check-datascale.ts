/**
 * `etcdctl check datascale`: writes keys and reports the growth in a member's memory usage,
 * according to its metrics.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { PutRequest, RangeRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { cleanUp, loadName } from '#terminal/etcdctl/commands/check.ts';
import { connect } from '#terminal/etcdctl/connection/connect.ts';
import { endBar, showBar } from '#terminal/etcdctl/output/progress-bar.ts';
import {
  enterPhase,
  formatCallError,
  exit,
  Exit,
  fail,
  flagString,
  mustCall,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import { EMPTY_BYTES, fromUtf8, utf8, prefixEnd } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';

interface Scale {
  readonly keys: number;
  readonly clients: number;
}
const SCALES: Readonly<Record<string, Scale>> = {
  s: { keys: 10_000, clients: 50 },
  m: { keys: 100_000, clients: 200 },
  l: { keys: 1_000_000, clients: 500 },
  xl: { keys: 3_000_000, clients: 1000 },
};
/** Larger loads need hundreds of megabytes, which is too much for a browser tab. */
const KEYS_MAX = 10_000;
const KEY_DIGITS = 256;
const VALUE = new Uint8Array(1024).fill(120);
const BAR_TIMER = 1;
const BAR_MICROS = 200_000;
const METRICS_REQUEST = 1;
const MEBIBYTE = 1024 * 1024;

/** Write progress, as plain data. */
type DatascaleState = {
  readonly sent: number;
  readonly done: number;
  readonly ticks: number;
  /** Memory usage before the first write, in bytes. */
  readonly before: number;
  readonly errors: Readonly<Record<string, number>>;
};

const scaleOf = (ctx: ScriptContext): Scale => SCALES[loadName(ctx)] ?? { keys: 0, clients: 0 };

/** Reads the member's resident memory from its metrics, in bytes. */
function* memoryOf(ctx: ScriptContext): Generator<IoRequest, number, IoResult> {
  const endpoint = (ctx.endpoints[0] ?? '').replace(/^[a-z]+:\/\//, '');
  const headers = [['Host', endpoint] as const];
  ctx.request(METRICS_REQUEST, {
    endpoint,
    method: 'GET',
    target: '/metrics',
    headers,
    body: EMPTY_BYTES,
    headMicros: 0,
    totalMicros: 5 * MICROS_PER_SECOND,
  });
  for (;;) {
    const answer = yield { type: 'next', lines: false };
    if (answer.type !== 'http') continue;
    const text = answer.outcome.type === 'response' ? fromUtf8(answer.outcome.body) : '';
    const found = /^process_resident_memory_bytes (\S+)$/m.exec(text)?.[1];
    return found === undefined
      ? fail(
          Exit.Error,
          'FAIL: Could not read process_resident_memory_bytes before the put operations.',
        )
      : Number(found);
  }
}

export function* datascale(ctx: ScriptContext): Script {
  const { keys, clients } = scaleOf(ctx);
  if (keys > KEYS_MAX)
    fail(
      Exit.Error,
      `${keys} keys of a kilobyte are more than the playground holds in memory: --load=s can be run here`,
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
      `prefix "${prefix}" has keys. Delete with etcdctl del --prefix ${prefix} first.`,
    );
  const before = yield* memoryOf(ctx);
  ctx.stdout(
    `Start data scale check for work load [${keys} key-value pairs, 1024 bytes per key-value, ${clients} concurrent clients].\n`,
  );
  showBar(ctx, 0, keys, 0);
  ctx.timer(BAR_TIMER, BAR_MICROS);
  return enterPhase(
    'check datascale run',
    sendDue(ctx, { sent: 0, done: 0, ticks: 0, before, errors: {} }),
  );
}

/** Sends puts so that each client has one in flight. */
function sendDue(ctx: ScriptContext, data: DatascaleState): DatascaleState {
  const { keys, clients } = scaleOf(ctx);
  let { sent } = data;
  while (sent < keys && sent - data.done < clients) {
    sent++;
    const key = utf8(flagString(ctx, 'prefix') + String(sent).padStart(KEY_DIGITS, '0'));
    ctx.call(
      sent,
      KVService.Put.path,
      PutRequest.encode(PutRequest.create({ key, value: VALUE })).finish(),
    );
  }
  return { ...data, sent };
}

export function* datascaleRun(ctx: ScriptContext, plain: Serializable): Script {
  const data = plain as DatascaleState; // Only `datascale` and this phase enter it.
  const { keys } = scaleOf(ctx);
  const event = yield { type: 'next', lines: false };
  if (event.type === 'signal') return exit(event.signal === 'INT' ? 130 : 143);
  let next = data;
  if (event.type === 'timer') {
    next = { ...data, ticks: data.ticks + 1 };
    ctx.timer(BAR_TIMER, BAR_MICROS);
    showBar(ctx, data.done, keys, (next.ticks * BAR_MICROS) / MICROS_PER_SECOND);
  }
  if (event.type === 'called') {
    const { error } = event.answer;
    const text = error === undefined ? '' : formatCallError(error);
    const errors =
      text === '' ? data.errors : { ...data.errors, [text]: (data.errors[text] ?? 0) + 1 };
    next = sendDue(ctx, { ...data, done: data.done + 1, errors });
  }
  if (next.done < keys) return enterPhase('check datascale run', next);
  ctx.cancelTimer(BAR_TIMER);
  showBar(ctx, keys, keys, (next.ticks * BAR_MICROS) / MICROS_PER_SECOND);
  endBar(ctx);
  const after = yield* memoryOf(ctx);
  yield* cleanUp(ctx);
  const failures = Object.entries(next.errors);
  if (failures.length > 0) {
    ctx.stdout(
      `FAIL: too many errors\n${failures.map(([text, n]) => `FAIL: ERROR(${text}) -> ${n}\n`).join('')}`,
    );
    return exit(Exit.Error);
  }
  ctx.stdout(
    `PASS: Approximate system memory used : ${((after - next.before) / MEBIBYTE).toFixed(2)} MB.\n`,
  );
  return exit();
}
