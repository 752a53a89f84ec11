/**
 * A client of the load generator (`play traffic start`). Like real load, it sends its share of the
 * rate without waiting for earlier responses. It measures in virtual time and keeps the
 * measurements in its state, so checkpoints include them. After a signal it stops sending but keeps
 * its measurements until the next load replaces it.
 */

import { elementAt } from '#base/assert.ts';
import { splitLogin } from '#base/text/login.ts';
import {
  AuthenticateRequest,
  AuthenticateResponse,
  Compare_CompareResult,
  Compare_CompareTarget,
  DeleteRangeRequest,
  LeaseGrantRequest,
  PutRequest,
  RangeRequest,
  TxnRequest,
  WatchCreateRequest,
  WatchRequest,
  WatchResponse,
} from '#etcd/api/gen/rpc.ts';
import { AuthService, KVService, LeaseService, WatchService } from '#etcd/api/rpc.ts';
import {
  argvFlag,
  LOAD_DEFAULTS,
  parseMix,
  type LoadKind,
  type LoadMix,
} from '#terminal/load-settings.ts';
import {
  defineProgram,
  type CallEvent,
  type Program,
  type ProgramEffect,
  type ProgramStart,
  type ProgramStep,
} from '#terminal/program.ts';
import { EMPTY_BYTES, utf8, type Bytes } from '#base/bytes.ts';
import { createPrng, restorePrng, type Prng } from '#base/prng.ts';
import {
  recordOutcome,
  createLoadStats,
  advanceBucket,
  recordInFlight,
  withError,
  type LoadError,
  type LoadStats,
  type LoadRequestStatus,
} from '#sim/traffic/load-stats.ts';

interface Settings {
  readonly endpoints: readonly string[];
  readonly client: number;
  /** Average time between this client's requests, in µs. */
  readonly intervalMicros: number;
  readonly mix: LoadMix;
  readonly keys: number;
  readonly size: number;
  readonly prefix: string;
  readonly line: string;
  /** `NAME:PASSWORD`. */
  readonly login?: string;
}

interface InFlightRequest {
  readonly call: number;
  readonly kind: LoadKind;
  readonly since: number;
  /** Set if the client logs in instead. A failed login counts as a failed request. */
  readonly isLogin?: true;
}

/** The program's state, as plain data. */
export interface LoadState {
  readonly settings: Settings;
  readonly random: readonly [number, number, number, number];
  readonly next: number;
  readonly endpoint: number;
  readonly sending: boolean;
  /** Undefined until the client has logged in, and after a member rejects the token. */
  readonly token?: string | undefined;
  readonly underWay: readonly InFlightRequest[];
  readonly stats: LoadStats;
}

/** Maximum in-flight requests per client. Further requests are skipped and counted. */
const IN_FLIGHT_MAX = 128;
/** Matches etcdctl's `--command-timeout`. */
const TIMEOUT_MICROS = 5_000_000;
const LIST_MAX = 20n;
const LEASE_TTL = 60n;
const SEND_TIMER = 1;
/** First timer number for call timeouts. */
const TIMEOUTS_FROM = 10;
const WRITES: ReadonlySet<LoadKind> = new Set(['put', 'del', 'txn', 'lease']);

function initialState({ argv, now }: ProgramStart): LoadState {
  const number = (name: string, fallback: number): number =>
    Number(argvFlag(argv, name) ?? fallback);
  const client = number('client', 1);
  const login = argvFlag(argv, 'user');
  return {
    settings: {
      endpoints: (argvFlag(argv, 'endpoints') ?? '127.0.0.1:2379').split(','),
      client,
      intervalMicros: Math.max(
        1,
        Math.round((1_000_000 * number('clients', 1)) / number('rate', LOAD_DEFAULTS.rate)),
      ),
      mix: parseMix(argvFlag(argv, 'mix') ?? '') ?? LOAD_DEFAULTS.mix,
      keys: number('keys', LOAD_DEFAULTS.keys),
      size: number('size', LOAD_DEFAULTS.size),
      prefix: argvFlag(argv, 'prefix') ?? LOAD_DEFAULTS.prefix,
      line: argvFlag(argv, 'line') ?? '',
      ...(login !== undefined && { login }),
    },
    random: createPrng(number('seed', 1), `load/${client}`).save(),
    next: 1,
    endpoint: 0,
    sending: true,
    underWay: [],
    stats: createLoadStats(now),
  };
}

function pick(mix: LoadMix, random: Prng): LoadKind {
  let left = random.nextBelow(mix.reduce((sum, [, weight]) => sum + weight, 0));
  for (const [kind, weight] of mix) {
    left -= weight;
    if (left < 0) return kind;
  }
  return 'get';
}

function request(
  kind: LoadKind,
  state: LoadState,
  random: Prng,
): { readonly method: string; readonly body: Bytes } {
  const { prefix, keys, size, client } = state.settings;
  const key = utf8(
    `${prefix}${String(random.nextBelow(keys)).padStart(String(keys - 1).length, '0')}`,
  );
  const value = utf8(`${client}.${state.next}`.padEnd(size, ' .').slice(0, size));
  const put = { type: 'requestPut' as const, value: PutRequest.create({ key, value }) };
  switch (kind) {
    case 'put':
      return { method: KVService.Put.path, body: PutRequest.encode(put.value).finish() };
    case 'get':
      return {
        method: KVService.Range.path,
        body: RangeRequest.encode(RangeRequest.create({ key })).finish(),
      };
    case 'list': {
      const rangeEnd = utf8(
        `${prefix.slice(0, -1)}${String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)}`,
      );
      const range = RangeRequest.create({ key: utf8(prefix), rangeEnd, limit: LIST_MAX });
      return { method: KVService.Range.path, body: RangeRequest.encode(range).finish() };
    }
    case 'del':
      return {
        method: KVService.DeleteRange.path,
        body: DeleteRangeRequest.encode(DeleteRangeRequest.create({ key })).finish(),
      };
    case 'txn': {
      const there = {
        key,
        rangeEnd: EMPTY_BYTES,
        target: Compare_CompareTarget.VERSION,
        result: Compare_CompareResult.GREATER,
        targetUnion: { type: 'version' as const, value: 0n },
      };
      const get = { type: 'requestRange' as const, value: RangeRequest.create({ key }) };
      const txn = TxnRequest.create({
        compare: [there],
        success: [{ request: put }, { request: get }],
        failure: [{ request: put }],
      });
      return { method: KVService.Txn.path, body: TxnRequest.encode(txn).finish() };
    }
    case 'watch': {
      const create = { type: 'createRequest' as const, value: WatchCreateRequest.create({ key }) };
      return {
        method: WatchService.Watch.path,
        body: WatchRequest.encode(WatchRequest.create({ requestUnion: create })).finish(),
      };
    }
    case 'lease':
      return {
        method: LeaseService.LeaseGrant.path,
        body: LeaseGrantRequest.encode(LeaseGrantRequest.create({ TTL: LEASE_TTL })).finish(),
      };
  }
}

const loginRequest = (login: string): { readonly method: string; readonly body: Bytes } => ({
  method: AuthService.Authenticate.path,
  body: AuthenticateRequest.encode(AuthenticateRequest.create(splitLogin(login))).finish(),
});

/**
 * Sends a request and schedules the next one with up to half an interval of jitter, so that clients
 * don't synchronize.
 */
function send(state: LoadState, now: number): ProgramStep<LoadState> {
  const random = restorePrng(state.random);
  const { settings } = state;
  const due: ProgramEffect = {
    type: 'timer',
    timer: SEND_TIMER,
    afterMicros: Math.max(
      1,
      Math.floor(settings.intervalMicros / 2) + random.nextBelow(settings.intervalMicros),
    ),
  };
  if (state.underWay.length >= IN_FLIGHT_MAX) {
    const stats = advanceBucket(state.stats, now);
    return {
      state: {
        ...state,
        random: random.save(),
        stats: { ...stats, skipped: stats.skipped + 1 },
      },
      effects: [due],
    };
  }
  const kind = pick(settings.mix, random);
  const login = state.token === undefined ? settings.login : undefined;
  // A client logs in once, instead of once for each request that is due meanwhile.
  if (state.underWay.some(({ isLogin }) => isLogin === true))
    return { state: { ...state, random: random.save() }, effects: [due] };
  const { method, body } = login === undefined ? request(kind, state, random) : loginRequest(login);
  const call = state.next;
  const endpoint = elementAt(settings.endpoints, state.endpoint % settings.endpoints.length);
  const calls = [
    ...state.underWay,
    { call, kind, since: now, ...(login !== undefined && { isLogin: true as const }) },
  ];
  return {
    state: {
      ...state,
      random: random.save(),
      next: call + 1,
      underWay: calls,
      stats: recordInFlight(state.stats, calls.length, now),
    },
    effects: [
      { type: 'open', call, endpoint, method, body, token: state.token ?? '' },
      { type: 'timer', timer: TIMEOUTS_FROM + call, afterMicros: TIMEOUT_MICROS },
      due,
    ],
  };
}

/** Records a finished request. */
function finish(
  state: LoadState,
  call: InFlightRequest,
  outcome: LoadRequestStatus,
  now: number,
): ProgramStep<LoadState> {
  return {
    state: {
      ...state,
      underWay: state.underWay.filter((one) => one !== call),
      stats: recordOutcome(state.stats, call.kind, outcome, now - call.since, now),
    },
    effects: [{ type: 'cancel-timer', timer: TIMEOUTS_FROM + call.call }],
  };
}

function noteError(state: LoadState, cause: LoadError['cause'], message = ''): LoadState {
  const errors = withError(state.stats.errors ?? [], { cause, message, count: 1 });
  return { ...state, stats: { ...state.stats, errors } };
}

const atNextEndpoint = (state: LoadState): LoadState => ({
  ...state,
  endpoint: state.endpoint + 1,
});

const cancel = (
  { state, effects }: ProgramStep<LoadState>,
  { call }: InFlightRequest,
): ProgramStep<LoadState> => ({ state, effects: [...effects, { type: 'cancel', call }] });

/** Returns the status of a request whose response was lost. A write may still have taken effect. */
const statusOfLostResponse = ({ kind, isLogin }: InFlightRequest): LoadRequestStatus =>
  WRITES.has(kind) && isLogin !== true ? 'unknown' : 'failed';
const UNAVAILABLE = 14;
const RPC_ERROR = /^rpc error: code = \w+ desc = /;
/** The errors after which etcd's client logs in again. */
const NEEDS_LOGIN = /invalid auth token|user name is empty|revision of auth store is old/;

/** Ends a successful login, which the statistics leave out. */
const loggedIn = (
  state: LoadState,
  call: InFlightRequest,
  token: string,
): ProgramStep<LoadState> => ({
  state: { ...state, token, underWay: state.underWay.filter((one) => one !== call) },
  effects: [{ type: 'cancel-timer', timer: TIMEOUTS_FROM + call.call }],
});

function onCall(
  state: LoadState,
  call: InFlightRequest,
  event: CallEvent,
  now: number,
): ProgramStep<LoadState> {
  switch (event.type) {
    case 'message': {
      if (call.isLogin === true)
        return loggedIn(state, call, AuthenticateResponse.decode(event.body).token);
      if (call.kind !== 'watch') return { state, effects: [] };
      // A member rejects a watch with a response, and leaves the stream open.
      const { canceled, cancelReason } = WatchResponse.decode(event.body);
      const noted = canceled
        ? noteError(state, 'rejected', cancelReason.replace(RPC_ERROR, ''))
        : state;
      return cancel(finish(noted, call, canceled ? 'failed' : 'ok', now), call);
    }
    case 'end': {
      if (event.code === 0) {
        const step = finish(state, call, 'ok', now);
        return call.kind === 'watch' ? cancel(step, call) : step;
      }
      if (call.isLogin === true && event.message.endsWith('authentication is not enabled'))
        return loggedIn(state, call, '');
      const noted = noteError(
        state.token !== undefined && NEEDS_LOGIN.test(event.message)
          ? { ...state, token: undefined }
          : state,
        'rejected',
        event.message,
      );
      // After Unavailable, the proposal may still be in the log.
      return event.code === UNAVAILABLE
        ? finish(atNextEndpoint(noted), call, statusOfLostResponse(call), now)
        : finish(noted, call, 'failed', now);
    }
    case 'refused':
      return finish(
        atNextEndpoint(noteError(state, 'refused', event.why?.message)),
        call,
        'failed',
        now,
      );
    case 'broken':
      return finish(
        atNextEndpoint(noteError(state, 'broken')),
        call,
        statusOfLostResponse(call),
        now,
      );
    case 'http-head':
    case 'http-body':
      return { state, effects: [] };
  }
}

export const loadProgram: Program = defineProgram<LoadState>({
  start(start) {
    return send(initialState(start), start.now);
  },

  step(state, event, now) {
    switch (event.type) {
      case 'call': {
        const call = state.underWay.find((one) => one.call === event.call);
        return call === undefined ? { state, effects: [] } : onCall(state, call, event.event, now);
      }
      case 'timer': {
        if (event.timer === SEND_TIMER)
          return state.sending ? send(state, now) : { state, effects: [] };
        const call = state.underWay.find((one) => one.call === event.timer - TIMEOUTS_FROM);
        if (call === undefined) return { state, effects: [] };
        const noted = atNextEndpoint(noteError(state, 'timeout'));
        return cancel(finish(noted, call, statusOfLostResponse(call), now), call);
      }
      case 'signal':
        return {
          state: { ...state, sending: false },
          effects: [{ type: 'cancel-timer', timer: SEND_TIMER }],
        };
      default:
        return { state, effects: [] };
    }
  },
});
