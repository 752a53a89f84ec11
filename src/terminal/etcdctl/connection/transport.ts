/**
 * The client transport for a command: unary calls with deadline and failover, streams that keep
 * redialing, and HTTP requests. It allocates call and timer numbers.
 */

import type { SimTime } from '#base/brand.ts';
import { concatBytes, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { Code, errorFromStatus, type ApiError } from '#etcd/api/errors.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import type { CallEvent, ConnectionStates, ProgramEffect } from '#terminal/program.ts';
import {
  isLearnerError,
  loginAfter,
  onCallEvent,
  onDeadline,
  REDIAL_MICROS,
  TRANSPORT_CLOSING,
  type CallStep,
  type UnaryCall,
} from '#terminal/etcdctl/connection/client.ts';
import { failureLine } from '#terminal/etcdctl/connection/client-log.ts';
import {
  firstReady,
  givesUp,
  isRejectedStream,
  keepaliveOf,
  readyIndex,
  requiresLeader,
} from '#terminal/etcdctl/connection/failover.ts';
import { asLogin, tokenOf } from '#terminal/etcdctl/connection/login.ts';
import { dial } from '#terminal/etcdctl/connection/secure.ts';
import { requestSizeError, responseSizeError } from '#terminal/etcdctl/connection/size-limits.ts';
import type { HttpOutcome, HttpRequest } from '#terminal/etcdctl/connection/http-call.ts';
import type {
  ScriptOperation,
  RunnerState,
  Stream,
} from '#terminal/etcdctl/connection/run-state.ts';
import type { IoResult, IoRequest, UnaryCallOptions } from '#terminal/etcdctl/script.ts';
import { errorOutput } from '#terminal/etcdctl/connection/error-output.ts';

/**
 * Timer number ranges. Script timers come first, followed by one timer per stream, two per HTTP
 * request and two per unary call.
 */
const STREAM_TIMERS = 5_000;
const HTTP_TIMERS = 8_000;
const CALL_TIMERS = 10_000;

const endpointsOf = ({ found, endpoints }: RunnerState): readonly string[] => found ?? endpoints;

/** Returns a call's timeout in µs, if it has one. Logging in is part of dialing. */
function timeoutOf(state: RunnerState, { method, manner }: UnaryCall): number | undefined {
  const dialNanos = state.flags['dial-timeout'];
  if (method === AuthService.Authenticate.path && typeof dialNanos === 'number')
    return dialNanos > 0 ? dialNanos / 1000 : undefined;
  return manner?.patient === true || state.hasNoTimeout === true ? undefined : state.timeoutMicros;
}

const tooLarge = (call: UnaryCall, error: ApiError): CallStep => ({
  type: 'done',
  call,
  body: EMPTY_BYTES,
  error,
});

/** Operates on the state of a single step and must not outlive it. */
export class Transport {
  readonly #state: RunnerState;
  readonly #now: SimTime;
  readonly #emit: (effect: ProgramEffect) => void;
  readonly #enqueue: (answer: IoResult) => void;
  readonly #connections: ConnectionStates | undefined;

  constructor(
    state: RunnerState,
    now: SimTime,
    emit: (effect: ProgramEffect) => void,
    enqueue: (answer: IoResult) => void,
    connections: ConnectionStates | undefined,
  ) {
    this.#state = state;
    this.#now = now;
    this.#emit = emit;
    this.#enqueue = enqueue;
    this.#connections = connections;
  }

  /** Returns the connections' states, or undefined if there is no endpoint to fail over to. */
  #failover(endpoints: readonly string[]): ConnectionStates | undefined {
    const connections = this.#connections;
    if (connections === undefined || endpoints.length < 2) return undefined;
    return (endpoint) => connections(dial(this.#state, this.#state.offer, endpoint).endpoint);
  }

  get failsOver(): boolean {
    return this.#failover(endpointsOf(this.#state)) !== undefined;
  }

  #streamFailover({ fixed }: Stream): ConnectionStates | undefined {
    return fixed === undefined ? this.#failover(endpointsOf(this.#state)) : undefined;
  }

  /** Starts the calls that an I/O request needs. */
  begin(ask: IoRequest): void {
    const s = this.#state;
    if (ask.type === 'call')
      this.startCall(
        0,
        ask.method,
        ask.body,
        ask.endpoint === undefined ? endpointsOf(s) : [ask.endpoint],
        ask.endpoint === undefined ? s.pinned : 0,
      );
    if (ask.type === 'calls')
      for (const endpoint of ask.endpoints) this.startCall(0, ask.method, ask.body, [endpoint], 0);
  }

  /** Starts a call whose result is delivered through `next`. */
  startLane({
    lane,
    method,
    body,
    manner,
  }: Extract<ScriptOperation, { readonly type: 'call' }>): void {
    const { destination, pinned } = this.#state;
    const endpoints = endpointsOf(this.#state);
    const isOther = manner?.side === 'destination' && destination !== undefined;
    this.startCall(
      lane,
      method,
      body,
      isOther ? [destination.endpoint] : endpoints,
      isOther ? 0 : pinned,
      manner,
    );
  }

  /**
   * Starts a unary call.
   * @param lane See {@link UnaryCall}.
   */
  startCall(
    lane: number,
    method: string,
    body: Bytes,
    endpoints: readonly string[],
    index: number,
    manner?: UnaryCallOptions,
  ): void {
    const s = this.#state;
    const id = s.nextCall++;
    const call: UnaryCall = {
      id,
      lane,
      method,
      body,
      endpoints,
      index,
      refused: 0,
      attempt: 0,
      response: EMPTY_BYTES,
      startedMicros: this.#now,
      ...(manner === undefined ? {} : { manner }),
    };
    s.calls = [...s.calls, call];
    const sizeError = requestSizeError(s, body);
    if (sizeError !== undefined) return this.#applyStep(tooLarge(call, sizeError));
    const afterMicros = timeoutOf(s, call);
    if (afterMicros !== undefined) {
      if (afterMicros <= 0) return this.#applyStep(onDeadline(call));
      this.#emit({ type: 'timer', timer: CALL_TIMERS + 2 * id, afterMicros });
    }
    this.#applyStep({ type: 'attempt', call });
  }

  /** Returns the credentials for the cluster that a call goes to. */
  #access({ manner }: UnaryCall): Pick<RunnerState, 'token' | 'offer' | 'credentials'> {
    const { destination } = this.#state;
    return manner?.side === 'destination' && destination !== undefined ? destination : this.#state;
  }

  #applyStep(step: CallStep): void {
    const s = this.#state;
    const { id } = step.call;
    let { call } = step;
    if (step.type === 'attempt') {
      const attempt = s.nextCall++;
      const states = this.#failover(call.endpoints);
      call = { ...call, attempt, index: readyIndex(call.endpoints, call.index, states) };
      const address = call.endpoints[call.index] ?? '';
      const { offer, token, credentials } = this.#access(call);
      this.#emit({
        type: 'open',
        call: attempt,
        ...dial(s, offer, address),
        method: call.method,
        body: call.body,
        token,
        ...(call.isLoggingIn === true && credentials !== undefined && asLogin(credentials)),
        // A connection that was never established cannot break.
        ...(states?.(address) === 'ready' && keepaliveOf(s)),
      });
      this.#emit({ type: 'half-close', call: attempt });
    }
    if (step.type === 'pause')
      this.#emit({ type: 'timer', timer: CALL_TIMERS + 2 * id + 1, afterMicros: step.afterMicros });
    if (step.type !== 'done') {
      s.calls = s.calls.map((c) => (c.id === id ? call : c));
      return;
    }
    const sizeError = responseSizeError(s, step.body);
    if (sizeError !== undefined) return this.#applyStep(tooLarge(call, sizeError));
    s.calls = s.calls.filter((c) => c.id !== id);
    this.#emit({ type: 'cancel-timer', timer: CALL_TIMERS + 2 * id });
    if (call.attempt === 0) this.#emit({ type: 'cancel-timer', timer: CALL_TIMERS + 2 * id + 1 });
    const endpoint = call.endpoints[call.index] ?? '';
    const said =
      step.error === undefined
        ? ''
        : failureLine(s, this.#now, call, step.error, dial(s, s.offer, endpoint).endpoint);
    if (said !== '') this.#emit(errorOutput(s.start, said));
    if (step.error === undefined && call.endpoints === endpointsOf(s)) s.pinned = call.index;
    const answer = {
      type: 'call',
      endpoint,
      body: step.body,
      error: step.error,
      tookMicros: this.#now - call.startedMicros,
    } as const;
    if (call.lane > 0) this.#enqueue({ type: 'called', lane: call.lane, answer });
    else s.gathered = [...s.gathered, answer];
  }

  /** Handles a timer, including the script's own timers. */
  onTimer(timer: number): void {
    const s = this.#state;
    if (timer >= CALL_TIMERS) {
      const call = s.calls.find((c) => c.id === Math.floor((timer - CALL_TIMERS) / 2));
      if (call === undefined) return;
      if (timer % 2 === 1) return this.#applyStep({ type: 'attempt', call });
      if (call.attempt !== 0) this.#emit({ type: 'cancel', call: call.attempt });
      return this.#applyStep(onDeadline(call));
    }
    if (timer < STREAM_TIMERS) return this.#enqueue({ type: 'timer', timer });
    if (timer >= HTTP_TIMERS) {
      const request = Math.floor((timer - HTTP_TIMERS) / 2);
      return this.#finishRequest(request, { type: timer % 2 === 0 ? 'head-timeout' : 'deadline' });
    }
    const stream = s.streams.find((x) => x.stream === timer - STREAM_TIMERS);
    if (stream !== undefined) this.openStream({ ...stream, refused: 0 }, true);
  }

  /** Handles an event on a call. */
  onCall(number: number, event: CallEvent): void {
    const s = this.#state;
    const call = s.calls.find((c) => c.attempt === number);
    if (call !== undefined) return this.#applyStep(this.#stepAfter(call, event));
    if (s.requests.some((r) => r.call === number)) return this.#onHttp(number, event);
    const stream = s.streams.find((x) => x.call === number);
    if (stream !== undefined) this.#onStream(stream, event);
  }

  #stepAfter(call: UnaryCall, event: CallEvent): CallStep {
    const s = this.#state;
    const states = this.#failover(call.endpoints);
    const step = onCallEvent(call, event, states !== undefined);
    if (event.type !== 'end' || s.start.clientRetries !== true) return step;
    if (step.type === 'pause' && states !== undefined && isLearnerError(event)) {
      // gRPC does not wait for a stopped member while the learner's connection is ready.
      const index = firstReady(call.endpoints, step.call.index, states);
      return { ...step, call: { ...step.call, index } };
    }
    const access = this.#access(call);
    if (step.type !== 'done' || access.credentials === undefined) return step;
    if (call.isLoggingIn !== true) return loginAfter(call, step.error, access.token) ?? step;
    const token = tokenOf(step.body, step.error);
    if (token === undefined) return step;
    if (access === s.destination) s.destination = { ...s.destination, token };
    else s.token = token;
    return { type: 'attempt', call: { ...call, isLoggingIn: false, response: EMPTY_BYTES } };
  }

  #onStream(stream: Stream, event: CallEvent): void {
    const { login, ...loggedIn } = stream;
    if (event.type === 'message')
      return login === undefined
        ? this.#enqueue({ type: 'stream', stream: stream.stream, body: event.body })
        : this.#update({ ...stream, login: { ...login, response: event.body } });
    if (event.type === 'refused') return this.#onRefused(stream);
    if (event.type === 'broken') return this.#endStream(stream, TRANSPORT_CLOSING);
    if (event.type !== 'end') return;
    const error = errorFromStatus(event.code, event.message);
    if (login === undefined) return this.#endStream(stream, error);
    if (error?.code === Code.DeadlineExceeded) return this.openStream(stream);
    const token = tokenOf(login.response, error);
    if (token === undefined) return this.#endStream(stream, error);
    this.#state.token = token;
    this.openStream(loggedIn);
    for (const body of login.unsent) this.sendOnStream(stream.stream, body);
  }

  #update(stream: Stream): void {
    this.#state.streams = this.#state.streams.map((x) => (x.stream === stream.stream ? stream : x));
  }

  #endStream(stream: Stream, error: ApiError | undefined): void {
    const s = this.#state;
    s.streams = s.streams.filter((x) => x !== stream);
    const states = this.#streamFailover(stream);
    const movesOn =
      states !== undefined &&
      isRejectedStream(s, stream.method, error) &&
      !givesUp(s, endpointsOf(s), states);
    // The script reopens the stream as it does after a broken connection.
    if (movesOn) s.pinned = (stream.index + 1) % endpointsOf(s).length;
    this.#enqueue({
      type: 'stream-end',
      stream: stream.stream,
      error: movesOn ? TRANSPORT_CLOSING : error,
    });
  }

  /** Opens or reopens a stream. */
  openStream(stream: Stream, logsIn = stream.login !== undefined): void {
    const s = this.#state;
    const credentials = logsIn ? s.credentials : undefined;
    const login = stream.login ?? { response: EMPTY_BYTES, unsent: [] };
    const call = s.nextCall++;
    const endpoints = endpointsOf(s);
    const states = this.#streamFailover(stream);
    const index = readyIndex(endpoints, stream.index, states);
    const way = dial(s, s.offer, stream.fixed ?? endpoints[index % endpoints.length] ?? '');
    s.streams = [
      ...s.streams.filter((x) => x.stream !== stream.stream),
      { ...stream, call, index, ...(credentials !== undefined && { login }) },
    ];
    const requireLeader = requiresLeader(s, stream.method, states !== undefined);
    this.#emit({
      type: 'open',
      call,
      ...way,
      method: stream.method,
      body: stream.first,
      token: s.token,
      ...(credentials !== undefined && asLogin(credentials)),
      ...(requireLeader && { requireLeader }),
      ...(states !== undefined && keepaliveOf(s)),
    });
    if (credentials !== undefined) this.#emit({ type: 'half-close', call });
  }

  sendOnStream(number: number, body: Bytes): void {
    const stream = this.#state.streams.find((x) => x.stream === number);
    if (stream === undefined) return;
    const { call, login } = stream;
    if (login === undefined) this.#emit({ type: 'send', call, body });
    else this.#update({ ...stream, login: { ...login, unsent: [...login.unsent, body] } });
  }

  closeStream(number: number): void {
    const stream = this.#state.streams.find((x) => x.stream === number);
    if (stream === undefined) return;
    this.#emit({ type: 'cancel', call: stream.call });
    this.#state.streams = this.#state.streams.filter((x) => x !== stream);
  }

  /**
   * Tries the next endpoint. A stream has no deadline, so the client keeps redialing, with a pause
   * after each round.
   */
  #onRefused(stream: Stream): void {
    const count = stream.fixed === undefined ? endpointsOf(this.#state).length : 1;
    const moved = {
      ...stream,
      index: (stream.index + 1) % count,
      refused: stream.refused + 1,
      call: 0,
    };
    if (moved.refused < count) return this.openStream(moved);
    this.#update(moved);
    this.#emit({ type: 'timer', timer: STREAM_TIMERS + stream.stream, afterMicros: REDIAL_MICROS });
  }

  request(request: number, of: HttpRequest): void {
    const s = this.#state;
    const open = s.requests.find((r) => r.request === request);
    if (open !== undefined) this.#emit({ type: 'cancel', call: open.call });
    const call = s.nextCall++;
    s.requests = [
      ...s.requests.filter((r) => r !== open),
      { request, call, status: 0, headers: [], body: EMPTY_BYTES },
    ];
    const { method, target, headers, body, connection } = of;
    const isSecure = connection !== undefined && connection !== 'plain';
    const endpoint = isSecure ? `https://${of.endpoint}` : of.endpoint;
    this.#emit({
      type: 'open-http',
      call,
      endpoint,
      method,
      target,
      headers,
      body,
      ...(connection === undefined ? {} : { connection }),
    });
    if (of.headMicros > 0)
      this.#emit({ type: 'timer', timer: HTTP_TIMERS + 2 * request, afterMicros: of.headMicros });
    if (of.totalMicros > 0)
      this.#emit({
        type: 'timer',
        timer: HTTP_TIMERS + 2 * request + 1,
        afterMicros: of.totalMicros,
      });
  }

  #onHttp(number: number, event: CallEvent): void {
    const s = this.#state;
    const at = s.requests.findIndex((r) => r.call === number);
    const open = s.requests[at];
    if (open === undefined) return;
    if (event.type === 'http-head') {
      this.#emit({ type: 'cancel-timer', timer: HTTP_TIMERS + 2 * open.request });
      s.requests = s.requests.with(at, { ...open, status: event.status, headers: event.headers });
    } else if (event.type === 'http-body') {
      const body = concatBytes([open.body, event.body]);
      if (!event.last) s.requests = s.requests.with(at, { ...open, body });
      else
        this.#finishRequest(open.request, {
          type: 'response',
          status: open.status,
          headers: open.headers,
          body,
        });
    } else if (event.type === 'refused') this.#finishRequest(open.request, event);
    else this.#finishRequest(open.request, { type: 'broken', begun: open.status !== 0 });
  }

  #finishRequest(request: number, outcome: HttpOutcome): void {
    const s = this.#state;
    const open = s.requests.find((r) => r.request === request);
    if (open === undefined) return;
    s.requests = s.requests.filter((r) => r !== open);
    if (outcome.type === 'head-timeout' || outcome.type === 'deadline')
      this.#emit({ type: 'cancel', call: open.call });
    this.#emit({ type: 'cancel-timer', timer: HTTP_TIMERS + 2 * request });
    this.#emit({ type: 'cancel-timer', timer: HTTP_TIMERS + 2 * request + 1 });
    this.#enqueue({ type: 'http', request, outcome });
  }
}
