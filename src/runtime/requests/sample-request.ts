/** Looks up what is in a running request's way, and reports it if no timeout will. */

import { millis } from '#base/brand.ts';
import { WatchService } from '#etcd/api/rpc.ts';
import type { Obstacle } from '#protocol/request-record.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { isStreamCall } from '#runtime/frame/stream-calls.ts';
import { currentObstacle, type Attempt } from '#runtime/requests/attempt.ts';
import { isDelay, isolationOf, strongerOf } from '#runtime/requests/obstacle.ts';
import { SAMPLE_MICROS, type RunningRequest } from '#runtime/requests/running-request.ts';

/** A shorter wait is not reported, so that moving on to another member goes without saying. */
const WAIT_MICROS = millis(200);

interface WaitReport {
  readonly type: 'request-waiting' | 'request-resumed';
  readonly reason: Obstacle | undefined;
  readonly isQuiet: boolean;
}

function isReported({ wait, attempts }: RunningRequest, obstacle: Obstacle): boolean {
  if (wait?.state.type !== 'blocked') return false;
  const shown = wait.state.obstacle;
  // A request with several endpoints tries those that are down in turn.
  if (attempts.length > 1 && shown.type === 'down' && obstacle.type === 'down') return true;
  return JSON.stringify(shown) === JSON.stringify(obstacle);
}

function block(request: RunningRequest, obstacle: Obstacle, now: number): WaitReport | undefined {
  const wait = (request.wait ??= { since: now, state: { type: 'unreported' } });
  const isLong = now >= wait.since + WAIT_MICROS;
  if (!isLong && obstacle.type !== 'frozen' && obstacle.type !== 'unreachable') return undefined;
  // The caption is narrating the fault that broke an open stream, and must not be interrupted.
  const isNews = isLong && request.hasConnected !== true && wait.listed === undefined;
  if (!isNews && isReported(request, obstacle)) return undefined;
  wait.state = { type: 'blocked', obstacle };
  if (isNews) wait.listed = obstacle;
  return { type: 'request-waiting', reason: obstacle, isQuiet: !isNews };
}

function awaitRetry({ wait, attempts }: RunningRequest): WaitReport | undefined {
  if (wait?.state.type !== 'blocked' || attempts.length > 1) return undefined;
  wait.state = { type: 'retrying' };
  return { type: 'request-waiting', reason: undefined, isQuiet: true };
}

function resume(request: RunningRequest): WaitReport | undefined {
  const { wait } = request;
  [request.wait, request.hasConnected] = [undefined, true];
  if (wait === undefined || wait.state.type === 'unreported') return undefined;
  return { type: 'request-resumed', reason: wait.listed, isQuiet: wait.listed === undefined };
}

/** Notes at once that an open watch receives nothing. The caption is narrating the fault. */
function starve(request: RunningRequest, obstacle: Obstacle, now: number): WaitReport | undefined {
  if (request.hasConnected !== true || request.wait?.listed !== undefined) {
    const resumed = resume(request);
    if (resumed?.isQuiet === false) return resumed;
  }
  if (isReported(request, obstacle)) return undefined;
  request.wait = { since: now, state: { type: 'blocked', obstacle } };
  return { type: 'request-waiting', reason: obstacle, isQuiet: true };
}

/** Updates a request and its latest attempt after a step. Returns any change to its record. */
export function sampleRequest(
  run: ReadableRun,
  process: string,
  request: RunningRequest,
  attempt: Attempt,
): WaitReport | undefined {
  const { core, now } = run.sim;
  const isStream = isStreamCall(attempt.method ?? '');
  const isOpen = attempt.stage === 'answering' && attempt.end === undefined;
  // No further step may follow a fault, so a stream's cheap look-up is made after each one.
  const isDue = now >= request.sampledAt + SAMPLE_MICROS;
  if (!isDue && !(isStream && (!attempt.needsQuorum || request.wait))) return undefined;
  if (isDue) request.sampledAt = now;
  const found = currentObstacle(run, attempt);
  // An old fault does not explain a failure of a stream that has worked since.
  attempt.obstacle = isOpen ? found : strongerOf(attempt.obstacle, found);
  const timers = core.clients.get(attempt.client)?.processes.get(process)?.timers;
  if (!isStream && request.hasNoTimeout !== true && timers?.size !== 0) return undefined;
  if (found !== undefined && !isDelay(found)) return block(request, found, now);
  if (!isOpen) return awaitRetry(request);
  const member = core.slots[attempt.member - 1];
  const isWatch = attempt.method === WatchService.Watch.path;
  const isolation = isWatch && member !== undefined ? isolationOf(core, member) : undefined;
  return isolation === undefined ? resume(request) : starve(request, isolation, now);
}
