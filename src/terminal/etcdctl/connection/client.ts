/**
 * A simplified unary call of the Go etcd client. It tries endpoints in order, fails over when a
 * connection is refused, retries where that is safe, and gives up at the command timeout. These are
 * pure functions on plain data, and the runner performs the actions.
 *
 * As in the real client, repeatable calls are retried on any Unavailable error. Other calls are
 * not, because their effect is unknown. Every call is retried if the server's own deadline expired,
 * which happens when it had no leader to propose to.
 */

import type { UnaryCallOptions } from '#terminal/etcdctl/script.ts';
import { Code, errorFromStatus, ERRORS, type ApiError } from '#etcd/api/errors.ts';
import {
  AuthService,
  ClusterService,
  KVService,
  LeaseService,
  MaintenanceService,
} from '#etcd/api/rpc.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import type { CallEvent } from '#terminal/program.ts';
import type { ConnectionFailure } from '#base/tls/handshake.ts';
import { isTokenError } from '#terminal/etcdctl/connection/login.ts';

/** A call in progress. */
export interface UnaryCall {
  /** Unique among calls in progress. Its timer numbers are derived from this. */
  readonly id: number;
  readonly method: string;
  readonly body: Bytes;
  readonly endpoints: readonly string[];
  /** Index of the endpoint being tried. */
  readonly index: number;
  /** Number of endpoints that refused since the last pause. */
  readonly refused: number;
  /**
   * 0 if the command blocks on this call. Otherwise, the number under which `next` delivers the
   * result.
   */
  readonly lane: number;
  /** Number of the open attempt, or 0 while waiting to retry. */
  readonly attempt: number;
  readonly response: Bytes;
  readonly startedMicros: number;
  /** Number of retries. Omitted if there were none. */
  readonly retries?: number;
  /** The reason a connection to a listening member failed. */
  readonly failure?: ConnectionFailure;
  readonly manner?: UnaryCallOptions;
  /** Whether attempts fetch a new token, after which the call itself is repeated. */
  readonly isLoggingIn?: boolean;
}

/** The next action for a call. */
export type CallStep =
  | { readonly type: 'wait'; readonly call: UnaryCall }
  | { readonly type: 'attempt'; readonly call: UnaryCall }
  | { readonly type: 'pause'; readonly call: UnaryCall; readonly afterMicros: number }
  | {
      readonly type: 'done';
      readonly call: UnaryCall;
      readonly body: Bytes;
      readonly error: ApiError | undefined;
    };

/** gRPC's initial reconnect backoff, in µs. */
export const REDIAL_MICROS = 1_000_000;
/** The client's delay before a retry, in µs. */
const RETRY_MICROS = 25_000;
/** Maximum number of attempts per call. */
const ATTEMPTS_MAX = 100;

const RETRYABLE_METHODS: ReadonlySet<string> = new Set([
  KVService.Range.path,
  LeaseService.LeaseGrant.path,
  LeaseService.LeaseRevoke.path,
  LeaseService.LeaseTimeToLive.path,
  LeaseService.LeaseLeases.path,
  ClusterService.MemberList.path,
  MaintenanceService.Alarm.path,
  MaintenanceService.Status.path,
  MaintenanceService.Hash.path,
  MaintenanceService.HashKV.path,
  MaintenanceService.MoveLeader.path,
  AuthService.UserGet.path,
  AuthService.UserList.path,
  AuthService.RoleGet.path,
  AuthService.RoleList.path,
]);

/** The error for a connection that breaks during a call. */
export const TRANSPORT_CLOSING: ApiError = {
  code: Code.Unavailable,
  message: 'transport is closing',
  effect: 'unknown',
};

const next = (call: UnaryCall): UnaryCall => ({
  ...call,
  index: (call.index + 1) % call.endpoints.length,
  attempt: 0,
  response: EMPTY_BYTES,
});

/** Returns whether a learner rejected a call, which it does before the call has any effect. */
export const isLearnerError = ({ message }: Pick<ApiError, 'message'>): boolean =>
  message === ERRORS.NotSupportedForLearner.message;

function failed(call: UnaryCall, error: ApiError, failsOver = false): CallStep {
  const retries = (call.retries ?? 0) + 1;
  const isRetryable =
    (failsOver && isLearnerError(error)) ||
    error.code === Code.DeadlineExceeded ||
    (error.code === Code.Unavailable &&
      (call.isLoggingIn === true || RETRYABLE_METHODS.has(call.method)));
  if (isRetryable && retries < ATTEMPTS_MAX)
    return { type: 'pause', call: { ...next(call), retries }, afterMicros: RETRY_MICROS };
  return { type: 'done', call, body: EMPTY_BYTES, error };
}

/**
 * Returns the next action after an event on the open attempt.
 * @param failsOver Whether a learner's rejection is retried on the next endpoint.
 */
export function onCallEvent(call: UnaryCall, event: CallEvent, failsOver: boolean): CallStep {
  switch (event.type) {
    case 'message':
      return { type: 'wait', call: { ...call, response: event.body } };
    case 'end': {
      const error = errorFromStatus(event.code, event.message);
      return error === undefined
        ? { type: 'done', call, body: call.response, error: undefined }
        : failed(call, error, failsOver);
    }
    case 'refused': {
      const refused = call.refused + 1;
      const moved = event.why === undefined ? next(call) : { ...next(call), failure: event.why };
      if (refused < call.endpoints.length) return { type: 'attempt', call: { ...moved, refused } };
      return { type: 'pause', call: { ...moved, refused: 0 }, afterMicros: REDIAL_MICROS };
    }
    case 'broken':
      return failed(call, TRANSPORT_CLOSING);
    case 'http-head':
    case 'http-body':
      return { type: 'wait', call };
  }
}

/** Returns the login that follows a call's failure, if a new token can help. */
export function loginAfter(
  call: UnaryCall,
  error: ApiError | undefined,
  token: string,
): CallStep | undefined {
  const retries = (call.retries ?? 0) + 1;
  return error !== undefined && isTokenError(error.message, token) && retries < ATTEMPTS_MAX
    ? { type: 'attempt', call: { ...call, retries, isLoggingIn: true } }
    : undefined;
}

/** Fails a call at the command timeout. */
export const onDeadline = (call: UnaryCall): CallStep => ({
  type: 'done',
  call,
  body: EMPTY_BYTES,
  error: ERRORS.DeadlineExceeded,
});
