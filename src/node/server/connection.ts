/**
 * TCP connection of an external client. Forwards its gRPC or HTTP calls to the simulated cluster
 * and relays the responses.
 */

import { PendingMap } from '#base/pending-map.ts';
import { Code } from '#etcd/api/errors.ts';
import type { CallEvent } from '#terminal/program.ts';
import type { Bytes } from '#base/bytes.ts';
import type { ExternalConnection, ExternalListener } from '#sim/external-clients/clients.ts';
import type { ExternalInput, ExternalRequest } from '#sim/external-clients/input.ts';

/** The simulated cluster behind the ports, either in this process or in a browser tab. */
export interface Backend {
  connect(about: ExternalConnection, listener: BackendListener): BackendConnection;
  /** Reports a connection that never reaches the cluster. */
  readonly warn?: ((message: string) => void) | undefined;
}

export interface BackendListener extends ExternalListener {
  /** Called when the cluster starts over. The next call needs a new backend connection. */
  reset?(): void;
}

export interface BackendConnection {
  send(input: ExternalInput): void;
  close(): void;
  /** Whether responses are withheld because the client is frozen or partitioned. */
  isSilent(): boolean;
}

type WithoutCall<T> = T extends unknown ? Omit<T, 'call'> : never;

/** Client side of an open call. */
export interface CallHandle {
  message(body: Bytes): void;
  halfClose(): void;
  /** Reports response bytes written to the client, for flow control. */
  take(bytes: number): void;
  cancel(): void;
}

/** Written bytes are reported to the member in batches of a quarter of the HTTP/2 window. */
const WINDOW_UPDATE_BYTES = 65_535 >> 2;
/** Maximum open calls per connection. Additional calls are rejected. */
export const CALLS_MAX = 100_000;
/**
 * How long a rejected connection stays open, so that the client can read the reason before it
 * reconnects.
 */
const CLOSE_REFUSED_MILLIS = 1000;

const ignore = (): void => undefined;
const REFUSED_CALL: CallHandle = {
  message: ignore,
  halfClose: ignore,
  take: ignore,
  cancel: ignore,
};
const refusalEvent = (reason: string): CallEvent => ({
  type: 'end',
  code: Code.ResourceExhausted,
  message: `etcd-playground: ${reason}`,
});
const RESET_EVENT: CallEvent = {
  type: 'end',
  code: Code.Unavailable,
  message: 'etcd-playground: the cluster was reset',
};

class OpenCall implements CallHandle {
  readonly #connection: Connection;
  readonly #call: number;
  #taken = 0;

  constructor(connection: Connection, call: number) {
    this.#connection = connection;
    this.#call = call;
  }

  message(body: Bytes): void {
    this.#connection.send({ do: 'message', call: this.#call, body });
  }

  halfClose(): void {
    this.#connection.send({ do: 'half-close', call: this.#call });
  }

  take(bytes: number): void {
    this.#taken += bytes;
    if (this.#taken < WINDOW_UPDATE_BYTES) return;
    this.#connection.send({ do: 'take', call: this.#call, bytes: this.#taken });
    this.#taken = 0;
  }

  cancel(): void {
    this.#connection.send({ do: 'cancel', call: this.#call });
  }
}

/** Mutable; lives as long as its TCP connection. */
export class Connection implements BackendListener {
  /** The member's `--max-request-bytes`, which its port keeps up to date. */
  requestBytesMax = 0;
  readonly #backend: Backend;
  readonly #about: Omit<ExternalConnection, 'agent'>;
  readonly #disconnect: () => void;
  #upstream: BackendConnection | undefined;
  #refusal: string | undefined;
  #closeTimer: NodeJS.Timeout | undefined;
  #isClosed = false;
  #next = 1;
  #calls = new PendingMap<number, (event: CallEvent) => void>();

  /** @param disconnect closes the TCP connection */
  constructor(backend: Backend, about: Omit<ExternalConnection, 'agent'>, disconnect: () => void) {
    this.#backend = backend;
    this.#about = about;
    this.#disconnect = disconnect;
  }

  get isSilent(): boolean {
    return this.#refusal === undefined && (this.#upstream?.isSilent() ?? false);
  }

  /**
   * Opens a call.
   * @param input receives the call's number, so it must not be reused
   * @param receive receives the response events, ending with `end` or the last `http-body`
   */
  open(
    agent: string,
    input: WithoutCall<ExternalRequest>,
    receive: (event: CallEvent) => void,
  ): CallHandle {
    if (this.#isClosed) return REFUSED_CALL;
    const refusal =
      this.#refusal ??
      (this.#calls.size >= CALLS_MAX
        ? `a connection has at most ${CALLS_MAX} open calls`
        : undefined);
    if (refusal !== undefined) {
      receive(refusalEvent(refusal));
      if (this.#refusal !== undefined) this.#closeSoon();
      return REFUSED_CALL;
    }
    const upstream = (this.#upstream ??= this.#backend.connect({ ...this.#about, agent }, this));
    const call = this.#next++;
    this.#calls.set(call, receive);
    upstream.send(Object.assign(input, { call }));
    return new OpenCall(this, call);
  }

  /** Sends further input on a call, unless it has ended. */
  send(input: ExternalInput): void {
    if (!this.#calls.has(input.call)) return;
    this.#upstream?.send(input);
    if (input.do === 'cancel') this.#calls.delete(input.call);
  }

  /**
   * Fails all open and future calls with the reason, then closes the connection. Called when a
   * limit is reached.
   */
  refuse(reason: string): void {
    this.#refusal = reason;
    if (this.#calls.size > 0) this.#closeSoon();
    this.#endCalls(refusalEvent(reason));
  }

  #endCalls(event: CallEvent): void {
    const open = [...this.#calls.values()];
    this.#calls = new PendingMap();
    for (const receive of open) receive(event);
  }

  #closeSoon(): void {
    this.#closeTimer ??= setTimeout(this.#disconnect, CLOSE_REFUSED_MILLIS);
  }

  call(call: number, event: CallEvent): void {
    const receive = this.#calls.get(call);
    if (receive === undefined) return;
    // The member's process has exited.
    if (event.type === 'refused' || event.type === 'broken') return this.#disconnect();
    if (event.type === 'end' || (event.type === 'http-body' && event.last))
      this.#calls.delete(call);
    receive(event);
  }

  ended(refusal?: string): void {
    if (refusal === undefined) this.#disconnect();
    else this.refuse(refusal);
  }

  reset(): void {
    this.#upstream = undefined;
    this.#endCalls(RESET_EVENT);
  }

  /** Abandons the open calls and ignores new ones, because the TCP connection is closing. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#closeTimer);
    this.#calls = new PendingMap();
    this.#upstream?.close();
    this.#upstream = undefined;
  }
}
