/**
 * Closes connections that ping too often, by the rules of Go's gRPC server with etcd's `--grpc-keepalive-min-time` of 5
 * s.
 */

import type { ServerHttp2Session } from 'node:http2';

const MIN_MILLIS = 5000;
/** The least interval on a connection without open calls. */
const IDLE_MILLIS = 2 * 3_600_000;
const STRIKES_MAX = 2;

/** Mutable; one for a session. */
export class PingLimit {
  #last = -Infinity;
  #strikes = 0;
  #isReset = false;

  /** Data was sent to the client: earlier pings and the next one do not count. */
  reset(): void {
    this.#isReset = true;
  }

  /** @returns whether this was one too many */
  record(now: number, openCalls: number): boolean {
    const isEarly = now - this.#last < (openCalls === 0 ? IDLE_MILLIS : MIN_MILLIS);
    this.#last = now;
    if (this.#isReset) this.#strikes = 0;
    else if (isEarly) this.#strikes++;
    this.#isReset = false;
    return this.#strikes > STRIKES_MAX;
  }
}

const ENHANCE_YOUR_CALM = 11;

export function closeForTooManyPings(session: ServerHttp2Session): void {
  session.goaway(ENHANCE_YOUR_CALM, 0, Buffer.from('too_many_pings'));
  setImmediate(() => session.destroy());
}
