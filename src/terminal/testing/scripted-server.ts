/**
 * Runs a program against scripted responses, without a simulator or members. Time advances only
 * under the test's control.
 */

import { concatBytes, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { simTime } from '#base/brand.ts';
import { decodePlain, encodePlain, type Serializable } from '#base/serializable.ts';
import type { Method } from '#etcd/api/rpc.ts';
import { fileFailure, type FileResponse, type FileRequest } from '#terminal/file-request.ts';
import type { ChildEvent, Program, ProgramEffect, ProgramEvent } from '#terminal/program.ts';

/** A scripted endpoint's response to a call. */
export type ScriptedResponse =
  | { readonly type: 'ok'; readonly body: Bytes }
  | { readonly type: 'error'; readonly code: number; readonly message: string }
  | { readonly type: 'refuse' }
  | { readonly type: 'silence' };

/** Receives the endpoint, method path and request body. Called once per message on streams. */
export type Handler = (endpoint: string, method: string, body: Bytes) => ScriptedResponse;

export const ok = <T>(
  method: Pick<Method<unknown, T>, 'response'>,
  value: T,
): ScriptedResponse => ({
  type: 'ok',
  body: method.response.encode(value).finish(),
});

/** 2024-01-01T00:00:00Z. */
const EPOCH_MILLIS = 1_704_067_200_000;

/** A running program. */
export class ScriptedRun {
  readonly #program: Program;
  readonly #encodeEvery: number;
  readonly #handler: Handler;
  #state: Serializable = null;
  #now = 0;
  readonly #timers = new Map<number, number>();
  readonly #endpoints = new Map<number, { readonly endpoint: string; readonly method: string }>();
  stdout = '';
  stderr = '';
  code: number | undefined;
  /** All opened calls, as `endpoint method`. */
  readonly calls: string[] = [];
  readonly files = new Map<string, Bytes>();
  readonly restores: Extract<FileRequest, { readonly type: 'restore' }>[] = [];
  /** Whether the disk is full. */
  full = false;
  readonly children: Extract<ProgramEffect, { readonly type: 'spawn' }>[] = [];
  /** All effects in order, for assertions that the output cannot cover. */
  readonly effects: ProgramEffect[] = [];

  constructor(
    program: Program,
    argv: readonly string[],
    handler: Handler,
    options: {
      readonly env?: Readonly<Record<string, string>>;
      readonly profile?: string;
      readonly files?: Readonly<Record<string, Bytes>>;
      readonly encodeEvery?: number;
      readonly columns?: number;
    } = {},
  ) {
    this.#program = program;
    this.#handler = handler;
    this.#encodeEvery = options.encodeEvery ?? 1;
    for (const [name, data] of Object.entries(options.files ?? {})) this.files.set(name, data);
    const step = program.start({
      argv,
      env: options.env ?? {},
      now: simTime(0),
      epochMillis: EPOCH_MILLIS,
      columns: options.columns ?? 80,
      profile: options.profile ?? '3.5',
    });
    this.#take(step.state, step.effects);
  }

  #steps = 0;
  /**
   * By default, round-trips the state through its encoding at every step, since a checkpoint can
   * occur at any time. Long runs do so less often.
   */
  #take(state: Serializable, effects: readonly ProgramEffect[]): void {
    this.#state = this.#steps++ % this.#encodeEvery === 0 ? decodePlain(encodePlain(state)) : state;
    for (const effect of effects) this.#perform(effect);
  }

  #perform(effect: ProgramEffect): void {
    this.effects.push(effect);
    switch (effect.type) {
      case 'stdout':
        this.stdout += fromUtf8(effect.data);
        break;
      case 'stderr':
        this.stderr += fromUtf8(effect.data);
        break;
      case 'open':
        this.calls.push(`${effect.endpoint} ${effect.method.replace(/.*\//, '')}`);
        this.#endpoints.set(effect.call, effect);
        this.#answer(effect.call, effect.body);
        break;
      case 'send':
        this.#answer(effect.call, effect.body);
        break;
      case 'timer':
        this.#timers.set(effect.timer, this.#now + effect.afterMicros);
        break;
      case 'cancel-timer':
        this.#timers.delete(effect.timer);
        break;
      case 'exit':
        this.code = effect.code;
        break;
      case 'spawn':
        this.children.push(effect);
        break;
      case 'file':
        this.#queue.push({ type: 'file', file: effect.file, answer: this.#onFile(effect.request) });
        break;
      case 'child-input':
      case 'child-signal':
      case 'open-http':
      case 'half-close':
      case 'take':
      case 'cancel':
        break;
    }
  }

  readonly #queue: ProgramEvent[] = [];

  /**
   * Fakes a single directory. `full` rejects writes, and a snapshot's status reports its length.
   */
  #onFile(request: FileRequest): FileResponse {
    if (request.type === 'restore') {
      this.restores.push(request);
      return this.files.has(request.snapshot)
        ? {
            type: 'restored',
            clusterId: 'cdf818194e3a8c32',
            members: [{ id: '8e9e05c52164694d', peerUrls: request.peerUrls }],
            revision: 4,
          }
        : {
            type: 'refused',
            message: `open ${request.snapshot}: no such file or directory`,
            isBegun: true,
          };
    }
    const found = this.files.get(request.path);
    switch (request.type) {
      case 'write': {
        if (request.path.includes('/')) return fileFailure('ENOENT');
        if (this.full && request.data.length > 0) return fileFailure('ENOSPC');
        this.files.set(
          request.path,
          request.append && found !== undefined ? concatBytes([found, request.data]) : request.data,
        );
        return { type: 'done' };
      }
      case 'rename':
        if (found === undefined) return fileFailure('ENOENT');
        this.files.delete(request.path);
        this.files.set(request.to, found);
        return { type: 'done' };
      case 'remove':
        return this.files.delete(request.path) ? { type: 'done' } : fileFailure('ENOENT');
      case 'storage-version':
        return this.files.has(`${request.path}/member/snap/db`)
          ? { type: 'storage', version: '3.5.0', logVersion: '3.5.0' }
          : fileFailure('ENOENT');
      case 'snapshot-status':
        return found === undefined
          ? fileFailure('ENOENT')
          : { type: 'snapshot', hash: 0x9920e556, revision: 2, keys: 5, bytes: found.length };
      default:
        return found === undefined ? fileFailure('ENOENT') : { type: 'data', data: found };
    }
  }

  #answer(call: number, body: Bytes): void {
    const to = this.#endpoints.get(call);
    if (to === undefined) return;
    const answer = this.#handler(to.endpoint, to.method, body);
    const stream = /Watch$|KeepAlive$|Snapshot$/.test(to.method);
    if (answer.type === 'refuse')
      this.#queue.push({ type: 'call', call, event: { type: 'refused' } });
    if (answer.type === 'error')
      this.#queue.push({
        type: 'call',
        call,
        event: { type: 'end', code: answer.code, message: answer.message },
      });
    if (answer.type === 'ok') {
      this.#queue.push({ type: 'call', call, event: { type: 'message', body: answer.body } });
      if (!stream)
        this.#queue.push({ type: 'call', call, event: { type: 'end', code: 0, message: '' } });
    }
  }

  #step(event: ProgramEvent): void {
    if (this.code !== undefined) return;
    const step = this.#program.step(this.#state, event, simTime(this.#now));
    this.#take(step.state, step.effects);
  }

  /** Delivers all queued events. */
  settle(): this {
    for (let next = this.#queue.shift(); next !== undefined; next = this.#queue.shift())
      this.#step(next);
    return this;
  }

  /** Advances time, firing timers in order. */
  pass(micros: number): this {
    this.settle();
    const until = this.#now + micros;
    for (;;) {
      const due = [...this.#timers]
        .filter(([, at]) => at <= until)
        .toSorted((a, b) => a[1] - b[1])[0];
      if (due === undefined || this.code !== undefined) break;
      this.#timers.delete(due[0]);
      this.#now = due[1];
      this.#step({ type: 'timer', timer: due[0] });
      this.settle();
    }
    this.#now = until;
    return this;
  }

  input(text: string): this {
    this.#step({ type: 'stdin', data: utf8(text) });
    return this.settle();
  }

  end(): this {
    this.#step({ type: 'stdin-end' });
    return this.settle();
  }

  /** Delivers a child event, such as an exit or a failure to start. */
  child(child: number, event: ChildEvent): this {
    this.#step({ type: 'child', child, event });
    return this.settle();
  }

  signal(signal: 'INT' | 'TERM'): this {
    this.#step({ type: 'signal', signal });
    return this.settle();
  }

  /** Sends a message on the method's most recent stream. */
  push(method: string, body: Bytes): this {
    const call = [...this.#endpoints].findLast(([, to]) => to.method === method)?.[0];
    if (call !== undefined) this.#step({ type: 'call', call, event: { type: 'message', body } });
    return this.settle();
  }

  /** Ends the method's most recent stream with a status. */
  close(method: string, code = 0, message = ''): this {
    const call = [...this.#endpoints].findLast(([, to]) => to.method === method)?.[0];
    if (call !== undefined)
      this.#step({ type: 'call', call, event: { type: 'end', code, message } });
    return this.settle();
  }

  /** Breaks the connection of the method's most recent stream. */
  break(method: string): this {
    const call = [...this.#endpoints].findLast(([, to]) => to.method === method)?.[0];
    if (call !== undefined) this.#step({ type: 'call', call, event: { type: 'broken' } });
    return this.settle();
  }
}
