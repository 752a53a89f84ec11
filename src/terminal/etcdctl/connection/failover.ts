/**
 * Rules for a client with several endpoints. testdata/etcd/failover.txt has the results of real
 * etcdctl that they reproduce.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { LeaseService, WatchService } from '#etcd/api/rpc.ts';
import { isLearnerError } from '#terminal/etcdctl/connection/client.ts';
import type { RunnerState } from '#terminal/etcdctl/connection/run-state.ts';
import type { CommandLine } from '#terminal/etcdctl/script.ts';
import type { ConnectionStates, Keepalive } from '#terminal/program.ts';

/** gRPC raises a shorter keepalive time to this. */
const KEEPALIVE_TIME_MIN_MICROS = 10 * MICROS_PER_SECOND;
/** gRPC's default, which applies to `--keepalive-timeout=0`. */
const KEEPALIVE_TIMEOUT_MICROS = 20 * MICROS_PER_SECOND;

/**
 * Returns the index of the endpoint to call. gRPC only uses connections that have completed their
 * handshake, so a silent endpoint is skipped in favor of a ready one, and never sees the request.
 */
export function readyIndex(
  endpoints: readonly string[],
  index: number,
  states: ConnectionStates | undefined,
): number {
  return states?.(endpoints[index] ?? '') === 'silent'
    ? firstReady(endpoints, index, states)
    : index;
}

/** Returns the index of the first ready endpoint from `index` on, or `index` if there is none. */
export function firstReady(
  endpoints: readonly string[],
  index: number,
  states: ConnectionStates,
): number {
  const inTurn = endpoints.map((_, offset) => (index + offset) % endpoints.length);
  return inTurn.find((each) => states(endpoints[each] ?? '') === 'ready') ?? index;
}

/** Returns the keepalive settings of a call, unless `--keepalive-time` turns pings off. */
export function keepaliveOf({ flags }: CommandLine): { readonly keepalive?: Keepalive } {
  const time = Number(flags['keepalive-time'] ?? 0) / 1000;
  const timeout = Number(flags['keepalive-timeout'] ?? 0) / 1000;
  if (time <= 0) return {};
  return {
    keepalive: {
      timeMicros: Math.max(time, KEEPALIVE_TIME_MIN_MICROS),
      timeoutMicros: timeout === 0 ? KEEPALIVE_TIMEOUT_MICROS : timeout,
    },
  };
}

/** Returns whether a stream renews a lease continuously. */
const renewsLease = ({ flags }: CommandLine, method: string): boolean =>
  method === LeaseService.LeaseKeepAlive.path && flags['once'] !== true;

/**
 * Returns whether a stream ends when its member has no leader. In the real client, keep-alives and
 * `etcdctl watch` do, but the watches of `lock` and `elect` do not. The exceptions keep the traces
 * of released runs.
 */
export function requiresLeader(state: RunnerState, method: string, failsOver: boolean): boolean {
  if (method !== WatchService.Watch.path) return failsOver && renewsLease(state, method);
  const isLock = state.phase.startsWith('lock ');
  return hasCorrection(state.start, 'waitForTurn')
    ? !isLock && !state.phase.startsWith('elect ')
    : !(failsOver && isLock);
}

/** Returns whether a stream ended with an error that makes it move to the next endpoint. */
export function isRejectedStream(
  line: CommandLine,
  method: string,
  error: ApiError | undefined,
): boolean {
  if (error === undefined) return false;
  if (isLearnerError(error))
    return method === WatchService.Watch.path || method === LeaseService.LeaseKeepAlive.path;
  return renewsLease(line, method) && error.message === ERRORS.NoLeader.message;
}

/** Returns whether `lease keep-alive --once` reports a rejection, having no other member to try. */
export const givesUp = (
  { start, flags }: CommandLine,
  endpoints: readonly string[],
  states: ConnectionStates,
): boolean =>
  start.clientRetries === true &&
  flags['once'] === true &&
  endpoints.filter((each) => states(each) === 'ready').length < 2;
