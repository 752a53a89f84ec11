/**
 * A simulated client program (etcdctl, curl, etc.), written as a reducer. `start` returns the
 * initial state and effects, and `step` handles one event. The state is plain data, so running
 * programs can be checkpointed. Programs never read a clock; the client's time is passed in with
 * each event.
 */

import type { HttpVersion } from '#base/text/http-syntax.ts';
import type { Bytes } from '#base/bytes.ts';
import type { SimTime } from '#base/brand.ts';
import type { Serializable, SerializableShape } from '#base/serializable.ts';
import type { FileResponse, FileRequest } from '#terminal/file-request.ts';
import type { ConnectionFailure, TlsClient } from '#base/tls/handshake.ts';
import type { Compatibility } from '#base/compatibility-level.ts';

export interface ProgramStart extends Compatibility {
  /** Command line, starting with the program name. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly now: SimTime;
  /** Unix time in milliseconds at virtual time 0. */
  readonly epochMillis: number;
  /** Terminal width in columns, or 0 if the output is not a terminal. */
  readonly columns: number;
  /** The modeled etcd release, used in version output. */
  readonly profile: string;
  /**
   * Set if any member uses TLS. Otherwise, certificates in commands pasted from runbooks are
   * ignored.
   */
  readonly hasTls?: true;
  /** Set in a run with the option of this name. */
  readonly clientRetries?: true;
}

/**
 * A program's transport settings. The program supplies the certificates, and the simulator supplies
 * the host and time.
 */
export type Connection = 'plain' | Omit<TlsClient, 'host' | 'now'>;

/**
 * Returns the state of gRPC's connection to an endpoint. A `silent` one neither responds nor
 * refuses, for example because its member is frozen. Programs are only given this in
 * a run with the `failover` option.
 */
export type ConnectionStates = (endpoint: string) => 'ready' | 'silent' | 'refused';

/** gRPC's keepalive: ping after `timeMicros` of silence, and wait `timeoutMicros` for the reply. */
export interface Keepalive {
  readonly timeMicros: number;
  readonly timeoutMicros: number;
}

/** An event on a call. The program chooses the `call` number when it opens the call. */
export type CallEvent =
  | { readonly type: 'message'; readonly body: Bytes }
  /** The call ended with a gRPC status (0 is OK). */
  | { readonly type: 'end'; readonly code: number; readonly message: string }
  /**
   * The endpoint's port is closed (`connect: connection refused`). If `why` is set, the port is
   * open but the handshake failed.
   */
  | { readonly type: 'refused'; readonly why?: ConnectionFailure }
  /** An established connection broke. etcdctl reports this with `code = Unavailable`. */
  | { readonly type: 'broken' }
  | {
      readonly type: 'http-head';
      readonly status: number;
      /** The reason phrase, if it is not the status's usual one. */
      readonly reason?: string;
      readonly headers: readonly (readonly [string, string])[];
    }
  | { readonly type: 'http-body'; readonly body: Bytes; readonly last: boolean };

/** An event from a child process. */
export type ChildEvent =
  /** Sent only if the child's output is `piped`. */
  | { readonly type: 'output'; readonly stderr: boolean; readonly data: Bytes }
  /** The child exited. The code is 137 if it was killed. */
  | { readonly type: 'exit'; readonly code: number }
  /** The program does not exist, or there are too many processes. */
  | { readonly type: 'failed'; readonly message: string };

export type ProgramEvent =
  | { readonly type: 'stdin'; readonly data: Bytes }
  | { readonly type: 'stdin-end' }
  | { readonly type: 'signal'; readonly signal: 'INT' | 'TERM' }
  | { readonly type: 'timer'; readonly timer: number }
  | { readonly type: 'call'; readonly call: number; readonly event: CallEvent }
  /** Response to the `file` effect with the same number, delivered in the same step. */
  | { readonly type: 'file'; readonly file: number; readonly answer: FileResponse }
  | { readonly type: 'child'; readonly child: number; readonly event: ChildEvent };

export type ProgramEffect =
  /** With `isHelp`, the trace records the original wording (help/legacy-help.ts). */
  | { readonly type: 'stdout'; readonly data: Bytes; readonly isHelp?: true }
  | { readonly type: 'stderr'; readonly data: Bytes; readonly isHelp?: true }
  /**
   * Opens a call to `host:port`. `token` is the auth token or ''. An unroutable endpoint results in
   * `refused`.
   */
  | {
      readonly type: 'open';
      readonly call: number;
      readonly endpoint: string;
      readonly method: string;
      readonly body: Bytes;
      readonly token: string;
      /**
       * The `hasleader` metadata: the member rejects the call if it has no leader, and ends the
       * call if it loses its leader.
       */
      readonly requireLeader?: boolean;
      /** The `client-api-version` metadata. Defaults to that of the simulated etcdctl. */
      readonly apiVersion?: string;
      /**
       * Enables flow control: the program reports consumed bytes with `take`. Otherwise, responses
       * are consumed on arrival.
       */
      readonly paced?: true;
      /** If omitted, matches whatever the port requires. Used by the playground's own programs. */
      readonly connection?: Connection;
      /** If set, an unanswered ping results in `broken`. */
      readonly keepalive?: Keepalive;
    }
  | {
      readonly type: 'open-http';
      readonly call: number;
      readonly endpoint: string;
      readonly method: string;
      readonly target: string;
      readonly headers: readonly (readonly [string, string])[];
      readonly body: Bytes;
      /** Set if the request is as the user typed it, so that the member must parse and check it. */
      readonly rawVersion?: HttpVersion;
      /** Same as in `open`. */
      readonly paced?: true;
      readonly connection?: Connection;
    }
  /**
   * Reports that `bytes` of a flow-controlled call's responses were consumed, so the member may
   * send that many more.
   */
  | { readonly type: 'take'; readonly call: number; readonly bytes: number }
  | { readonly type: 'send'; readonly call: number; readonly body: Bytes }
  | { readonly type: 'half-close'; readonly call: number }
  | { readonly type: 'cancel'; readonly call: number }
  /** Fires once after `afterMicros`. Replaces any timer with the same number. */
  | { readonly type: 'timer'; readonly timer: number; readonly afterMicros: number }
  | { readonly type: 'cancel-timer'; readonly timer: number }
  /**
   * Performs a file operation, whose result arrives as an event. Relative paths are resolved
   * against `PWD`.
   */
  | { readonly type: 'file'; readonly file: number; readonly request: FileRequest }
  /**
   * Starts a child program after one millisecond. With `inherit`, the child writes to the parent's
   * output and also receives Ctrl-C. With `piped`, its output arrives as events. Without `input`,
   * its stdin stays open for `child-input`. A child never outlives its parent.
   */
  | {
      readonly type: 'spawn';
      readonly child: number;
      readonly argv: readonly string[];
      readonly env: Readonly<Record<string, string>>;
      readonly output: 'inherit' | 'piped';
      readonly input: Bytes | undefined;
    }
  | {
      readonly type: 'child-input';
      readonly child: number;
      readonly data: Bytes;
      readonly end: boolean;
    }
  | {
      readonly type: 'child-signal';
      readonly child: number;
      readonly signal: 'INT' | 'TERM' | 'KILL';
    }
  /** Exits the program, canceling open calls and timers and killing its children. */
  | { readonly type: 'exit'; readonly code: number };

/** The next state and the effects to perform. */
export interface ProgramStep<State = Serializable> {
  /** May be null if the program exits in this step. */
  readonly state: State | null;
  readonly effects: readonly ProgramEffect[];
}

export interface Program<State = Serializable> {
  start(start: ProgramStart, connections?: ConnectionStates): ProgramStep<State>;
  step(
    state: State,
    event: ProgramEvent,
    now: SimTime,
    connections?: ConnectionStates,
  ): ProgramStep<State>;
  /**
   * Returns whether the program is waiting for stdin. Undefined for programs that never read it.
   */
  readonly reads?: (state: State) => boolean;
  /** Returns whether the program has turned the terminal's echo off, to read a password. */
  readonly hidesInput?: (state: State) => boolean;
  /**
   * For a program that reads stdin only if it is a pipe or a file: returns the option that takes
   * this input instead, since a program cannot tell what its stdin is.
   */
  readonly pipedInputOption?: (argv: readonly string[]) => string | undefined;
  /** Returns the arguments that should name a subcommand but do not, such as `member lisst`. */
  readonly unknownSubcommand?: (
    start: Pick<ProgramStart, 'argv' | 'env' | 'profile'>,
  ) => string | undefined;
}

/**
 * Hides a program's state type, so that different programs fit in one registry. This is safe
 * because a program only ever receives a state that it returned. Fails to compile if the state
 * cannot be checkpointed.
 */
export function defineProgram<State>(
  program: Program<State> & { start(start: ProgramStart): ProgramStep<SerializableShape<State>> },
): Program;
/* @__NO_SIDE_EFFECTS__ */
export function defineProgram(program: Program): Program {
  return program;
}

/** Programs by command name. */
export type ProgramRegistry = Readonly<Record<string, Program>>;
