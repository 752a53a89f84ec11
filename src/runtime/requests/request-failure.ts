/** Decides whether a request has failed when its process exits, and why. */

import { isSymptom } from '#etcd/api/errors.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import type { FailureKind, Obstacle, RequestRecord } from '#protocol/request-record.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { currentObstacle, hasFailedQuietly, type Attempt } from '#runtime/requests/attempt.ts';
import type { FollowedWrite } from '#runtime/requests/follow-write.ts';
import { strongerOf } from '#runtime/requests/obstacle.ts';
import type { RunningRequest } from '#runtime/requests/running-request.ts';

/** Exit codes above this mean that a signal ended the process. */
const SIGNALED = 128;

type Exit = 'succeeded' | 'stopped' | 'failed';

function exitOf(request: RunningRequest, attempt: Attempt, code: number): Exit {
  if (code !== 0) return code > SIGNALED ? 'stopped' : 'failed';
  // curl exits with 0 after any HTTP response, and `lease keep-alive` does whenever it stops.
  if (request.hasNoTimeout !== true && hasFailedQuietly(attempt)) return 'failed';
  if (request.wait?.listed === undefined) return 'succeeded';
  return request.hasTimedOut ? 'failed' : 'stopped';
}

function kindOf(request: RunningRequest, attempt: Attempt, exit: Exit): FailureKind | undefined {
  if (exit === 'succeeded') return undefined;
  if (exit === 'stopped') return exit;
  // A gRPC client retries a refused connection until its deadline.
  const hasRetried = attempt.end === 'refused' && attempt.method !== undefined;
  return request.hasTimedOut || hasRetried ? 'timed-out' : attempt.end;
}

interface Failure {
  readonly fact: RequestRecord & { readonly type: 'request-failed' };
  /** Its write, if the client cannot know what became of it. */
  readonly unsettled: FollowedWrite | undefined;
}

/** @param attempt the request's last one */
export function failureOf(
  run: ReadableRun,
  request: RunningRequest,
  attempt: Attempt,
  code: number,
): Failure | undefined {
  const kind = kindOf(request, attempt, exitOf(request, attempt, code));
  if (kind === undefined) return undefined;
  const { write, error } = attempt;
  // Any other error is its own reason, and tells the client that its write had no effect.
  const isDefinite = error !== undefined && !isSymptom(error);
  const given: Obstacle | undefined =
    error === undefined || (kind === 'timed-out' && !isDefinite)
      ? undefined
      : { type: 'error', text: error };
  const obstacle = strongerOf(attempt.obstacle, currentObstacle(run, attempt));
  const reason = kind === 'stopped' ? undefined : isDefinite ? given : (obstacle ?? given);
  // A write can fail while its client is still logging in.
  const isLogin = attempt.method === AuthService.Authenticate.path;
  const isWrite = write !== undefined || (isLogin && request.isSingleWrite);
  return {
    fact: { type: 'request-failed', label: request.label, kind, reason, isWrite },
    unsettled: kind === 'refused' || isDefinite ? undefined : write,
  };
}
