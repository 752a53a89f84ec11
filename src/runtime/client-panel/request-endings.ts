/**
 * Reports how the user's commands fail, clicked or typed, and what then becomes of their writes. A
 * request ends with its process, so an attempt that is retried does not count.
 */

import { eventActor, eventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type {
  FailureKind,
  RequestFailure,
  RequestFailureEvent,
} from '#protocol/request-failure.ts';
import { failureReason } from '#runtime/client-panel/failure-reason.ts';
import { fateOf, followWrites, type FollowedWrite } from '#runtime/client-panel/follow-write.ts';
import { activityOf } from '#runtime/frame/labels.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { ClientActor } from '#sim/state/client.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';

/** Older writes with an unknown outcome are no longer followed. */
const UNSETTLED_MAX = 32;
/** Exit codes above this mean that a signal ended the process. */
const SIGNALED = 128;

const WRITE_COMMAND = /^(?:put|del|txn|compaction|lease)\b/;
const WRITE_METHOD = /\/(?:Put|DeleteRange|Txn|Compact|LeaseGrant|LeaseRevoke)$/;
const TIMEOUT = /deadline exceeded|timed out/;

/** A call that has not succeeded. */
interface Attempt {
  readonly client: number;
  readonly call: number;
  readonly member: number;
  /** The trace event that opened it. */
  readonly opened: number;
  readonly write: FollowedWrite | undefined;
  end?: 'refused' | 'disconnected' | 'rejected';
  /** The member's error. */
  error?: string;
}

interface RunningRequest {
  readonly label: string;
  /** The latest one for each member, oldest first. */
  attempts: readonly Attempt[];
  hasTimedOut: boolean;
  /** The server's reason for canceling a watch, which is not the call's error. */
  cancelReason?: string | undefined;
}

export interface RequestEnding {
  readonly process: string;
  readonly member: string | undefined;
  /** The trace event that explains it. */
  readonly id: number;
  readonly fact: RequestFailureEvent;
}

interface UnsettledWrite {
  readonly ending: RequestEnding;
  readonly write: FollowedWrite;
}

export interface SavedEndings {
  readonly running: readonly (readonly [process: string, request: RunningRequest])[];
  readonly unsettled: readonly UnsettledWrite[];
  readonly endedAt: number | undefined;
}

function kindOf(request: RunningRequest, { end }: Attempt, code: number): FailureKind | undefined {
  if (code > SIGNALED) return 'stopped';
  if (request.hasTimedOut) return 'timed-out';
  const isWatch = /^watch\b/.test(request.label);
  return isWatch && (end ?? 'rejected') === 'rejected' ? 'canceled' : end;
}

/** Mutable. One per run. */
export class RequestEndings {
  readonly #run: Pick<ReadableRun, 'sim' | 'actorNames'>;
  #running = new Map<string, RunningRequest>();
  #unsettled: readonly UnsettledWrite[] = [];
  /** The writes of both, kept up to date because every trace block needs them. */
  #writes: readonly FollowedWrite[] = [];
  readonly #ended: RequestEnding[] = [];
  /** When the latest request ended, successfully or not, in virtual µs. */
  endedAt: number | undefined;

  constructor(run: Pick<ReadableRun, 'sim' | 'actorNames'>) {
    this.#run = run;
  }

  resume(saved: SavedEndings): void {
    const { running, unsettled, endedAt } = structuredClone(saved);
    this.#running = new Map(running);
    this.#unsettled = unsettled;
    this.endedAt = endedAt;
    this.#listWrites();
  }

  save(): SavedEndings {
    const { endedAt } = this;
    return structuredClone({ running: [...this.#running], unsettled: this.#unsettled, endedAt });
  }

  #listWrites(): void {
    const attempts = [...this.#running.values()].flatMap((each) => each.attempts);
    this.#writes = [...attempts, ...this.#unsettled].flatMap(({ write }) => write ?? []);
  }

  /** Records an event on one of the user's calls. */
  call(client: ClientActor, call: number, event: ClientCallEvent): void {
    if (event.type === 'open') return this.#opened(client, call, event);
    for (const request of this.#running.values()) {
      const attempt = request.attempts.find((each) => each.call === call);
      if (attempt === undefined) continue;
      if (event.type === 'refused') attempt.end = 'refused';
      else if (event.type === 'broken') attempt.end = 'disconnected';
      else if (event.type === 'end' && event.code !== 0)
        [attempt.end, attempt.error] = ['rejected', event.message];
      else if (event.type === 'end')
        request.attempts = request.attempts.filter((each) => each !== attempt);
    }
  }

  #opened(
    client: ClientActor,
    call: number,
    { process, member, method }: Extract<ClientCallEvent, { type: 'open' }>,
  ): void {
    const request = this.#running.get(process) ?? {
      label: activityOf(client.processes.get(process)?.argv ?? []),
      attempts: [],
      hasTimedOut: false,
    };
    const id = { client: client.actor, call };
    const isWrite = WRITE_COMMAND.test(request.label) && WRITE_METHOD.test(method);
    const write = isWrite ? { ...id, mayHaveCopy: client.retry !== 'none' } : undefined;
    const opened = eventId(client.actor, client.events.next - 1);
    const others = request.attempts.filter((each) => each.member !== member);
    request.attempts = [...others, { ...id, member, opened, write }];
    this.#running.set(process, request);
    if (isWrite) this.#listWrites();
  }

  printedError(process: string, text: string): void {
    const request = this.#running.get(process);
    if (request === undefined) return;
    request.hasTimedOut ||= TIMEOUT.test(text);
    request.cancelReason ??= /watch was canceled \((.{1,200})\)/.exec(text)?.[1];
  }

  addTrace(block: Bytes): void {
    if (this.#writes.length > 0) followWrites(this.#writes, block, this.#run.sim.core);
  }

  exited(process: string, code: number): void {
    const request = this.#running.get(process);
    if (request === undefined) return;
    this.#running.delete(process);
    this.endedAt = this.#run.sim.now;
    const attempt = code === 0 ? undefined : request.attempts.at(-1);
    const kind = attempt && kindOf(request, attempt, code);
    if (attempt !== undefined && kind !== undefined) this.#failed(process, request, attempt, kind);
    this.#listWrites();
  }

  #failed(process: string, request: RunningRequest, attempt: Attempt, kind: FailureKind): void {
    const { core } = this.#run.sim;
    const { client, write, end, error = request.cancelReason } = attempt;
    const member = core.slots[attempt.member - 1];
    // These errors are symptoms. Any other is its own reason, and settles a write.
    const isDefinite =
      error !== undefined && !/no leader|leader changed|timed out|deadline|stopped/.test(error);
    const obstacle = member && failureReason(core, client, member, write?.forwardedTo);
    const given =
      error === undefined || kind === 'timed-out'
        ? undefined
        : ({ type: 'error', text: error } as const);
    const reason = isDefinite ? given : (obstacle ?? given);
    const failure: RequestFailure = {
      label: request.label,
      kind,
      reason: kind === 'stopped' ? undefined : reason,
    };
    const fact = { ...failure, type: 'request-failed' } as const;
    const ending = { process, member: member?.name, id: attempt.opened, fact };
    this.#ended.push(ending);
    if (write !== undefined && end !== 'refused' && !isDefinite)
      this.#unsettled = [...this.#unsettled, { ending, write }].slice(-UNSETTLED_MAX);
  }

  /** Returns the failures and the settled writes since the last call. */
  take(): readonly RequestEnding[] {
    for (const { ending, write } of this.#unsettled) {
      const fate = fateOf(write, this.#run.sim.core);
      if (fate === undefined) continue;
      const { appended, appliedIn } = write;
      const entry =
        appended?.index === undefined || write.mayHaveCopy
          ? undefined
          : {
              member: this.#run.actorNames.actorName(
                appliedIn === undefined ? appended.leader : eventActor(appliedIn),
              ),
              index: appended.index,
              term: appended.term,
            };
      const fact = { ...ending.fact, type: 'write-settled', fate, entry } as const;
      this.#ended.push({ ...ending, id: appliedIn ?? ending.id, fact });
      this.#unsettled = this.#unsettled.filter((each) => each.write !== write);
      this.#listWrites();
    }
    return this.#ended.splice(0);
  }
}
