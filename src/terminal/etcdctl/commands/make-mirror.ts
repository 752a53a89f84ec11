/**
 * `etcdctl make-mirror`: copies one cluster's keys to another, then mirrors changes until stopped.
 * Calls to either cluster have no deadline.
 */

import {
  AuthenticateRequest,
  PutRequest,
  RangeRequest,
  TxnRequest,
  WatchCreateRequest,
  WatchRequest,
  WatchResponse,
  type RangeResponse,
  type RequestOp,
} from '#etcd/api/gen/rpc.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { AuthService, KVService, WatchService, type Method } from '#etcd/api/rpc.ts';
import { connect } from '#terminal/etcdctl/connection/connect.ts';
import { needsLogin } from '#terminal/etcdctl/connection/login.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import { readHidden } from '#terminal/etcdctl/connection/hidden-input.ts';
import type { Destination, LoginContext } from '#terminal/etcdctl/connection/run-state.ts';
import { loadClientTlsConfig } from '#terminal/etcdctl/connection/secure.ts';
import {
  enterPhase,
  decodeCallResult,
  formatCallError,
  exit,
  Exit,
  fail,
  flagBool,
  flagInt,
  flagString,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import { encodeLossless, concatBytes, prefixEnd, type Bytes } from '#base/bytes.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import { fromSerializable, type Serializable } from '#base/serializable.ts';

const COUNT_TIMER = 1;
const COUNT_MICROS = 30_000_000;
const REOPEN_TIMER = 2;
const REOPEN_MICROS = 500_000;
const STREAM = 1;
/** Keys per read. */
const BATCH = 1000n;
const FROM_FIRST = new Uint8Array(1);

type KeyValue = RangeResponse['kvs'][number];
type Event = WatchResponse['events'][number];

/** Mirroring progress, as plain data. */
type Mirror = {
  readonly total: number;
  /** Changes up to this revision have been copied. */
  readonly revision: bigint;
};
/**
 * Progress of the initial copy: the keys left to write (from `at`) and the start of the next read.
 */
type CopyState = Mirror & {
  readonly kvs: readonly KeyValue[];
  readonly at: number;
  readonly next: Bytes;
  readonly more: boolean;
};

const prefixOf = (ctx: ScriptContext): Bytes => encodeLossless(flagString(ctx, 'prefix'));

/** Reports whether `--rev` replaces the initial copy. In etcdctl, revision 1 does not. */
const skipsCopy = (ctx: ScriptContext): boolean =>
  flagInt(ctx, 'rev') > (hasCorrection(ctx.start, 'mirrorStart') ? 1n : 0n);

/** Returns the key that is read to get the source's current revision. */
function revisionKey(ctx: ScriptContext): Bytes {
  const readsPrefix =
    hasCorrection(ctx.start, 'mirrorStart') && clientRules(ctx.start.profile).mirrorReadsPrefix;
  return readsPrefix && prefixOf(ctx).length > 0 ? prefixOf(ctx) : encodeLossless('foo');
}

/** Returns a key's name at the destination. */
function renamed(ctx: ScriptContext, key: Bytes): Bytes {
  const to = flagString(ctx, 'dest-prefix');
  // etcdctl defaults to the source's prefix only when it makes the initial copy (etcd issue 22421).
  const dropsPrefix =
    flagBool(ctx, 'no-dest-prefix') || (hasCorrection(ctx.start, 'mirrorStart') && skipsCopy(ctx));
  if (to === '' && !dropsPrefix) return key;
  return concatBytes([encodeLossless(to), key.subarray(prefixOf(ctx).length)]);
}

/** Makes a call without a deadline, printing the count periodically while it waits. */
function* callWithoutDeadline<Request, Response>(
  ctx: ScriptContext,
  { total }: Pick<Mirror, 'total'>,
  method: Method<Request, Response>,
  request: Request,
  side: 'source' | 'destination' = 'source',
): Generator<IoRequest, Response, IoResult> {
  ctx.call(1, method.path, method.request.encode(request).finish(), { side, patient: true });
  for (;;) {
    const answer = yield { type: 'called', lane: 1 };
    if (answer.type === 'timer') printCount(ctx, total);
    if (answer.type !== 'called') continue;
    const result = decodeCallResult(method, answer.answer);
    return result.ok ? result.value : fail(Exit.Error, formatCallError(result.error));
  }
}

function printCount(ctx: ScriptContext, total: number): void {
  ctx.stdout(`${total}\n`);
  ctx.timer(COUNT_TIMER, COUNT_MICROS);
}

/** Authenticates with the destination cluster. */
function* login(
  ctx: LoginContext,
): Generator<IoRequest, Pick<Destination, 'token' | 'credentials'>, IoResult> {
  const user = flagString(ctx, 'dest-user');
  if (user === '') return { token: '' };
  const given = flagString(ctx, 'dest-password');
  const [name = '', secret] = given === '' ? user.split(/:(.*)/s) : [user, given];
  const password = secret ?? (yield* readHidden(ctx, 'Destination Password: '));
  const request = AuthenticateRequest.encode(
    AuthenticateRequest.create({ name, password }),
  ).finish();
  ctx.call(1, AuthService.Authenticate.path, request, { side: 'destination' });
  const answer = yield { type: 'called', lane: 1 };
  if (answer.type !== 'called')
    return fail(Exit.Error, `internal: ${answer.type} instead of the end of a call`);
  const result = decodeCallResult(AuthService.Authenticate, answer.answer);
  if (!result.ok && result.error.message !== ERRORS.AuthNotEnabled.message)
    return fail(Exit.BadConnection, formatCallError(result.error));
  const token = result.ok ? result.value.token : '';
  return { token, ...(ctx.start.clientRetries === true && { credentials: request }) };
}

function* makeMirror(ctx: ScriptContext): Script {
  const [destination = ''] = ctx.args;
  if (ctx.args.length !== 1) fail(Exit.BadArgs, 'make-mirror takes one destination argument');
  if (!isLogin(ctx)) return fail(Exit.Error, 'internal: no context for two clusters');
  const names = {
    cacert: 'dest-cacert',
    cert: 'dest-cert',
    key: 'dest-key',
    insecure: 'dest-insecure-transport',
  };
  const offer = yield* loadClientTlsConfig(ctx, names);
  ctx.setDestination({ endpoint: destination, token: '', offer });
  ctx.setDestination({ endpoint: destination, ...(yield* login(ctx)), offer });
  yield* connect(ctx);
  if (flagBool(ctx, 'no-dest-prefix') && flagString(ctx, 'dest-prefix') !== '')
    fail(
      Exit.BadArgs,
      '`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one',
    );
  ctx.timer(COUNT_TIMER, COUNT_MICROS);
  if (skipsCopy(ctx)) {
    const from = flagInt(ctx, 'rev');
    watchFrom(ctx, { total: 0, revision: from - 1n });
    return enterPhase('make-mirror follow', { total: 0, revision: from - 1n } satisfies Mirror);
  }
  const { header } = yield* callWithoutDeadline(
    ctx,
    { total: 0 },
    KVService.Range,
    RangeRequest.create({ key: revisionKey(ctx) }),
  );
  const first = prefixOf(ctx).length === 0 ? FROM_FIRST : prefixOf(ctx);
  return enterPhase('make-mirror copy', {
    total: 0,
    revision: header?.revision ?? 0n,
    kvs: [],
    at: 0,
    next: first,
    more: true,
  } satisfies CopyState);
}

const isLogin = (ctx: ScriptContext): ctx is LoginContext => 'setDestination' in ctx;

/** Copies one key, or reads the next batch. */
function* copy(ctx: ScriptContext, plain: Serializable): Script {
  const data = fromSerializable<CopyState>(plain); // Only this file enters the phase.
  const { kvs, at, next: key, revision, more, total } = data;
  const kv = kvs[at];
  if (kv !== undefined) {
    yield* callWithoutDeadline(
      ctx,
      data,
      KVService.Put,
      PutRequest.create({ key: renamed(ctx, kv.key), value: kv.value }),
      'destination',
    );
    return enterPhase('make-mirror copy', {
      ...data,
      at: at + 1,
      total: total + 1,
    });
  }
  if (!more) {
    const mirror: Mirror = { total, revision };
    watchFrom(ctx, mirror);
    return enterPhase('make-mirror follow', mirror);
  }
  const prefix = prefixOf(ctx);
  const rangeEnd = prefix.length === 0 ? FROM_FIRST : prefixEnd(prefix);
  const answer = yield* callWithoutDeadline(
    ctx,
    data,
    KVService.Range,
    RangeRequest.create({ key, rangeEnd, limit: BATCH, revision }),
  );
  const next = concatBytes([answer.kvs.at(-1)?.key ?? key, FROM_FIRST]);
  return enterPhase('make-mirror copy', {
    total,
    revision,
    kvs: answer.kvs,
    at: 0,
    next,
    more: answer.more,
  });
}

function watchFrom(
  ctx: ScriptContext,
  { revision }: Mirror,
  open: 'open' | 'logInAndOpen' = 'open',
): void {
  const prefix = prefixOf(ctx);
  const value = WatchCreateRequest.create({
    key: prefix.length === 0 ? FROM_FIRST : prefix,
    rangeEnd: prefix.length === 0 ? FROM_FIRST : prefixEnd(prefix),
    startRevision: revision + 1n,
  });
  ctx[open](
    STREAM,
    WatchService.Watch.path,
    WatchRequest.encode({ requestUnion: { type: 'createRequest', value } }).finish(),
  );
}

function operationOf(ctx: ScriptContext, { type, kv }: Event): RequestOp {
  const key = renamed(ctx, kv?.key ?? FROM_FIRST);
  return type === 1
    ? {
        request: {
          type: 'requestDeleteRange',
          value: { key, rangeEnd: new Uint8Array(0), prevKv: false },
        },
      }
    : {
        request: {
          type: 'requestPut',
          value: PutRequest.create({ key, value: kv?.value ?? new Uint8Array(0) }),
        },
      };
}

/** Exits with a nil error, because etcdctl does not check why its watch ended. */
const watchEnded = (): never => fail(Exit.Error, '<nil>');

/** Waits for changes and applies them at the destination, preserving transaction boundaries. */
function* follow(ctx: ScriptContext, plain: Serializable): Script {
  const data = plain as Mirror; // Only this file enters the phase.
  const event = yield { type: 'next', lines: false };
  if (event.type === 'signal') return exit(event.signal === 'INT' ? 130 : 143);
  if (event.type === 'timer' && event.timer === COUNT_TIMER) printCount(ctx, data.total);
  if (event.type === 'timer' && event.timer === REOPEN_TIMER) watchFrom(ctx, data, 'logInAndOpen');
  if (event.type === 'stream-end') {
    if (event.error?.message === ERRORS.AuthFailed.message) return watchEnded();
    ctx.timer(REOPEN_TIMER, REOPEN_MICROS);
  }
  if (event.type !== 'stream') return enterPhase('make-mirror follow', data);
  const response = WatchResponse.decode(event.body);
  if (response.compactRevision !== 0n) return fail(Exit.Error, ERRORS.Compacted.message);
  if (response.canceled) {
    if (!needsLogin(ctx, response.cancelReason)) return watchEnded();
    ctx.close(STREAM);
    ctx.timer(REOPEN_TIMER, REOPEN_MICROS);
  }
  let { total, revision } = data;
  const news = response.events.filter(({ kv }) => (kv?.modRevision ?? 0n) > data.revision);
  for (const at of new Set(news.map(({ kv }) => kv?.modRevision ?? 0n))) {
    const success = news
      .filter(({ kv }) => kv?.modRevision === at)
      .map((one) => operationOf(ctx, one));
    const most = Number(flagInt(ctx, 'max-txn-ops')) || success.length;
    for (let i = 0; i < success.length; i += most) {
      const part = success.slice(i, i + most);
      total += part.length;
      yield* callWithoutDeadline(
        ctx,
        { total },
        KVService.Txn,
        TxnRequest.create({ success: part }),
        'destination',
      );
    }
    revision = at;
  }
  return enterPhase('make-mirror follow', { total, revision } satisfies Mirror);
}

const FLAGS: readonly FlagSpec[] = [
  {
    name: 'dest-cacert',
    type: 'string',
    defaultValue: '',
    usage: 'CA file for verifying the destination',
  },
  {
    name: 'dest-cert',
    type: 'string',
    defaultValue: '',
    usage: 'TLS client certificate file for the destination',
  },
  {
    name: 'dest-insecure-transport',
    type: 'bool',
    defaultValue: 'true',
    usage: 'connect to the destination without TLS unless certificates are given',
  },
  { name: 'dest-key', type: 'string', defaultValue: '', usage: 'private key file for --dest-cert' },
  {
    name: 'dest-prefix',
    type: 'string',
    defaultValue: '',
    usage: 'prefix that replaces --prefix at the destination',
  },
  {
    name: 'no-dest-prefix',
    type: 'bool',
    defaultValue: 'false',
    usage: 'remove --prefix from the copied keys',
  },
  {
    name: 'prefix',
    type: 'string',
    defaultValue: '',
    usage: 'copy only the keys with this prefix',
  },
];

/** Added in 3.5. */
const LOGIN_FLAGS: readonly FlagSpec[] = [
  {
    name: 'dest-password',
    type: 'string',
    defaultValue: '',
    usage: 'password for --dest-user',
  },
  {
    name: 'dest-user',
    type: 'string',
    defaultValue: '',
    usage: 'authenticate to the destination as name[:password]',
  },
];

/** Added in 3.6. */
const SPEED_FLAGS: readonly FlagSpec[] = [
  {
    name: 'max-txn-ops',
    type: 'int',
    defaultValue: '128',
    usage: 'maximum operations per transaction at the destination',
  },
  {
    name: 'rev',
    type: 'int64',
    defaultValue: '0',
    usage: 'copy changes starting at this revision, and skip the initial copy',
  },
];

const byName = (a: FlagSpec, b: FlagSpec): number => (a.name < b.name ? -1 : 1);

export const makeMirrorCommand = (profile: string): Command => ({
  name: 'make-mirror',
  use: '[options] <destination>',
  short: 'Copies keys to another cluster, and keeps the copy up to date',
  flags: [
    ...FLAGS,
    ...(clientRules(profile).hasMirrorLogin ? LOGIN_FLAGS : []),
    ...(clientRules(profile).hasMirrorTuning ? SPEED_FLAGS : []),
  ].toSorted(byName),
  run: makeMirror,
  phases: { 'make-mirror copy': copy, 'make-mirror follow': follow },
});
