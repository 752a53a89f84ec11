/**
 * Keeps the record of each of the user's requests, clicked or typed: how it ended, why, and what
 * became of it. A request ends with its process, so an attempt that is retried does not count.
 */

import { eventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { gatewayOf } from '#etcd/server/contract/versions.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import type { Obstacle, RecordedRequest, RequestRecord } from '#protocol/request-record.ts';
import { noteReply, noteTraced, type Attempt } from '#runtime/requests/attempt.ts';
import { callKind, httpKind } from '#runtime/requests/call-kind.ts';
import {
  locateWrite,
  newWrite,
  noteEvent,
  resultOf,
  type FollowedWrite,
} from '#runtime/requests/follow-write.ts';
import { latestRevision, outdatedRead } from '#runtime/requests/outdated-read.ts';
import { forEachEventOf } from '#runtime/requests/read-events.ts';
import { failureOf } from '#runtime/requests/request-failure.ts';
import { newRequest, type RunningRequest } from '#runtime/requests/running-request.ts';
import { sampleRequest } from '#runtime/requests/sample-request.ts';
import { restoredWait, savedWait, type SavedWait } from '#runtime/requests/wait.ts';
import { hasFlag } from '#runtime/frame/command-line.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { ClientActor } from '#sim/state/client.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';

/** Older writes with an unknown outcome are no longer followed. */
const UNSETTLED_MAX = 32;

/** A new state of a request's record. */
export interface RecordUpdate extends RecordedRequest {
  readonly process: string;
  /** Set if only the request's own row shows it, and the feed does not. */
  readonly isQuiet?: boolean;
}

export interface UnsettledWrite {
  readonly update: RecordUpdate & { readonly fact: { readonly type: 'request-failed' } };
  readonly write: FollowedWrite;
}

type SavedRunningRequest = Omit<RunningRequest, 'wait'> & { readonly wait?: SavedWait | undefined };

export interface SavedRecords {
  readonly running: readonly (readonly [process: string, request: SavedRunningRequest])[];
  readonly unsettled: readonly UnsettledWrite[];
  readonly endedAt: number | undefined;
}

/** Mutable. One per run. */
export class RequestRecords {
  readonly #run: ReadableRun;
  #running = new Map<string, RunningRequest>();
  #unsettled: readonly UnsettledWrite[] = [];
  /** The writes of both, kept up to date because every trace block needs them. */
  #writes: readonly FollowedWrite[] = [];
  /** The process that is reacting to one of its timers. */
  #woken: string | undefined;
  /** Comparisons of the current step's serializable reads. */
  readonly #readChecks: (() => Promise<void>)[] = [];
  readonly #updates: RecordUpdate[] = [];
  /** When the latest request ended, successfully or not, in virtual µs. */
  endedAt: number | undefined;

  constructor(run: ReadableRun) {
    this.#run = run;
  }

  resume(saved: SavedRecords): void {
    const { running, unsettled, endedAt } = structuredClone(saved);
    this.#running = new Map(
      running.map(([process, { wait, ...request }]) => [
        process,
        { ...request, ...(wait && { wait: restoredWait(wait) }) },
      ]),
    );
    this.#unsettled = unsettled;
    this.endedAt = endedAt;
    this.#listWrites();
  }

  save(): SavedRecords {
    const { endedAt } = this;
    const running = [...this.#running].map(
      ([process, { wait, ...request }]) =>
        [process, { ...request, ...(wait && { wait: savedWait(wait) }) }] as const,
    );
    return structuredClone({ running, unsettled: this.#unsettled, endedAt });
  }

  /** The writes whose outcome is still open. */
  get writes(): readonly FollowedWrite[] {
    return this.#writes;
  }

  #listWrites(): void {
    const attempts = [...this.#running.values()].flatMap((each) => each.attempts);
    this.#writes = [...attempts, ...this.#unsettled].flatMap(({ write }) => write ?? []);
  }

  #find(call: number): readonly [string, RunningRequest, Attempt] | undefined {
    for (const [process, request] of this.#running) {
      const attempt = request.attempts.find((each) => each.call === call);
      if (attempt !== undefined) return [process, request, attempt];
    }
    return undefined;
  }

  #updateOf<Fact extends RequestRecord>(
    process: string,
    { member, opened }: Attempt,
    fact: Fact,
  ): RecordUpdate & { readonly fact: Fact } {
    const { core, now } = this.#run.sim;
    return { process, member: core.slots[member - 1]?.name, id: opened, at: now, fact };
  }

  /** Records an event on one of the user's calls. */
  call(client: ClientActor, call: number, event: ClientCallEvent): void {
    if (event.type === 'open') return this.#opened(client, call, event);
    const found = this.#find(call);
    if (found === undefined || event.type === 'send') return;
    const [process, request, attempt] = found;
    if (event.type === 'cancel') return this.gaveUp(process);
    this.#woken = undefined;
    if (!noteReply(attempt, event)) return;
    if (attempt.stale) this.#updates.push(this.#updateOf(process, attempt, attempt.stale));
    request.attempts = request.attempts.filter((each) => each !== attempt);
    request.hasConnected = true;
    if (attempt.write !== undefined) this.#listWrites();
  }

  #opened(
    client: ClientActor,
    call: number,
    { process, member, method, target, body }: Extract<ClientCallEvent, { type: 'open' }>,
  ): void {
    const { core } = this.#run.sim;
    const argv = client.processes.get(process)?.argv ?? [];
    const request = this.#running.get(process) ?? newRequest(argv);
    const id = { client: client.actor, call };
    const slot = core.slots[member - 1];
    const { isWrite, ...kind } =
      target === undefined
        ? callKind(method, body)
        : httpKind(method, target, body, gatewayOf(slot?.config ?? core.options));
    const attempt: Attempt = {
      ...id,
      ...kind,
      member,
      method: target === undefined ? method : undefined,
      opened: eventId(client.actor, client.events.next - 1),
      term: slot?.status?.term,
      write: isWrite && request.isSingleWrite ? newWrite(id, member) : undefined,
      stage: 'sent',
      obstacle: request.attempts.find((each) => each.member === member)?.obstacle,
    };
    request.attempts = [...request.attempts.filter((each) => each.member !== member), attempt];
    this.#running.set(process, request);
    if (isWrite) this.#listWrites();
  }

  /** Records that one of a process's timers has fired. */
  woken(process: string): void {
    this.#woken = process;
  }

  /** Records that a process canceled a call, printed an error or exited. */
  gaveUp(process: string): void {
    const request = this.#woken === process ? this.#running.get(process) : undefined;
    if (request !== undefined) request.hasTimedOut = true;
  }

  addTrace(block: Bytes): void {
    const client = this.#writes[0]?.client ?? this.#awaitingClient();
    if (client !== undefined)
      forEachEventOf(client, this.#writes, block, (event) => this.#traced(event));
  }

  /** Returns the user's actor number if a call awaits its first response. */
  #awaitingClient(): number | undefined {
    for (const { attempts } of this.#running.values())
      for (const { client, stage, end } of attempts)
        if (stage !== 'answering' && end === undefined) return client;
    return undefined;
  }

  #traced(event: TraceEvent): void {
    for (const write of this.#writes) noteEvent(write, event, this.#run.sim.core);
    const found = 'call' in event ? this.#find(event.call) : undefined;
    if (found === undefined) return;
    const [process, { label }, attempt] = found;
    noteTraced(attempt, event);
    const { localRead } = attempt;
    const member = this.#run.sim.core.slots[attempt.member - 1];
    if (event.type !== 'request-answered' || event.code !== 0 || !localRead || !member) return;
    const revisions = { served: event.revision, latest: latestRevision(this.#run, member) };
    if (revisions.latest <= revisions.served) return;
    const argv = this.#run.sim.core.clients.get(attempt.client)?.processes.get(process)?.argv;
    const read = { ...localRead, hasKeys: !hasFlag(argv ?? [], 'print-value-only') };
    this.#readChecks.push(async () => {
      const outdated = await outdatedRead(this.#run, member, read, revisions);
      if (outdated === undefined) return;
      attempt.stale = {
        type: 'read-stale',
        label,
        member: member.name,
        reason: undefined,
        ...outdated,
      };
    });
  }

  exited(process: string, code: number): void {
    const request = this.#running.get(process);
    if (request === undefined) return;
    this.gaveUp(process);
    this.#running.delete(process);
    this.endedAt = this.#run.sim.now;
    const attempt = request.attempts.at(-1);
    const failure = attempt && failureOf(this.#run, request, attempt, code);
    if (attempt !== undefined && failure !== undefined) {
      const update = this.#updateOf(process, attempt, failure.fact);
      const write = failure.unsettled;
      this.#updates.push(update);
      if (write !== undefined)
        this.#unsettled = [...this.#unsettled, { update, write }].slice(-UNSETTLED_MAX);
    }
    this.#listWrites();
  }

  #sample(process: string, request: RunningRequest): void {
    const attempt = request.attempts.at(-1);
    if (attempt === undefined) return;
    const report = sampleRequest(this.#run, process, request, attempt);
    if (report === undefined) return;
    const { type, reason, isQuiet } = report;
    const fact = { type, label: request.label, reason };
    this.#updates.push({ ...this.#updateOf(process, attempt, fact), isQuiet });
  }

  /**
   * Completes the records after a step.
   * @param stepped the members that ran in it
   * @returns a promise if members must be asked, which has to be awaited before {@link take}
   */
  afterStep(stepped: readonly number[]): Promise<unknown> | undefined {
    this.#woken = undefined;
    if (this.#running.size === 0 && this.#writes.length === 0) return undefined;
    const asked = this.#readChecks.splice(0).map((check) => check());
    for (const write of this.#writes) {
      const hasFailed = this.#unsettled.some((each) => each.write === write);
      const answer = locateWrite(this.#run, write, stepped, hasFailed);
      if (answer !== undefined) asked.push(answer);
    }
    for (const [process, request] of this.#running) this.#sample(process, request);
    return asked.length === 0 ? undefined : Promise.all(asked);
  }

  /** Returns the updates since the last call. */
  take(): readonly RecordUpdate[] {
    const { core, now } = this.#run.sim;
    for (const { update, write } of this.#unsettled) {
      const result = resultOf(write, core);
      if (result === undefined) continue;
      const reason: Obstacle | undefined = write.isOverQuota
        ? { type: 'over-quota', member: update.member ?? '' }
        : update.fact.reason;
      const fact = { ...update.fact, type: 'write-settled', reason, result } as const;
      this.#updates.push({ ...update, at: now, fact });
      this.#unsettled = this.#unsettled.filter((each) => each.write !== write);
      this.#listWrites();
    }
    return this.#updates.splice(0);
  }
}
