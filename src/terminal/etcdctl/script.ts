/**
 * Commands are written as straight-line generators that request calls, input and timers and are
 * resumed with the results.
 *
 * A generator cannot be serialized, so a running command is stored as (phase, data, results so
 * far). To resume, the phase is replayed from its start with the recorded results, and only the
 * effects after the last result count. Phases must therefore be deterministic, and a long-running
 * command must keep entering new phases so that results don't accumulate.
 */

import type { Bytes } from '#base/bytes.ts';
import { asSerializable, type Serializable, type SerializableShape } from '#base/serializable.ts';
import { Code, codeName, type ApiError } from '#etcd/api/errors.ts';
import type { Method } from '#etcd/api/rpc.ts';
import type { FileResponse, FileRequest } from '#terminal/file-request.ts';
import type { ChildEvent, ProgramStart } from '#terminal/program.ts';
import type { HttpOutcome, HttpRequest } from '#terminal/etcdctl/connection/http-call.ts';
import { isList, type EtcdctlFlagValue } from '#terminal/etcdctl/flags.ts';

/** An operation that a running command waits for. */
export type IoRequest =
  /** One unary call. Without an endpoint the client's balancer chooses and fails over. */
  | {
      readonly type: 'call';
      readonly method: string;
      readonly body: Bytes;
      readonly endpoint: string | undefined;
    }
  /** The same call to several endpoints concurrently. Responses are in arrival order. */
  | {
      readonly type: 'calls';
      readonly method: string;
      readonly body: Bytes;
      readonly endpoints: readonly string[];
    }
  /** All of standard input. */
  | { readonly type: 'input' }
  /** The next line of standard input. With `isHidden`, the terminal does not echo it. */
  | { readonly type: 'line'; readonly isHidden?: true }
  /** The first word of the next line of standard input. The result has the type `input`. */
  | { readonly type: 'word' }
  /** A file operation. */
  | { readonly type: 'file'; readonly request: FileRequest }
  /** The result of a call started with `call`, or a timer. Other events stay queued. */
  | { readonly type: 'called'; readonly lane: number }
  /** A child's exit. Other events stay queued. */
  | { readonly type: 'child'; readonly child: number }
  /**
   * The next stream, HTTP, timer, child or signal event. Includes input lines if `lines` is set.
   */
  | { readonly type: 'next'; readonly lines: boolean };

/** The result of a unary call. */
export interface UnaryCallResult {
  readonly type: 'call';
  readonly endpoint: string;
  /** The response, on success. */
  readonly body: Bytes;
  /** Undefined on success. */
  readonly error: ApiError | undefined;
  readonly tookMicros: number;
}

export type IoResult =
  | UnaryCallResult
  | { readonly type: 'calls'; readonly answers: readonly UnaryCallResult[] }
  | { readonly type: 'input'; readonly data: Bytes }
  /** `data` excludes the newline. `end` is set if the input ended before a newline. */
  | { readonly type: 'line'; readonly data: Bytes; readonly end: boolean }
  | { readonly type: 'signal'; readonly signal: 'INT' | 'TERM' }
  | { readonly type: 'timer'; readonly timer: number }
  | { readonly type: 'file'; readonly answer: FileResponse }
  | { readonly type: 'http'; readonly request: number; readonly outcome: HttpOutcome }
  | { readonly type: 'child'; readonly child: number; readonly event: ChildEvent }
  /** The result of a call started with `call`. */
  | { readonly type: 'called'; readonly lane: number; readonly answer: UnaryCallResult }
  | { readonly type: 'stream'; readonly stream: number; readonly body: Bytes }
  /** The end of a stream. `error` is undefined if it ended cleanly. */
  | { readonly type: 'stream-end'; readonly stream: number; readonly error: ApiError | undefined };

/** The result of a phase: an exit or the next phase. */
export type PhaseResult =
  | { readonly type: 'exit'; readonly code: number }
  | { readonly type: 'become'; readonly phase: string; readonly data: Serializable };

export type Script = Generator<IoRequest, PhaseResult, IoResult>;

/** A command's parsed command line. */
export interface CommandLine {
  readonly start: ProgramStart;
  readonly args: readonly string[];
  readonly flags: Readonly<Record<string, EtcdctlFlagValue>>;
  /** Names of the flags that were given. */
  readonly changed: readonly string[];
  /** Number of arguments before `--`, or -1 if there is none. */
  readonly dash: number;
  readonly endpoints: readonly string[];
  /** `--command-timeout`, in µs. */
  readonly timeoutMicros: number;
  /** Whether the command ignores that timeout. */
  readonly hasNoTimeout?: true;
}

/** Options for a call. */
export interface UnaryCallOptions {
  /** `destination` selects make-mirror's target cluster. Defaults to the command's own cluster. */
  readonly side?: 'source' | 'destination';
  /** Disables the deadline. */
  readonly patient?: true;
}

/**
 * The API available to a script. Streams and timers are identified by small numbers that the script
 * chooses.
 */
export interface ScriptContext extends CommandLine {
  /** Whether the command has several endpoints, in a run with the `failover` option. */
  readonly failsOver?: boolean;
  /** The current phase, initially the command's full name. */
  readonly phase: string;
  stdout(text: string | Bytes): void;
  stderr(text: string): void;
  help(stream: 'stdout' | 'stderr', text: string): void;
  /** Opens a streaming call with its first message. Responses arrive through `next`. */
  open(stream: number, method: string, body: Bytes, endpoint?: string): void;
  /** Like `open`, but first replaces the user's token, which may have become invalid. */
  logInAndOpen(stream: number, method: string, body: Bytes): void;
  send(stream: number, body: Bytes): void;
  close(stream: number): void;
  /**
   * Starts a unary call without waiting. The result arrives through `next`.
   * @param lane Starts at 1.
   */
  call(lane: number, method: string, body: Bytes, manner?: UnaryCallOptions): void;
  /**
   * Sends an HTTP request, canceling any open one with the same number. The outcome arrives through
   * `next`.
   */
  request(request: number, of: HttpRequest): void;
  /** Runs a child program with inherited output and no input. Its exit arrives through `next`. */
  spawn(child: number, argv: readonly string[], env: Readonly<Record<string, string>>): void;
  /** From now on, a signal during a call waits for `next` instead of ending the program. */
  catchSignals(): void;
  /** @param timer Starts at 1. */
  timer(timer: number, afterMicros: number): void;
  cancelTimer(timer: number): void;
}

/**
 * Exits the command and prints the message to stderr unchanged. Only scripts throw it, and the
 * runner catches it.
 */
export class CommandFailure extends Error {
  override readonly name = 'CommandFailure';
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

/** etcdctl's exit codes. */
export const Exit = {
  Success: 0,
  Error: 1,
  BadConnection: 2,
  InvalidInput: 3,
  BadFeature: 4,
  Interrupted: 5,
  IO: 6,
  BadArgs: 128,
} as const;

/** Exits the command, printing `stderr` unless it is empty. */
export const stop = (code: number, stderr: string): never => {
  throw new CommandFailure(code, stderr);
};
/** Exits the command with `Error: message`. */
export const fail = (code: number, message: string): never => stop(code, `Error: ${message}\n`);

export const exit = (code: number = Exit.Success): PhaseResult => ({ type: 'exit', code });
export const enterPhase = <T>(phase: string, data: T & SerializableShape<T>): PhaseResult => ({
  type: 'become',
  phase,
  data: asSerializable<T>(data),
});

/** The result of a typed call. */
export type Result<T> =
  | { readonly ok: true; readonly value: T; readonly tookMicros: number; readonly endpoint: string }
  | {
      readonly ok: false;
      readonly error: ApiError;
      readonly tookMicros: number;
      readonly endpoint: string;
    };

/** Decodes a call's response into a typed result. */
export function decodeCallResult<Response>(
  method: Pick<Method<unknown, Response>, 'response'>,
  answer: UnaryCallResult,
): Result<Response> {
  const { tookMicros, endpoint } = answer;
  if (answer.error !== undefined) return { ok: false, error: answer.error, tookMicros, endpoint };
  return { ok: true, value: method.response.decode(answer.body), tookMicros, endpoint };
}

/** Makes a unary call and waits for the result. */
export function* call<Request, Response>(
  method: Method<Request, Response>,
  request: Request,
  endpoint?: string,
): Generator<IoRequest, Result<Response>, IoResult> {
  const answer = yield {
    type: 'call',
    method: method.path,
    body: method.request.encode(request).finish(),
    endpoint,
  };
  if (answer.type !== 'call')
    return fail(Exit.Error, `internal: ${answer.type} instead of the end of a call`);
  return decodeCallResult(method, answer);
}

/** Makes a unary call and exits the command on failure, as etcdctl does. */
export function* mustCall<Request, Response>(
  method: Method<Request, Response>,
  request: Request,
  endpoint?: string,
): Generator<IoRequest, Response, IoResult> {
  const result = yield* call(method, request, endpoint);
  return result.ok ? result.value : fail(Exit.Error, formatCallError(result.error));
}

/**
 * Formats a call error like etcdctl. etcd errors and Go context errors are printed bare, and all
 * others in gRPC's format.
 */
export function formatCallError(error: ApiError): string {
  if (
    error.message.startsWith('etcdserver: ') ||
    (error.message.startsWith('context ') && error.code !== Code.Unknown) ||
    error.message.startsWith('etcdclient: ')
  )
    return error.message;
  return formatGrpcError(error);
}

/** Formats an error that etcd's client passes on from gRPC without translating it. */
export const formatGrpcError = ({ code, message }: ApiError): string =>
  `rpc error: code = ${codeName(code)} desc = ${message}`;

export const flagString = (ctx: ScriptContext, name: string): string => {
  const v = ctx.flags[name];
  return typeof v === 'string' ? v : '';
};
export const flagBool = (ctx: ScriptContext, name: string): boolean => ctx.flags[name] === true;
export const flagInt = (ctx: ScriptContext, name: string): bigint => {
  const v = ctx.flags[name];
  return typeof v === 'bigint' ? v : typeof v === 'number' ? BigInt(v) : 0n;
};
export const flagList = (ctx: ScriptContext, name: string): readonly string[] => {
  const v = ctx.flags[name];
  return isList(v) ? v : [];
};
