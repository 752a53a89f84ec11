/** A client's HTTP request and its outcome. */

import type { Connection } from '#terminal/program.ts';
import type { Bytes } from '#base/bytes.ts';
import type { ConnectionFailure } from '#base/tls/handshake.ts';

export interface HttpRequest {
  /** `host:port`. */
  readonly endpoint: string;
  readonly method: string;
  /** Path and query. */
  readonly target: string;
  readonly headers: readonly (readonly [string, string])[];
  readonly body: Bytes;
  /** Timeout for the response headers in µs, or 0 for none. */
  readonly headMicros: number;
  /** Timeout for the whole request in µs, or 0 for none. */
  readonly totalMicros: number;
  /** If omitted, uses whichever protocol the endpoint serves. */
  readonly connection?: Connection;
}

export type HttpOutcome =
  | {
      readonly type: 'response';
      readonly status: number;
      readonly headers: readonly (readonly [string, string])[];
      readonly body: Bytes;
    }
  /** Nothing is listening or, if `why` is set, the connection could not be established. */
  | { readonly type: 'refused'; readonly why?: ConnectionFailure }
  /** The connection closed early. `begun` is set if the headers had arrived. */
  | { readonly type: 'broken'; readonly begun: boolean }
  /** The response headers timed out. */
  | { readonly type: 'head-timeout' }
  /** The whole request timed out. */
  | { readonly type: 'deadline' };

/** An in-flight request, as plain data. */
export interface HttpCall {
  readonly request: number;
  readonly call: number;
  readonly status: number;
  readonly headers: readonly (readonly [string, string])[];
  readonly body: Bytes;
}
