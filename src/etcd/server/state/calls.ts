/**
 * Open client calls, as plain data. The simulator limits the number of open calls per client, which
 * bounds this state.
 */

import { PendingMap } from '#base/pending-map.ts';
import { eventIdFromNumber, simTime, type EventId, type SimTime } from '#base/brand.ts';
import type { Reader, Writer } from '#base/codec.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { SINCE } from '#etcd/server/state/checkpoint-format.ts';

/** Response state of a call that arrived over HTTP. */
export interface HttpResponseState {
  readonly kind: 'unary' | 'stream' | 'health' | 'probe' | 'v2' | 'peer';
  /** Whether the response head has been sent. */
  readonly started: boolean;
  /** `TE: trailers`. */
  readonly takesTrailers?: boolean;
  /** For a probe: whether verbose output was requested, and the lines of the completed checks. */
  readonly verbose?: boolean;
  readonly lines?: readonly string[];
}

export interface OpenCall {
  readonly id: CallId;
  /** gRPC path. */
  readonly method: string;
  /** The request's auth token, or ''. */
  readonly token: string;
  /** The trace event of its arrival. */
  readonly event: EventId;
  /** Whether the client has finished sending. */
  readonly halfClosed?: boolean;
  /** Metadata `hasleader: true`. */
  readonly requireLeader?: boolean;
  /** When it arrived. Only set with `--metrics=extensive`. */
  readonly since?: SimTime;
  /** Absent for a call over gRPC. */
  readonly http?: HttpResponseState;
}

/**
 * Maximum unread response bytes on a stream: gRPC-Go's 64 KiB server write quota plus the
 * receiver's 65,535-byte window. Beyond this the sender waits, which bounds the cost of a slow
 * client.
 */
export const SEND_WINDOW_BYTES = 64 * 1024 + 65_535;

const KINDS = ['unary', 'stream', 'health', 'probe', 'v2', 'peer'] as const;

/** Event IDs have room for this many actors. */
const ACTORS_MAX = 8192;

/** Returns a unique map key for a call ID. */
export const callKey = (id: CallId): number => id.call * ACTORS_MAX + id.client;

export const callOfKey = (key: number): CallId => ({
  client: key % ACTORS_MAX,
  call: Math.floor(key / ACTORS_MAX),
});

/** Mutable and owned by the member. */
export class Calls {
  readonly #open = new PendingMap<number, OpenCall>();
  readonly #requiringLeader = new Set<number>();
  /** Bytes sent on each stream that the client has not read yet. */
  readonly #unreadBytes = new Map<number, number>();
  /** Deadlines of calls with a `Grpc-Timeout`. */
  readonly #deadlines = new Map<number, SimTime>();

  get size(): number {
    return this.#open.size;
  }

  /** Whether any open call requires a leader. */
  get someRequireLeader(): boolean {
    return this.#requiringLeader.size > 0;
  }

  /** Returns the open calls that require a leader, oldest first. */
  requiringLeader(): readonly OpenCall[] {
    return [...this.#requiringLeader].flatMap((key) => this.#open.get(key) ?? []);
  }

  ofMethod(path: string): readonly OpenCall[] {
    return [...this.#open.values()].filter(({ method }) => method === path);
  }

  open(call: OpenCall): void {
    this.#open.set(callKey(call.id), call);
    if (call.requireLeader === true) this.#requiringLeader.add(callKey(call.id));
  }

  get(id: CallId): OpenCall | undefined {
    return this.#open.get(callKey(id));
  }

  close(id: CallId): void {
    const key = callKey(id);
    this.#open.delete(key);
    this.#requiringLeader.delete(key);
    this.#unreadBytes.delete(key);
    this.#deadlines.delete(key);
  }

  /** Sets a call's deadline if it is still open. */
  limit(id: CallId, at: SimTime): void {
    if (this.#open.has(callKey(id))) this.#deadlines.set(callKey(id), at);
  }

  /** The earliest deadline, or 0 if there is none. */
  get nextDeadline(): SimTime {
    return simTime(this.#deadlines.size === 0 ? 0 : Math.min(...this.#deadlines.values()));
  }

  overdue(now: SimTime): readonly OpenCall[] {
    if (this.#deadlines.size === 0) return [];
    return [...this.#deadlines].flatMap(([key, at]) =>
      at <= now ? (this.#open.get(key) ?? []) : [],
    );
  }

  /** Records bytes sent on a stream. */
  sent(id: CallId, bytes: number): void {
    const key = callKey(id);
    this.#unreadBytes.set(key, (this.#unreadBytes.get(key) ?? 0) + bytes);
  }

  /** Records bytes read by the client. */
  taken(id: CallId, bytes: number): void {
    const key = callKey(id);
    const left = (this.#unreadBytes.get(key) ?? 0) - bytes;
    if (left > 0) this.#unreadBytes.set(key, left);
    else this.#unreadBytes.delete(key);
  }

  /**
   * Reports whether a stream can accept another response. As with gRPC's quota, the last response
   * may exceed the window.
   */
  hasRoom(id: CallId): boolean {
    return (
      this.#unreadBytes.size === 0 || (this.#unreadBytes.get(callKey(id)) ?? 0) < SEND_WINDOW_BYTES
    );
  }

  save(w: Writer): void {
    w.varint(this.#open.size);
    for (const {
      id,
      method,
      token,
      event,
      http,
      requireLeader,
      halfClosed,
      since,
    } of this.#open.values()) {
      w.varint(id.client).varint(id.call).text(method).text(token).varint(event);
      w.bool(since !== undefined);
      if (since !== undefined) w.varint(since);
      w.bool(requireLeader ?? false).bool(halfClosed ?? false);
      w.u8(http === undefined ? 0 : KINDS.indexOf(http.kind) + 1).bool(http?.started ?? false);
      w.varint(this.#unreadBytes.get(callKey(id)) ?? 0);
      w.bool(http?.takesTrailers ?? false).varint(this.#deadlines.get(callKey(id)) ?? 0);
      if (http?.kind === 'probe') w.bool(http.verbose ?? false).text((http.lines ?? []).join('\n'));
    }
  }

  /** @throws DecodeError */
  static restore(r: Reader, format: number): Calls {
    const hasHeaders = format >= SINCE.deadlines;
    const hasTimes = format >= SINCE.callDurations;
    const calls = new Calls();
    for (let n = r.varint(); n > 0; n--) {
      const id = { client: r.varint(), call: r.varint() };
      const plain = { id, method: r.text(), token: r.text(), event: eventIdFromNumber(r.varint()) };
      const timed = hasTimes && r.bool() ? { ...plain, since: simTime(r.varint()) } : plain;
      const leading = r.bool() ? { ...timed, requireLeader: true } : timed;
      const call = r.bool() ? { ...leading, halfClosed: true } : leading;
      const kind = KINDS[r.u8() - 1];
      const started = r.bool();
      const unreadBytes = r.varint();
      if (unreadBytes > 0) calls.sent(id, unreadBytes);
      const trailers = hasHeaders && r.bool() ? { takesTrailers: true } : {};
      const deadline = hasHeaders ? r.varint() : 0;
      if (deadline > 0) calls.#deadlines.set(callKey(id), simTime(deadline));
      if (kind === undefined) calls.open(call);
      else if (kind !== 'probe') calls.open({ ...call, http: { kind, started, ...trailers } });
      else {
        const verbose = r.bool();
        const text = r.text();
        calls.open({
          ...call,
          http: { kind, started, verbose, lines: text === '' ? [] : text.split('\n') },
        });
      }
    }
    return calls;
  }
}
