/**
 * Client for one member's worker. Every request settles: it is rejected if the worker crashes,
 * fails to load or does not respond within a minute.
 */

import {
  decodeReply,
  encodeRequest,
  type NodeReply,
  type NodeRequest,
} from '#runtime/workers/node-message.ts';
import type { Bytes } from '#base/bytes.ts';

/** The subset of the Worker API used here. Tests substitute an in-memory version. */
export interface WorkerPort {
  /** Transfers the buffer. */
  post(bytes: Uint8Array<ArrayBuffer>): void;
  onMessage(listener: (bytes: Bytes) => void): void;
  /** Reports that the worker failed to load or threw outside a request. */
  onError(listener: (message: string) => void): void;
  terminate(): void;
}

/** Runs a callback after a wall time delay. Returns a function that cancels it. */
export type After = (millis: number, run: () => void) => () => void;

/** The worker has died or failed a request. */
export class NodeError extends Error {
  override readonly name = 'NodeError';
}

/** Wall ms after which an unresponsive worker is considered dead. */
const RESPONSE_TIMEOUT_MILLIS = 60_000;

interface Pending {
  readonly resolve: (reply: NodeReply) => void;
  readonly reject: (error: NodeError) => void;
}

/** Mutable. Owned by the worker host. */
export class NodeClient {
  readonly #port: WorkerPort;
  readonly #after: After;
  readonly #pending = new Map<number, Pending>();
  #next = 1;
  #dead: string | undefined;
  #cancelWatch: (() => void) | undefined;

  constructor(port: WorkerPort, after: After) {
    this.#port = port;
    this.#after = after;
    port.onMessage((bytes) => this.#receive(bytes));
    port.onError((message) => this.#die(message));
  }

  /** The reason that the worker died, or undefined while it is alive. */
  get dead(): string | undefined {
    return this.#dead;
  }

  /** @throws NodeError if the worker is dead, dies during the request or reports a failure */
  request(request: NodeRequest): Promise<Exclude<NodeReply, { readonly type: 'failed' }>> {
    if (this.#dead !== undefined) return Promise.reject(new NodeError(this.#dead));
    const number = this.#next++;
    return new Promise((resolve, reject) => {
      this.#pending.set(number, {
        resolve: (reply) =>
          reply.type === 'failed' ? reject(new NodeError(reply.message)) : resolve(reply),
        reject,
      });
      this.#port.post(encodeRequest(number, request));
      this.#watch();
    });
  }

  /** Terminates the worker and rejects pending requests. */
  terminate(): void {
    this.#die('the worker was terminated');
  }

  #receive(bytes: Bytes): void {
    const { number, reply } = decodeReply(bytes);
    const pending = this.#pending.get(number);
    this.#pending.delete(number);
    pending?.resolve(reply);
  }

  /**
   * Uses a single watchdog timer. When it fires, any request that was already pending when it was
   * set has timed out.
   */
  #watch(): void {
    if (this.#cancelWatch !== undefined) return;
    const first = this.#next;
    this.#cancelWatch = this.#after(RESPONSE_TIMEOUT_MILLIS, () => {
      this.#cancelWatch = undefined;
      for (const number of this.#pending.keys())
        if (number < first) return this.#die(`no response for ${RESPONSE_TIMEOUT_MILLIS / 1000} s`);
      if (this.#pending.size > 0) this.#watch();
    });
  }

  #die(reason: string): void {
    if (this.#dead !== undefined) return;
    this.#dead = reason;
    this.#cancelWatch?.();
    this.#port.terminate();
    const error = new NodeError(reason);
    const waiting = [...this.#pending.values()];
    this.#pending.clear();
    for (const pending of waiting) pending.reject(error);
  }
}
