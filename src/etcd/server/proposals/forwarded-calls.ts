/**
 * Calls that a member forwards to the leader's peer HTTP port (lease requests and promotions). etcd
 * waits for each HTTP request to end, even if a new leader is elected in the meantime. A frozen or
 * partitioned leader therefore holds the call until it times out. Only an error response or a
 * broken connection leads to another attempt.
 */

import { NO_NODE, simTime, type EventId, type NodeId, type SimTime } from '#base/brand.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import { coreOf, requestTimeoutMicros, type ServerState } from '#etcd/server/state/server-state.ts';
import type { ForwardedCall } from '#etcd/server/state/waits.ts';

/** etcd's pause after a failed renewal, in µs. It retries the other calls without a pause. */
const RETRY_MICROS = 50_000;

export const isSameCall = (a: CallId, b: CallId): boolean =>
  a.client === b.client && a.call === b.call;

/** Returns the deadline of a request that starts now. */
export const forwardDeadline = (server: ServerState): SimTime =>
  simTime(server.out.now + requestTimeoutMicros(server));

/** Returns a call's oldest unanswered request. */
export const firstForwarded = (server: ServerState, id: CallId): ForwardedCall | undefined =>
  server.forwarded.find(({ call }) => isSameCall(call, id));

export function removeForwarded(server: ServerState, waiting: ForwardedCall): void {
  server.forwarded.splice(server.forwarded.indexOf(waiting), 1);
}

/** Drops all of a call's unanswered requests. */
export function dropForwarded(server: ServerState, id: CallId): void {
  for (const waiting of server.forwarded.filter(({ call }) => isSameCall(call, id)))
    removeForwarded(server, waiting);
}

export function retryLater(
  server: ServerState,
  waiting: ForwardedCall,
  micros = RETRY_MICROS,
): void {
  waiting.sentTo = undefined;
  waiting.retryAt = simTime(server.out.now + micros);
}

/**
 * Returns the leader to send a request to now, or schedules another attempt. Without a leader, etcd
 * looks again once per election timeout (waitLeader).
 */
export function chooseLeader(server: ServerState, waiting: ForwardedCall): NodeId | undefined {
  const { lead } = coreOf(server);
  if (lead === NO_NODE) retryLater(server, waiting, server.config.electionMicros);
  else if (lead === server.self) retryLater(server, waiting);
  else waiting.sentTo = lead;
  return waiting.sentTo;
}

/** Fails the attempts whose connection was refused or has broken. */
export function onLeaderUnreachable(server: ServerState, peer: NodeId): void {
  for (const waiting of server.forwarded) if (waiting.sentTo === peer) retryLater(server, waiting);
}

/** Times out overdue calls, and returns the requests that are due for another attempt. */
export function takeDueForwarded(server: ServerState, cause: EventId): readonly ForwardedCall[] {
  const { now } = server.out;
  for (const late of server.forwarded.filter(({ deadline }) => deadline <= now)) {
    const hasNoLeader = late.retryAt !== undefined && coreOf(server).lead === NO_NODE;
    dropForwarded(server, late.call);
    fail(server, late.call, hasNoLeader ? ERRORS.NoLeader : ERRORS.Timeout, cause);
  }
  const due = server.forwarded.filter(({ retryAt }) => retryAt !== undefined && retryAt <= now);
  for (const waiting of due) waiting.retryAt = undefined;
  return due;
}

/** Returns the time of the next attempt or timeout, if any. */
export function nextForwardTimer({ forwarded }: ServerState): SimTime | undefined {
  let at = Infinity;
  for (const { deadline, retryAt = deadline } of forwarded) at = Math.min(at, deadline, retryAt);
  return at === Infinity ? undefined : simTime(at);
}
