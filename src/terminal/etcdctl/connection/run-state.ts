/** The state of a running command, kept as plain data between steps. */

import type { Bytes } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import type { FileResponse } from '#terminal/file-request.ts';
import type { ProgramEffect } from '#terminal/program.ts';
import type { UnaryCall } from '#terminal/etcdctl/connection/client.ts';
import type { ClientTlsConfig } from '#terminal/etcdctl/connection/secure.ts';
import type { HttpCall, HttpRequest } from '#terminal/etcdctl/connection/http-call.ts';
import type {
  IoResult,
  IoRequest,
  UnaryCallResult,
  UnaryCallOptions,
  CommandLine,
  ScriptContext,
} from '#terminal/etcdctl/script.ts';

/** The address and credentials of a second cluster. */
export interface Destination {
  readonly endpoint: string;
  readonly token: string;
  readonly credentials?: Bytes;
  readonly offer: ClientTlsConfig | 'waived' | undefined;
}

/**
 * A streaming call. `index` is the current endpoint, and `refused` counts refusals since the last
 * pause.
 */
export interface Stream {
  readonly stream: number;
  readonly call: number;
  readonly method: string;
  readonly first: Bytes;
  readonly index: number;
  readonly fixed: string | undefined;
  readonly refused: number;
  /** Set while `call` is the login that precedes the stream. Messages wait in `unsent`. */
  readonly login?: { readonly response: Bytes; readonly unsent: readonly Bytes[] };
}

/** The full state of a running command, as plain data. */
export interface RunnerState extends CommandLine {
  phase: string;
  data: Serializable;
  answers: readonly IoResult[];
  ask: IoRequest | undefined;
  pending: readonly IoResult[];
  input: Bytes;
  inputEnded: boolean;
  token: string;
  /** Set by `catchSignals`. */
  catchesSignals?: true;
  /** The encoded request for logging in again. Only kept in a run with `clientRetries`. */
  credentials?: Bytes;
  /** TLS settings from the certificate flags. Undefined if no flag enables TLS. */
  offer?: ClientTlsConfig | 'waived' | undefined;
  /** Endpoints from `--discovery-srv`, which replace the given ones. */
  found?: readonly string[];
  /** The destination cluster of make-mirror. */
  destination?: Destination;
  /** Index of the last endpoint that worked. */
  pinned: number;
  nextCall: number;
  calls: readonly UnaryCall[];
  /** Responses collected so far for a `calls` request. */
  gathered: readonly UnaryCallResult[];
  streams: readonly Stream[];
  requests: readonly HttpCall[];
  /** The result of a `file` request. */
  fileAnswer: FileResponse | undefined;
}

/** An operation that a script performed since it was last resumed. */
export type ScriptOperation =
  | { readonly type: 'effect'; readonly effect: ProgramEffect }
  | {
      readonly type: 'open';
      readonly stream: number;
      readonly method: string;
      readonly body: Bytes;
      readonly endpoint: string | undefined;
      readonly logsIn?: true;
    }
  | { readonly type: 'send'; readonly stream: number; readonly body: Bytes }
  | { readonly type: 'close'; readonly stream: number }
  | { readonly type: 'request'; readonly request: number; readonly of: HttpRequest }
  | {
      readonly type: 'call';
      readonly lane: number;
      readonly method: string;
      readonly body: Bytes;
      readonly manner: UnaryCallOptions | undefined;
    }
  | { readonly type: 'destination'; readonly destination: Destination }
  | { readonly type: 'catch-signals' }
  | { readonly type: 'token'; readonly token: string }
  | { readonly type: 'credentials'; readonly credentials: Bytes }
  | { readonly type: 'found'; readonly endpoints: readonly string[] }
  | { readonly type: 'offer'; readonly offer: ClientTlsConfig | 'waived' | undefined };

/** The parameters for starting a command. */
export interface Launch extends CommandLine {
  readonly phase: string;
}

/** A script context that can also store connection settings and an auth token. */
export interface LoginContext extends ScriptContext {
  setToken(token: string): void;
  setCredentials(credentials: Bytes): void;
  setOffer(offer: ClientTlsConfig | 'waived' | undefined): void;
  setFound(endpoints: readonly string[]): void;
  setDestination(destination: Destination): void;
}
