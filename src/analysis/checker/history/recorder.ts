/**
 * Records a run's client requests and responses by listening to the simulator. It is passive and
 * does not inspect members, so it would record the same for a real cluster. The history grows until
 * {@link HistoryRecorder.isFull}, after which new calls are ignored.
 */

import { PendingMap } from '#base/pending-map.ts';
import {
  WatchCreateRequest_FilterType,
  WatchResponse,
  type WatchCreateRequest,
} from '#etcd/api/gen/rpc.ts';
import { KVService, LeaseService, WatchService } from '#etcd/api/rpc.ts';
import type { Bytes } from '#base/bytes.ts';
import { keyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';
import { CallKeys } from '#analysis/checker/history/call-keys.ts';
import {
  toOperationResponse,
  toRequest,
  toShortVersion,
  toVersion,
  toWatchRequest,
} from '#analysis/checker/history/decode.ts';
import type {
  OperationResponse,
  History,
  Operation,
  OperationResult,
  Request,
  Watch,
  RecordedWatchResponse,
  WatchedEvent,
} from '#analysis/checker/history/operations.ts';
import {
  LIVE_STREAM_BYTES_MAX,
  mergeChunk,
  noChunks,
  type MergedChunks,
} from '#analysis/checker/history/range-chunks.ts';
import type { Shortener } from '#analysis/checker/history/short-value.ts';
import { withIndexReads } from '#analysis/checker/history/txn-actions.ts';

/** Maximum number of operations and watch responses to keep. */
const RECORDS_MAX = 200_000;

/**
 * gRPC codes that guarantee the request had no effect: invalid argument, not found, already exists,
 * permission denied, resource exhausted, failed precondition, out of range, unimplemented and
 * unauthenticated. Any other code leaves the outcome unknown.
 */
const DEFINITE = new Set([3, 5, 6, 7, 8, 9, 11, 12, 16]);

interface OpenCall {
  readonly index: number;
  readonly operation: Omit<Operation, 'outcome' | 'returnedAt'>;
  readonly method: string;
  answer: OperationResponse | undefined;
  /** Set by the first chunk of a streamed range. */
  chunks?: MergedChunks;
}

interface OpenWatch extends Watch {
  createdRevision: number;
  compactRevision: number | undefined;
  readonly answers: RecordedWatchResponse[];
  /** Copied from {@link AskedWatch}, and cleared by the watcher's first response. */
  followsProgressRequest?: boolean;
}

interface AskedWatch extends WatchCreateRequest {
  /** Whether the stream had an unanswered progress request when this one was sent. */
  readonly followsProgressRequest?: boolean;
}

interface OpenStream {
  readonly client: string;
  readonly call: number;
  readonly member: number;
  /** Unconfirmed create requests, oldest first. The server responds in order. */
  readonly asked: AskedWatch[];
  /** Number of unanswered progress requests. */
  progressRequests?: number;
  readonly byId: Map<number, OpenWatch>;
}

/** Checkpoint state: the calls in progress. */
export interface SavedRecorder {
  readonly calls: readonly (readonly [string, OpenCall])[];
  readonly streams: readonly (readonly [string, Omit<OpenStream, 'byId'>, readonly OpenWatch[]])[];
  readonly silent: readonly (readonly [
    string,
    Extract<ClientCallEvent, { readonly type: 'open' }>,
  ])[];
}

interface Caller {
  readonly name: string;
}

/** Why a watch ended. The client `closed` it, or the member `canceled` it. */
export type WatchEnd = 'closed' | 'disconnected' | 'canceled' | 'compacted';

/** Callbacks invoked as operations and watch responses are recorded. */
export interface HistoryHooks {
  /** Set if the hooks can do without whole values. */
  readonly shortener?: Shortener | undefined;
  opened(operation: Omit<Operation, 'outcome' | 'returnedAt'>): void;
  closed(operation: Operation): void;
  /** Called when a watcher is created or receives a response. */
  watched(watch: Watch, answer: RecordedWatchResponse | undefined): void;
  watchEnded?(watch: Watch, reason: WatchEnd): void;
}

/** What a client cannot tell from a member's responses. */
export interface MemberRules {
  /** Returns whether a lease renewed in a term is guaranteed to live for its reported TTL. */
  readonly isRenewalBinding: (term: number, member: number) => boolean;
  readonly keysOnlyOmitsLeases: (member: number) => boolean;
}

const USUAL_RULES: MemberRules = { isRenewalBinding: () => true, keysOnlyOmitsLeases: () => false };

/** Records the history of one run. */
export class HistoryRecorder {
  readonly #hooks: HistoryHooks;
  readonly #keeps: boolean;
  readonly #shortener: Shortener | undefined;
  readonly #rules: MemberRules;
  readonly #operations: (Operation | undefined)[] = [];
  readonly #keys = new CallKeys();
  readonly #calls = new PendingMap<number, OpenCall>();
  readonly #streams = new PendingMap<number, OpenStream>();
  /** Keep-alive streams that have not yet sent a lease ID. */
  readonly #silent = new PendingMap<number, Extract<ClientCallEvent, { readonly type: 'open' }>>();
  readonly #watches: OpenWatch[] = [];
  #records = 0;

  /** @param keeps if false, nothing is stored and {@link history} is empty */
  constructor(hooks: HistoryHooks, keeps = true, rules: MemberRules = USUAL_RULES) {
    this.#hooks = hooks;
    this.#keeps = keeps;
    this.#shortener = keeps ? undefined : hooks.shortener;
    this.#rules = rules;
  }

  get isFull(): boolean {
    return this.#keeps && this.#records >= RECORDS_MAX;
  }

  /** Handles one event of a client call. Intended for `SimListener.call`. */
  hear(client: Caller, call: number, event: ClientCallEvent, at: number): void {
    const key = this.#keys.of(client.name, call);
    if (event.type === 'open') {
      if (event.method === LeaseService.LeaseKeepAlive.path && event.body.length === 0)
        this.#silent.set(key, event);
      else if (!this.isFull) this.#open(key, client.name, call, event, at);
      return;
    }
    const silent = this.#silent.get(key);
    if (silent !== undefined) {
      this.#silent.delete(key);
      if (event.type === 'send' && !this.isFull)
        this.#open(key, client.name, call, { ...silent, body: event.body }, at);
      return;
    }
    const stream = this.#streams.get(key);
    if (stream !== undefined) this.#onStream(key, stream, event, at);
    else this.#onCall(key, event, at);
  }

  openWatches(): readonly Watch[] {
    return [...this.#streams.values()].flatMap(({ byId }) => [...byId.values()]);
  }

  /** Returns the state of a recorder that keeps no history, for a checkpoint. */
  save(): SavedRecorder {
    return {
      calls: Array.from(this.#calls, ([key, call]) => [this.#keys.toName(key), call]),
      streams: [...this.#streams].map(([key, { byId, ...stream }]) => [
        this.#keys.toName(key),
        stream,
        [...byId.values()],
      ]),
      silent: Array.from(this.#silent, ([key, event]) => [this.#keys.toName(key), event]),
    };
  }

  load({ calls, streams, silent }: SavedRecorder): void {
    for (const [name, call] of calls) this.#calls.set(this.#keys.fromName(name), call);
    for (const [name, stream, watches] of streams)
      this.#streams.set(this.#keys.fromName(name), {
        ...stream,
        byId: new Map(watches.map((watch) => [watch.id, watch])),
      });
    for (const [name, event] of silent) this.#silent.set(this.#keys.fromName(name), event);
  }

  /** Returns the history so far. Pending operations have an unknown outcome. */
  history(): History {
    const open = [...this.#calls.values()];
    const operations = [...this.#operations];
    for (const one of open)
      operations[one.index] = {
        ...one.operation,
        outcome: { type: 'unknown', message: 'no answer' },
        returnedAt: Infinity,
      };
    return {
      operations: operations.filter((operation) => operation !== undefined),
      watches: [...this.#watches],
    };
  }

  #open(
    key: number,
    client: string,
    call: number,
    event: Extract<ClientCallEvent, { readonly type: 'open' }>,
    at: number,
  ): void {
    const { member, method, body } = event;
    if (!method.startsWith('/')) return; // Ignore HTTP requests.
    if (method === WatchService.Watch.path) {
      const stream: OpenStream = { client, call, member, asked: [], byId: new Map() };
      this.#streams.set(key, stream);
      if (body.length > 0) onWatchRequest(stream, body);
      return;
    }
    this.#records++;
    const asked = toRequest(method, body, this.#shortener);
    const request: Request =
      asked.type === 'txn' && this.#rules.keysOnlyOmitsLeases(member)
        ? withIndexReads(asked)
        : asked;
    const operation = { client, call, member, request, invokedAt: at };
    this.#calls.set(key, { index: this.#operations.length, operation, method, answer: undefined });
    if (this.#keeps) this.#operations.push(undefined);
    this.#hooks.opened(operation);
  }

  #onCall(key: number, event: ClientCallEvent, at: number): void {
    const open = this.#calls.get(key);
    if (open === undefined) return;
    switch (event.type) {
      case 'message':
        open.answer =
          open.method === KVService.RangeStream.path
            ? mergeChunk(
                (open.chunks ??= noChunks()),
                event.body,
                this.#keeps ? Infinity : LIVE_STREAM_BYTES_MAX,
              )
            : toOperationResponse(open.method, event.body, this.#shortener);
        // A keep-alive stream stays open, so its first response completes the operation. A TTL of 0
        // means that the lease is gone.
        if (open.method === LeaseService.LeaseKeepAlive.path)
          this.#close(
            key,
            open,
            renewal(
              open.answer,
              this.#rules.isRenewalBinding(termOf(event.body), open.operation.member),
            ),
            at,
          );
        return;
      case 'end':
        this.#close(key, open, outcomeOf(open.answer, event.code, event.message), at);
        return;
      case 'refused':
        this.#close(key, open, { type: 'failed', code: 14, message: 'connection refused' }, at);
        return;
      case 'broken':
      case 'cancel':
        this.#close(
          key,
          open,
          { type: 'unknown', message: event.type === 'broken' ? 'connection broken' : 'given up' },
          Infinity,
        );
        return;
      case 'open':
      case 'send':
      case 'http-head':
      case 'http-body':
    }
  }

  #close(key: number, { index, operation }: OpenCall, outcome: OperationResult, at: number): void {
    const { client, call, member, request, invokedAt } = operation;
    const closed = {
      client,
      call,
      member,
      request,
      invokedAt,
      outcome,
      returnedAt: outcome.type === 'unknown' ? Infinity : at,
    };
    if (this.#keeps) this.#operations[index] = closed;
    this.#hooks.closed(closed);
    this.#calls.delete(key);
  }

  #onStream(key: number, stream: OpenStream, event: ClientCallEvent, at: number): void {
    if (event.type === 'send') onWatchRequest(stream, event.body);
    else if (event.type === 'message') {
      this.#records++;
      this.#onWatchResponse(stream, event.body, at);
    } else {
      const reason =
        event.type === 'cancel' ? 'closed' : event.type === 'end' ? 'canceled' : 'disconnected';
      for (const watch of stream.byId.values()) this.#hooks.watchEnded?.(watch, reason);
      this.#streams.delete(key);
    }
  }

  #onWatchResponse(stream: OpenStream, body: Bytes, at: number): void {
    const response = WatchResponse.decode(body);
    const id = Number(response.watchId);
    const revision = Number(response.header?.revision ?? 0n);
    if (response.created) {
      const asked = stream.asked.shift();
      if (asked === undefined || response.canceled) return;
      const watch = newWatch(stream, asked, id, revision);
      stream.byId.set(id, watch);
      if (this.#keeps) this.#watches.push(watch);
      this.#hooks.watched(watch, undefined);
      return;
    }
    const own = stream.byId.get(id);
    const isStreamWide = id === -1 && response.events.length === 0 && !response.canceled;
    if (isStreamWide) stream.progressRequests = Math.max(0, (stream.progressRequests ?? 0) - 1);
    // A client may give a watcher the ID -1. Then a notification may be for that watcher alone.
    const targets = own === undefined ? (isStreamWide ? stream.byId.values() : []) : [own];
    for (const watch of targets) {
      // etcd queues notifications and `created` responses separately, so the answer to an earlier
      // progress request can follow the creation of a watcher that it does not cover.
      if (isStreamWide && watch.followsProgressRequest && revision <= watch.createdRevision)
        continue;
      watch.followsProgressRequest = false;
      if (response.canceled) {
        stream.byId.delete(id);
        if (response.compactRevision !== 0n)
          watch.compactRevision = Number(response.compactRevision);
        this.#hooks.watchEnded?.(watch, response.compactRevision === 0n ? 'canceled' : 'compacted');
        continue;
      }
      const shortener = this.#shortener;
      const convert: typeof toVersion = shortener
        ? (kv) => toShortVersion(kv, shortener)
        : toVersion;
      const events: WatchedEvent[] = [];
      for (const { type, kv, prevKv } of response.events)
        if (kv !== undefined)
          events.push({
            type: type === 0 ? 'put' : 'delete',
            kv: convert(kv),
            previous: prevKv === undefined ? undefined : convert(prevKv),
          });
      const answer = { at, revision, events, fragment: response.fragment };
      if (this.#keeps) watch.answers.push(answer);
      this.#hooks.watched(watch, answer);
    }
  }
}

const termOf = (keepAlive: Bytes): number =>
  Number(LeaseService.LeaseKeepAlive.response.decode(keepAlive).header?.raftTerm ?? 0n);

/**
 * Returns the outcome of a renewal. A deposed leader that has not noticed yet may renew leases that
 * its successor expires, and expire leases that its successor renewed, so neither leader's TTL is a
 * guarantee. It also reports a lease that its successor granted as gone. etcd 3.5.16 confirms
 * leadership only if its loop recently stalled (etcd/server/lease/confirm-leadership.ts).
 */
function renewal(answer: OperationResponse, holds: boolean): OperationResult {
  if (answer.type !== 'lease') return { type: 'ok', answer };
  if (!holds) return { type: 'ok', answer: { type: 'done', revision: answer.revision } };
  return answer.ttl === 0n
    ? { type: 'failed', code: 5, message: 'the lease is gone' }
    : { type: 'ok', answer };
}

function outcomeOf(
  answer: OperationResponse | undefined,
  code: number,
  message: string,
): OperationResult {
  if (code === 0)
    return answer === undefined
      ? { type: 'unknown', message: 'no message before the end' }
      : { type: 'ok', answer };
  return DEFINITE.has(code) ? { type: 'failed', code, message } : { type: 'unknown', message };
}

function onWatchRequest(stream: OpenStream, body: Bytes): void {
  const request = toWatchRequest(body);
  const { progressRequests = 0 } = stream;
  if (request?.type === 'progressRequest') stream.progressRequests = progressRequests + 1;
  else if (request?.type === 'createRequest')
    stream.asked.push({ ...request.value, followsProgressRequest: progressRequests > 0 });
}

function newWatch(
  { client, call, member }: OpenStream,
  asked: AskedWatch,
  id: number,
  revision: number,
): OpenWatch {
  return {
    client,
    call,
    member,
    id,
    range: keyRange(asked.key.length === 0 ? Uint8Array.of(0) : asked.key, asked.rangeEnd),
    startRevision: Number(asked.startRevision),
    noPut: asked.filters.includes(WatchCreateRequest_FilterType.NOPUT),
    noDelete: asked.filters.includes(WatchCreateRequest_FilterType.NODELETE),
    prevKv: asked.prevKv,
    createdRevision: revision,
    answers: [],
    compactRevision: undefined,
    followsProgressRequest: asked.followsProgressRequest === true,
  };
}
