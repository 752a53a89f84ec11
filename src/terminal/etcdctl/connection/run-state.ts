/** What a running command consists of: plain data from step to step. */

import type { Bytes } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import type { FileAnswer } from '#terminal/file-request.ts';
import type { ProgramEffect } from '#terminal/program.ts';
import type { UnaryCall } from '#terminal/etcdctl/connection/client.ts';
import type { Offer } from '#terminal/etcdctl/connection/secure.ts';
import type { HttpCall, HttpRequest } from '#terminal/etcdctl/connection/http-call.ts';
import type {
  IoResult,
  IoRequest,
  CallAnswer,
  CallManner,
  CommandLine,
  ScriptContext,
} from '#terminal/etcdctl/script.ts';

/** A second cluster: where it is, and how one is let in. */
export interface Destination {
  readonly endpoint: string;
  readonly token: string;
  readonly offer: Offer | 'waived' | undefined;
}

/** A streaming call; `index` counts the endpoints, `refused` those that refused since the last pause. */
export interface Stream {
  readonly stream: number;
  readonly call: number;
  readonly method: string;
  readonly first: Bytes;
  readonly index: number;
  readonly fixed: string | undefined;
  readonly refused: number;
}

/** All of a running command; plain data. */
export interface RunnerState extends CommandLine {
  phase: string;
  data: Serializable;
  answers: readonly IoResult[];
  ask: IoRequest | undefined;
  pending: readonly IoResult[];
  input: Bytes;
  inputEnded: boolean;
  token: string;
  /** What the flags about certificates came to; undefined where none asks for TLS. */
  offer?: Offer | 'waived' | undefined;
  /** Endpoints that the name service told (`--discovery-srv`), in the place of those that were given. */
  found?: readonly string[];
  /** The other cluster of make-mirror. */
  destination?: Destination;
  /** Index of the endpoint that worked last. */
  pinned: number;
  nextCall: number;
  calls: readonly UnaryCall[];
  /** Answers of an unfinished `calls`. */
  gathered: readonly CallAnswer[];
  streams: readonly Stream[];
  requests: readonly HttpCall[];
  /** Answer to a `file` ask. */
  fileAnswer: FileAnswer | undefined;
}

/** What a script did since its last answer. */
export type Operation =
  | { readonly type: 'effect'; readonly effect: ProgramEffect }
  | {
      readonly type: 'open';
      readonly stream: number;
      readonly method: string;
      readonly body: Bytes;
      readonly endpoint: string | undefined;
    }
  | { readonly type: 'send'; readonly stream: number; readonly body: Bytes }
  | { readonly type: 'close'; readonly stream: number }
  | { readonly type: 'request'; readonly request: number; readonly of: HttpRequest }
  | {
      readonly type: 'call';
      readonly lane: number;
      readonly method: string;
      readonly body: Bytes;
      readonly manner: CallManner | undefined;
    }
  | { readonly type: 'destination'; readonly destination: Destination }
  | { readonly type: 'token'; readonly token: string }
  | { readonly type: 'found'; readonly endpoints: readonly string[] }
  | { readonly type: 'offer'; readonly offer: Offer | 'waived' | undefined };

/** What a command starts with. */
export interface Launch extends CommandLine {
  readonly phase: string;
}

/** A context that can also keep how the command connects, and the token of a login. */
export interface LoginContext extends ScriptContext {
  setToken(token: string): void;
  setOffer(offer: Offer | 'waived' | undefined): void;
  setFound(endpoints: readonly string[]): void;
  setDestination(destination: Destination): void;
}
