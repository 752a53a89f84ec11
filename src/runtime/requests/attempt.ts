/** One call of a request, and what its client and the trace have shown of it. */

import type { Bytes } from '#base/bytes.ts';
import { Code, ERRORS, isSymptom } from '#etcd/api/errors.ts';
import { LeaseKeepAliveResponse, WatchResponse } from '#etcd/api/gen/rpc.ts';
import { LeaseService, WatchService } from '#etcd/api/rpc.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import type { FailureKind, Obstacle, RequestRecord } from '#protocol/request-record.ts';
import type { CallKind } from '#runtime/requests/call-kind.ts';
import type { FollowedWrite } from '#runtime/requests/follow-write.ts';
import { obstacleOf } from '#runtime/requests/obstacle.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { CallEvent } from '#terminal/program.ts';

/** Mutable. Checkpoints store these fields. */
export interface Attempt extends CallId, Omit<CallKind, 'isWrite'> {
  /** The member's actor number, or 0 if none listens at the endpoint. */
  readonly member: number;
  /** The gRPC method, or undefined for an HTTP request. */
  readonly method: string | undefined;
  /** The trace event that opened it. */
  readonly opened: number;
  /** The member's term at that time. */
  readonly term: number | undefined;
  readonly write: FollowedWrite | undefined;
  /** `answering` means that a stream is open. */
  stage: 'sent' | 'delivered' | 'accepted' | 'answering';
  end?: Exclude<FailureKind, 'stopped'> | undefined;
  /** The member's error. */
  error?: string | undefined;
  /** The best reason so far, should it fail. */
  obstacle?: Obstacle | undefined;
  /** The record of an outdated response, which counts only if it arrives. */
  stale?: RequestRecord | undefined;
}

function rejected(attempt: Attempt, code: number, message: string): void {
  const isTimeout = code === Code.DeadlineExceeded || message.startsWith(ERRORS.Timeout.message);
  const isWatch = attempt.method === WatchService.Watch.path;
  attempt.end = isTimeout ? 'timed-out' : isWatch ? 'canceled' : 'rejected';
  attempt.error = message;
}

/** Longer than a response that cancels a watch, which has no events. */
const CANCELLATION_BYTES_MAX = 256;

function noteWatchResponse(attempt: Attempt, body: Bytes): void {
  if (body.length > CANCELLATION_BYTES_MAX) return;
  const { canceled, compactRevision, cancelReason } = WatchResponse.decode(body);
  if (!canceled) return;
  const reason = compactRevision === 0n ? cancelReason : ERRORS.Compacted.message;
  [attempt.end, attempt.error] = ['canceled', reason || undefined];
}

/** A member reports a missing lease as a TTL of 0, which the client turns into an error. */
function noteRenewal(attempt: Attempt, body: Bytes): void {
  const { code, message } = ERRORS.LeaseNotFound;
  if (LeaseKeepAliveResponse.decode(body).TTL <= 0n) rejected(attempt, code, message);
}

/** Returns whether a call has failed although its command may exit with 0. */
export const hasFailedQuietly = ({ method, error }: Attempt): boolean =>
  method === undefined ? error !== undefined : error === ERRORS.LeaseNotFound.message;

/** Records what the client received. Returns whether the call has succeeded. */
export function noteReply(attempt: Attempt, event: CallEvent): boolean {
  switch (event.type) {
    case 'refused':
    case 'broken':
      attempt.end = event.type === 'refused' ? event.type : 'disconnected';
      return false;
    case 'end':
      if (event.code !== 0) rejected(attempt, event.code, event.message);
      return event.code === 0;
    case 'message':
    case 'http-head':
      attempt.stage = 'answering';
      if (event.type !== 'message') return false;
      if (attempt.method === WatchService.Watch.path) noteWatchResponse(attempt, event.body);
      if (attempt.method === LeaseService.LeaseKeepAlive.path) noteRenewal(attempt, event.body);
      return false;
    case 'http-body':
      return event.last && attempt.end === undefined;
  }
}

/** Records a trace event of this call. */
export function noteTraced(attempt: Attempt, event: TraceEvent): void {
  if (event.type === 'call-delivered' && event.what === 'open') attempt.stage = 'delivered';
  else if (event.type === 'request-received') attempt.stage = 'accepted';
  // An HTTP response has no gRPC status. A plain error, such as a missing key, is its result.
  else if (event.type === 'request-answered' && attempt.method === undefined)
    if (event.code !== 0 && isSymptom(event.message)) rejected(attempt, event.code, event.message);
}

/** Returns what is in the attempt's way now. */
export function currentObstacle(run: ReadableRun, attempt: Attempt): Obstacle | undefined {
  const { client, term, write, stage, error } = attempt;
  const member = run.sim.core.slots[attempt.member - 1];
  return (
    member &&
    obstacleOf(run, {
      client,
      member,
      term,
      needsQuorum: attempt.needsQuorum || error === ERRORS.NoLeader.message,
      isHeld: stage === 'delivered',
      forwardedTo: write?.forwardedTo,
    })
  );
}
