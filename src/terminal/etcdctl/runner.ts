/**
 * Runs a command as a program that takes plain state and returns effects. The runner owns standard
 * input and the event queue. See script.ts for how phases resume and transport.ts for calls.
 */

import { assert } from '#base/assert.ts';
import type { SimTime } from '#base/brand.ts';
import { encodeLossless, concatBytes, EMPTY_BYTES } from '#base/bytes.ts';
import { asSerializable, fromSerializable, type Serializable } from '#base/serializable.ts';
import type {
  ConnectionStates,
  ProgramEffect,
  ProgramEvent,
  ProgramStep,
} from '#terminal/program.ts';
import type { Phase } from '#terminal/etcdctl/command.ts';
import { takeIoResult } from '#terminal/etcdctl/connection/take-io-result.ts';
import type {
  Launch,
  LoginContext,
  ScriptOperation,
  RunnerState,
} from '#terminal/etcdctl/connection/run-state.ts';
import {
  CommandFailure,
  type IoResult,
  type IoRequest,
  type PhaseResult,
  type Script,
} from '#terminal/etcdctl/script.ts';
import { Transport } from '#terminal/etcdctl/connection/transport.ts';
import { helpOutput } from '#terminal/help/help-effects.ts';
import { errorOutput } from '#terminal/etcdctl/connection/error-output.ts';

const INPUT_BYTES_MAX = 64 << 20;
const PENDING_MAX = 100_000;

export function launch(
  phases: ReadonlyMap<string, Phase>,
  l: Launch,
  connections?: ConnectionStates,
): ProgramStep {
  const state: RunnerState = {
    ...l,
    data: null,
    answers: [],
    ask: undefined,
    pending: [],
    input: EMPTY_BYTES,
    inputEnded: false,
    token: '',
    pinned: 0,
    nextCall: 1,
    calls: [],
    gathered: [],
    streams: [],
    requests: [],
    fileAnswer: undefined,
  };
  const runner = new Runner(phases, state, l.start.now, connections);
  runner.proceed();
  return runner.result();
}

export function resume(
  phases: ReadonlyMap<string, Phase>,
  state: Serializable,
  event: ProgramEvent,
  now: SimTime,
  connections?: ConnectionStates,
): ProgramStep {
  const runner = new Runner(phases, { ...fromSerializable<RunnerState>(state) }, now, connections);
  runner.handle(event);
  return runner.result();
}

/** Returns whether the command is waiting for standard input. */
export function readsInput(state: Serializable): boolean {
  const { ask } = fromSerializable<RunnerState>(state);
  return (
    ask !== undefined &&
    (ask.type === 'input' ||
      ask.type === 'line' ||
      ask.type === 'word' ||
      (ask.type === 'next' && ask.lines))
  );
}

/** Returns whether the command is waiting for a password. */
export function hidesInput(state: Serializable): boolean {
  const { ask } = fromSerializable<RunnerState>(state);
  return ask?.type === 'line' && ask.isHidden === true;
}

/** Executes a single program step and must not outlive it. */
class Runner {
  readonly #phases: ReadonlyMap<string, Phase>;
  readonly #state: RunnerState;
  readonly #effects: ProgramEffect[] = [];
  readonly #transport: Transport;
  #exited = false;

  constructor(
    phases: ReadonlyMap<string, Phase>,
    state: RunnerState,
    now: SimTime,
    connections: ConnectionStates | undefined,
  ) {
    this.#phases = phases;
    this.#state = state;
    this.#transport = new Transport(
      state,
      now,
      (effect) => this.#emit(effect),
      (answer) => this.#enqueue(answer),
      connections,
    );
  }

  result(): ProgramStep {
    return { state: asSerializable(this.#state), effects: this.#effects };
  }

  #emit(effect: ProgramEffect): void {
    this.#effects.push(effect);
  }

  handle(event: ProgramEvent): void {
    const s = this.#state;
    switch (event.type) {
      case 'stdin':
        assert(
          s.input.length + event.data.length <= INPUT_BYTES_MAX,
          'standard input beyond its limit',
        );
        s.input = concatBytes([s.input, event.data]);
        break;
      case 'stdin-end':
        s.inputEnded = true;
        break;
      case 'signal':
        if (s.ask?.type !== 'next' && s.catchesSignals !== true)
          return this.#exit(event.signal === 'INT' ? 130 : 143);
        this.#enqueue({ type: 'signal', signal: event.signal });
        break;
      case 'timer':
        this.#transport.onTimer(event.timer);
        break;
      case 'call':
        this.#transport.onCall(event.call, event.event);
        break;
      case 'file':
        s.fileAnswer = event.answer;
        break;
      case 'child':
        this.#enqueue({ type: 'child', child: event.child, event: event.event });
        break;
    }
    this.proceed();
  }

  #exit(code: number): void {
    this.#exited = true;
    this.#emit({ type: 'exit', code });
  }

  #enqueue(answer: IoResult): void {
    assert(this.#state.pending.length < PENDING_MAX, 'events beyond the limit of a program');
    this.#state.pending = [...this.#state.pending, answer];
  }

  /** Runs the script until it blocks or exits. */
  proceed(): void {
    const s = this.#state;
    while (!this.#exited) {
      if (s.ask !== undefined) {
        const answer = takeIoResult(s, s.ask);
        if (answer === undefined) return;
        s.answers = [...s.answers, answer];
        s.ask = undefined;
      }
      const ended = this.#runPhase();
      if (ended === undefined) return;
      if (ended.type === 'exit') return this.#exit(ended.code);
      s.phase = ended.phase;
      s.data = ended.data;
      s.answers = [];
    }
  }

  /**
   * Replays the phase with its recorded results, then continues live. Returns undefined if it
   * blocks.
   */
  #runPhase(): PhaseResult | undefined {
    const s = this.#state;
    const phase = this.#phases.get(s.phase);
    assert(phase !== undefined, () => `no phase ${s.phase}`);
    let operations: ScriptOperation[] = [];
    const script: Script = phase(
      this.#context((o) => operations.push(o)),
      s.data,
    );
    try {
      let step = script.next();
      for (const answer of s.answers) {
        assert(step.done !== true, () => `phase ${s.phase} ended early in its replay`);
        operations = [];
        step = script.next(answer);
      }
      for (;;) {
        this.#apply(operations);
        operations = [];
        if (step.done === true) return step.value;
        this.#begin(step.value);
        const answer = takeIoResult(s, step.value);
        if (answer === undefined) {
          s.ask = step.value;
          return undefined;
        }
        s.answers = [...s.answers, answer];
        step = script.next(answer);
      }
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      this.#apply(operations);
      if (error.message !== '') this.#emit(errorOutput(s.start, error.message));
      return { type: 'exit', code: error.code };
    }
  }

  #context(record: (o: ScriptOperation) => void): LoginContext {
    const { start, args, flags, changed, dash, endpoints, timeoutMicros, phase } = this.#state;
    const effect = (e: ProgramEffect): void => record({ type: 'effect', effect: e });
    return {
      start,
      args,
      flags,
      changed,
      dash,
      endpoints,
      timeoutMicros,
      phase,
      failsOver: this.#transport.failsOver,
      stdout: (text) =>
        effect({ type: 'stdout', data: typeof text === 'string' ? encodeLossless(text) : text }),
      stderr: (text) => effect(errorOutput(start, text)),
      help: (stream, text) => effect(helpOutput(stream, text)),
      open: (stream, method, body, endpoint) =>
        record({ type: 'open', stream, method, body, endpoint }),
      logInAndOpen: (stream, method, body) =>
        record({ type: 'open', stream, method, body, endpoint: undefined, logsIn: true }),
      send: (stream, body) => record({ type: 'send', stream, body }),
      close: (stream) => record({ type: 'close', stream }),
      call: (lane, method, body, manner) => record({ type: 'call', lane, method, body, manner }),
      request: (request, of) => record({ type: 'request', request, of }),
      spawn: (child, argv, env) =>
        effect({ type: 'spawn', child, argv, env, output: 'inherit', input: EMPTY_BYTES }),
      catchSignals: () => record({ type: 'catch-signals' }),
      timer: (timer, afterMicros) => effect({ type: 'timer', timer, afterMicros }),
      cancelTimer: (timer) => effect({ type: 'cancel-timer', timer }),
      setToken: (token) => record({ type: 'token', token }),
      setCredentials: (credentials) => record({ type: 'credentials', credentials }),
      setOffer: (offer) => record({ type: 'offer', offer }),
      setFound: (found) => record({ type: 'found', endpoints: found }),
      setDestination: (destination) => record({ type: 'destination', destination }),
    };
  }

  #apply(operations: readonly ScriptOperation[]): void {
    const s = this.#state;
    for (const o of operations) {
      if (o.type === 'effect') this.#emit(o.effect);
      else if (o.type === 'catch-signals') s.catchesSignals = true;
      else if (o.type === 'token') s.token = o.token;
      else if (o.type === 'credentials') s.credentials = o.credentials;
      else if (o.type === 'offer') s.offer = o.offer;
      else if (o.type === 'found') s.found = o.endpoints;
      else if (o.type === 'destination') s.destination = o.destination;
      else if (o.type === 'call') this.#transport.startLane(o);
      else if (o.type === 'request') this.#transport.request(o.request, o.of);
      else if (o.type === 'send') this.#transport.sendOnStream(o.stream, o.body);
      else if (o.type === 'close') this.#transport.closeStream(o.stream);
      else
        this.#transport.openStream(
          {
            stream: o.stream,
            call: 0,
            method: o.method,
            first: o.body,
            index: s.pinned,
            fixed: o.endpoint,
            refused: 0,
          },
          o.logsIn,
        );
    }
  }

  /** Starts an I/O request. */
  #begin(ask: IoRequest): void {
    if (ask.type === 'file') this.#emit({ type: 'file', file: 1, request: ask.request });
    else this.#transport.begin(ask);
  }
}
