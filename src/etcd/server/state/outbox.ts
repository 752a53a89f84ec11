/**
 * Collects a step's output and trace events. An event's cause is either passed explicitly or
 * defaults to the current cause: the inbox item being handled, or an event that followed from it.
 */

import type { ApplyProblem } from '#base/apply-problem.ts';
import { NO_EVENT, type EventId, type NodeId, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { encodePlain, extended, type Serializable } from '#base/serializable.ts';
import { TraceWriter, type TraceFields, type TraceKind } from '#etcd/trace/event.ts';
import type {
  CallId,
  OutMessage,
  Reply,
  SaveRequest,
  StoredBackend,
} from '#etcd/server/contract/step.ts';
import { sealEnvelope } from '#etcd/server/contract/envelope.ts';
import type { ClusterId } from '#etcd/server/contract/ids.ts';
import { LOG_LEVELS, LOG_LINES, type LogLineName } from '#etcd/server/contract/log-lines.ts';

/** A reply without its trace event. */
export type ReplyBody =
  | { readonly type: 'message'; readonly id: CallId; readonly body: Bytes }
  | { readonly type: 'end'; readonly id: CallId; readonly code: number; readonly message: string }
  | {
      readonly type: 'http-head';
      readonly id: CallId;
      readonly status: number;
      readonly reason?: string;
      readonly headers: readonly (readonly [string, string])[];
    }
  | {
      readonly type: 'http-body';
      readonly id: CallId;
      readonly body: Bytes;
      readonly last: boolean;
    };

/** Client number for the member's internal calls (inner-calls.ts). Real actors start at 1. */
export const INNER_CLIENT = 0;

/** A reply to an internal call. */
export type InnerReply = Extract<ReplyBody, { type: 'message' | 'end' }> & {
  readonly event: EventId;
};

/** The frequent replies are spelled out, which is several times faster than a generic copy. */
function withEvent(reply: ReplyBody, event: EventId): Reply {
  const { type, id } = reply;
  if (type === 'message') return { type, id, body: reply.body, event };
  if (type === 'end') return { type, id, code: reply.code, message: reply.message, event };
  return extended(reply, { event });
}

export interface OutboxContent {
  readonly messages: readonly OutMessage[];
  readonly replies: readonly Reply[];
  readonly saves: readonly SaveRequest[];
  readonly trace: Bytes;
  readonly nextEvent: number;
  readonly backend: StoredBackend | undefined;
}

/** Mutable and owned by the member. Holds at most one step's output. */
export class Outbox {
  readonly #trace: TraceWriter;
  #messages: OutMessage[] = [];
  #replies: Reply[] = [];
  #inner: InnerReply[] = [];
  #saves: SaveRequest[] = [];
  /** The member's clock in this step. */
  now: SimTime;
  /** Wall-clock error in µs (see `wallMicrosOf`). */
  wallOffset = 0;
  /** Default cause for events. */
  cause: EventId = NO_EVENT;
  /** Prefixed to every peer message. */
  clusterId: ClusterId = 0n;
  /** The last entry applied in this step. */
  lastApplied: EventId | undefined = undefined;
  /**
   * The cause of outgoing Raft messages: the core's last event in this step, or a request that it
   * forwarded without emitting one.
   */
  lastRaft: EventId | undefined = undefined;
  /** The cost of the entries applied in this step. */
  appliedNanos = 0;
  /** The database file, if this step committed to it. */
  backend: StoredBackend | undefined = undefined;

  /** Problems of the entries applied at one time. Only for queries, so checkpoints omit them. */
  applyProblems:
    | { readonly at: SimTime; readonly byRequest: Map<bigint, ApplyProblem> }
    | undefined = undefined;

  constructor(actor: number, nextEvent: number, now: SimTime) {
    this.#trace = new TraceWriter(actor, nextEvent);
    this.now = now;
  }

  /** Number of the next trace event. */
  get nextEvent(): number {
    return this.#trace.next;
  }

  noteApplyProblem(request: bigint, problem: ApplyProblem): void {
    if (this.applyProblems?.at !== this.now)
      this.applyProblems = { at: this.now, byRequest: new Map() };
    this.applyProblems.byRequest.set(request, problem);
  }

  emit<K extends TraceKind>(type: K, fields: TraceFields<K>, cause: EventId = this.cause): EventId {
    return this.#trace.emit(type, this.now, cause, fields);
  }

  /**
   * Writes an etcd log line.
   * @param text overrides the message, for example to include member IDs; the line ID stays the
   * same
   */
  log(
    line: LogLineName,
    fields: { readonly [key: string]: Serializable } = {},
    cause: EventId = this.cause,
    text?: string,
  ): EventId {
    const { id, level, message } = LOG_LINES[line];
    const logger = line.startsWith('leader-') ? 'raft' : '';
    return this.emit(
      'log',
      {
        level: LOG_LEVELS.indexOf(level),
        logger,
        line: id,
        message: text ?? message,
        fields: encodePlain(fields),
      },
      cause,
    );
  }

  send(to: NodeId, kind: string, message: Bytes, event: EventId): void {
    this.sendSealed(to, kind, sealEnvelope(this.clusterId, message), event);
  }

  sendSealed(to: NodeId, kind: string, message: Bytes, event: EventId): void {
    this.#messages.push({ to, message, kind, event });
  }

  reply(reply: ReplyBody, event: EventId): void {
    const whole = withEvent(reply, event);
    if (whole.id.client === INNER_CLIENT && (whole.type === 'message' || whole.type === 'end'))
      this.#inner.push(whole);
    else this.#replies.push(whole);
  }

  /** Removes and returns the replies to internal calls, in order. */
  takeInner(): readonly InnerReply[] {
    const inner = this.#inner;
    this.#inner = [];
    return inner;
  }

  save(request: SaveRequest): void {
    this.#saves.push(request);
  }

  /** Returns the collected output and resets the outbox. */
  take(): OutboxContent {
    const content = {
      messages: this.#messages,
      replies: this.#replies,
      saves: this.#saves,
      trace: this.#trace.take(),
      nextEvent: this.#trace.next,
      backend: this.backend,
    };
    this.backend = undefined;
    this.#messages = [];
    this.#replies = [];
    this.#saves = [];
    this.appliedNanos = 0;
    this.lastApplied = undefined;
    this.lastRaft = undefined;
    return content;
  }
}
