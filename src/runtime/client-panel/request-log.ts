/**
 * Follows the Client panel's requests through a run. It sees only the simulator's steps, and
 * checkpoints carry it, so every replay of a moment has the same responses and watch events.
 */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { textStart } from '#base/text/shorten.ts';
import { RangeResponse } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Frame } from '#protocol/frame.ts';
import { STOPPED_CODE, type PanelRequest } from '#protocol/panel-request.ts';
import { readRequest } from '#runtime/client-panel/read-request.ts';
import { requestProgressOf } from '#runtime/client-panel/request-progress.ts';
import { RequestRecords, type RecordUpdate } from '#runtime/requests/request-records.ts';
import {
  REQUESTS_FORMAT,
  type SavedRequests,
  type TypedCommand,
} from '#runtime/client-panel/saved-requests.ts';
import { migrateRequests, type SavedRequests1 } from '#runtime/client-panel/saved-requests-1.ts';
import { latestEvents } from '#runtime/client-panel/watch-events.ts';
import { createExplainContext, type ExplainedRun } from '#runtime/explain/context.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import { isPanelProcess, processNumber } from '#runtime/frame/actor-names.ts';
import { TERMINAL_CLIENT } from '#runtime/terminal/terminals.ts';
import type { ClientActor, ClientCall, Process } from '#sim/state/client.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';
import { TranscriptLog } from '#runtime/client-panel/transcript-log.ts';

/** Finished requests beyond this many are dropped when the next one starts. */
const FINISHED_MAX = 8;
const EVENTS_MAX = 10;
/** More than the page shows of a response, in characters. Every frame has a copy. */
const OUTPUT_MAX = 400;
const TRACE_BYTES_MAX = 1024 * 1024;

const isTypedProcess = (name: string): boolean => processNumber(name) > 0 && !isPanelProcess(name);

function withOutput(request: PanelRequest, isError: boolean, text: string): PanelRequest {
  const { input, stdout, stderr } = request;
  if (isError) return { ...request, stderr: textStart(stderr + text, OUTPUT_MAX) };
  if (input.method !== 'watch')
    return { ...request, stdout: textStart(stdout + text, input.key.length + OUTPUT_MAX) };
  const events = [...latestEvents(text, EVENTS_MAX + 1), ...request.events];
  return {
    ...request,
    events: events.slice(0, EVENTS_MAX),
    hasDroppedEvents: request.hasDroppedEvents || events.length > EVENTS_MAX,
  };
}

const isSameWatch = ({ input: a }: PanelRequest, { input: b }: PanelRequest): boolean =>
  a.method === 'watch' && b.method === 'watch' && a.key === b.key && a.prefix === b.prefix;

/** Mutable. One per run. */
export class RequestLog {
  readonly #run: ExplainedRun;
  /** Keyed by process, oldest first. */
  #requests = new Map<string, PanelRequest>();
  #hasDropped = false;
  /** The requests whose progress can still change, and the trace since they started. */
  #followed: SavedRequests['followed'] = [];
  #trace: TraceWindow;
  #hasEnded = false;
  #typed: TypedCommand | null = null;
  /** Identifies the partition. Each has new arrays, and an added member joins the first side. */
  #lastSide: readonly number[] | undefined;
  readonly records: RequestRecords;
  readonly transcript: TranscriptLog;

  constructor(run: ExplainedRun) {
    this.#run = run;
    this.records = new RequestRecords(run);
    this.transcript = new TranscriptLog(run);
    this.#trace = new TraceWindow(run.actorNames, TRACE_BYTES_MAX);
  }

  /** @param stored undefined for the state in a run file, and in the oldest checkpoints */
  resume(stored: SavedRequests | SavedRequests1 | undefined, feed: readonly FeedItem[]): void {
    this.#lastSide = this.#run.sim.core.links.sides.at(-1);
    const saved = stored?.format === 1 ? migrateRequests(stored, feed) : stored;
    if (saved?.format !== REQUESTS_FORMAT) return this.#resumeWithoutHistory();
    this.#requests = new Map(saved.requests);
    this.#hasDropped = saved.hasDropped;
    this.#followed = saved.followed;
    this.#typed = saved.typed === undefined ? this.#lastTypedProcess() : saved.typed;
    this.records.resume(saved.records);
    this.transcript.resume(saved.transcript);
    for (const block of saved.trace) this.#trace.add(block);
  }

  #lastTypedProcess(): TypedCommand | null {
    const names = [...this.#run.sim.core.exits.keys(), ...this.#runningProcesses()];
    const process = names.findLast(isTypedProcess);
    return process === undefined ? null : { process };
  }

  #resumeWithoutHistory(): void {
    const { sim } = this.#run;
    const running = new Set(this.#runningProcesses());
    for (const { at, command } of sim.spec().commands) {
      if (at > sim.played || command.type !== 'start' || !isPanelProcess(command.process)) continue;
      const request = readRequest({ ...command, name: command.process }, sim.core.slots);
      if (request === undefined) continue;
      const isWatch = request.input.method === 'watch';
      if (running.has(command.process))
        this.#requests.set(command.process, { ...request, hasDroppedEvents: isWatch });
      else this.#hasDropped ||= !isWatch;
    }
  }

  save(): SavedRequests {
    return {
      format: REQUESTS_FORMAT,
      requests: [...this.#requests],
      hasDropped: this.#hasDropped,
      followed: this.#followed,
      typed: this.#typed,
      records: this.records.save(),
      transcript: this.transcript.save(),
      trace: this.#trace.blocksUpTo(Infinity, Infinity).map(({ bytes }) => bytes),
    };
  }

  started(process: Process): void {
    this.transcript.started(process);
    const { slots } = this.#run.sim.core;
    if (isTypedProcess(process.name) && this.#user()?.processes.has(process.name) === true)
      this.#typed = { process: process.name, request: readRequest(process, slots) };
    const request = isPanelProcess(process.name) ? readRequest(process, slots) : undefined;
    if (request === undefined) return;
    const finished = [...this.#requests].filter(([, { code }]) => code !== undefined);
    for (const [at, [name, old]] of finished.entries()) {
      if (at >= finished.length - FINISHED_MAX && !isSameWatch(old, request)) continue;
      this.#requests.delete(name);
      this.#hasDropped ||= old.input.method !== 'watch';
    }
    this.#requests.set(process.name, request);
    if (request.input.method === 'watch') return;
    this.#followed = [...this.#followed, { process: process.name }];
    this.#noteLatest(process.name);
  }

  /** Records that a request has just started or ended, and marks it if it is not the newest. */
  #noteLatest(process: string): void {
    const requests = [...this.#requests].filter(([, { input }]) => input.method !== 'watch');
    for (const [at, [name, { isLate, ...request }]] of requests.entries())
      if (name === process && at < requests.length - 1)
        this.#requests.set(name, { ...request, isLate: true });
      else if (isLate) this.#requests.set(name, request);
  }

  call(client: ClientActor, call: number, event: ClientCallEvent): void {
    if (event.type === 'open') this.transcript.called(event.process, event.member);
    if (client.name !== TERMINAL_CLIENT) return;
    this.records.call(client, call, event);
    if (event.type === 'message') this.#countKeys(client.calls.get(call), event.body);
  }

  /** Reads the response, because the output is cut off and a value can have several lines. */
  #countKeys(call: ClientCall | undefined, response: Bytes): void {
    if (call?.method !== KVService.Range.path) return;
    const request = this.#find(call.process);
    if (request?.input.method !== 'get' || !request.input.prefix) return;
    this.#update(call.process, { ...request, keyCount: RangeResponse.decode(response).kvs.length });
  }

  addTrace(block: Bytes): void {
    this.records.addTrace(block);
    if (this.#followed.length > 0) this.#trace.add(block);
    this.#noteTypedMember();
  }

  /** Reads the member from the open call, since tracing every request would slow shell loops. */
  #noteTypedMember(): void {
    if (this.#typed?.request === undefined || this.#typed.request.code !== undefined) return;
    const { process, request } = this.#typed;
    const user = this.#user();
    for (const call of user?.processes.get(process)?.calls.values() ?? []) {
      const member = this.#run.sim.core.slots[(user?.calls.get(call)?.member ?? 0) - 1];
      if (member !== undefined) this.#update(process, { ...request, members: [member.name] });
    }
  }

  #find(process: string): PanelRequest | undefined {
    return process === this.#typed?.process ? this.#typed.request : this.#requests.get(process);
  }

  #update(process: string, request: PanelRequest): void {
    if (process === this.#typed?.process) this.#typed = { process, request };
    else this.#requests.set(process, request);
  }

  output(process: string, isError: boolean, data: Bytes): void {
    this.transcript.output(process, isError, data);
    const request = this.#find(process);
    if (isError) this.records.gaveUp(process);
    if (request === undefined) return;
    // The client's JSON log lines repeat the error.
    const text = isError ? fromUtf8(data).replaceAll(/^\{.*\n?/gm, '') : fromUtf8(data);
    this.#update(process, withOutput(request, isError, text));
  }

  /** Marks the finished requests if a partition has just started. */
  #notePartition(): void {
    const side = this.#run.sim.core.links.sides.at(-1);
    if (side === undefined || side === this.#lastSide) return;
    this.#lastSide = side;
    for (const process of [...this.#requests.keys(), this.#typed?.process ?? '']) {
      const request = this.#find(process);
      if (request?.code !== undefined)
        this.#update(process, { ...request, predatesPartition: true });
    }
  }

  exited(process: string, code: number): void {
    this.#notePartition();
    this.records.exited(process, code);
    this.transcript.exited(process, code);
    const request = this.#find(process);
    if (request === undefined) return;
    const { sim, actorNames } = this.#run;
    const partition = sim.core.links.sides.map((side) =>
      side.map((actor) => actorNames.actorName(actor)),
    );
    if (request.input.method === 'watch' && code === STOPPED_CODE) this.#requests.delete(process);
    else this.#update(process, { ...request, code, partition });
    if (isPanelProcess(process) && request.input.method !== 'watch') this.#noteLatest(process);
    this.#hasEnded ||= isPanelProcess(process);
  }

  /** Returns the records that changed in the last step, and adds them to the requests. */
  takeUpdates(): readonly RecordUpdate[] {
    this.#notePartition();
    const updates = this.records.take();
    for (const { process, member, id, at, fact } of updates) {
      const request = this.#find(process);
      if (request !== undefined)
        this.#update(process, { ...request, record: { member, id, at, fact } });
    }
    return updates;
  }

  get endedAt(): number | undefined {
    return this.records.endedAt;
  }

  /** Whether a request has just ended, so that {@link refresh} is due before the next step. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Updates each request's progress, for the last time if it has ended. */
  refresh(): void {
    this.#hasEnded = false;
    if (this.#followed.length === 0) return;
    const context = createExplainContext(this.#run, this.#trace, () => undefined);
    const running = [];
    for (const started of this.#followed) {
      const request = this.#requests.get(started.process);
      if (request === undefined) continue;
      const progress = requestProgressOf(context, started.process);
      this.#requests.set(started.process, { ...request, progress });
      if (request.code === undefined) running.push(started);
    }
    this.#followed = running;
    if (running.length === 0) this.#trace = new TraceWindow(this.#run.actorNames, TRACE_BYTES_MAX);
  }

  view(): Pick<Frame, 'requests'> {
    const [typed, hasDropped, endedAt] = [this.#typed?.request, this.#hasDropped, this.endedAt];
    if (this.#requests.size === 0 && !hasDropped && (typed ?? endedAt) === undefined) return {};
    const { held } = this.#run.sim.core;
    const list = [...this.#requests].map(([process, request]): PanelRequest =>
      held.has(process) ? { ...request, awaitsLeader: true } : request,
    );
    const processes = [this.#typed?.process ?? '', ...this.#runningProcesses()];
    const latestId = Math.max(...processes.map(processNumber));
    return { requests: { list, hasDropped, latestId, endedAt, typed } };
  }

  #user(): ClientActor | undefined {
    return [...this.#run.sim.core.clients.values()].find(({ name }) => name === TERMINAL_CLIENT);
  }

  #runningProcesses(): readonly string[] {
    return [...(this.#user()?.processes.keys() ?? [])];
  }
}
