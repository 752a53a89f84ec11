/**
 * Blind client retries. A request with an unknown outcome (a broken connection or a server timeout)
 * is resent to the same endpoint until it completes or is abandoned. etcd's own client does not do
 * this, because a write could be applied twice.
 */

import { KVService, LeaseService } from '#etcd/api/rpc.ts';
import { millis, type EventId } from '#base/brand.ts';
import type { SimEvent } from '#sim/state/event-queue.ts';
import type { ClientCall, ClientActor } from '#sim/state/client.ts';
import { toGrid } from '#sim/state/links.ts';
import { sendCallItem } from '#sim/network/sending.ts';
import { nowOf, routeTo, type SimState } from '#sim/state/sim-state.ts';

/** Delay before a retry. */
const PAUSE_MICROS = millis(100);
/** Maximum number of retries, for programs that never give up. */
const REPEATS_MAX = 1000;

const REPEATABLE: ReadonlySet<string> = new Set(
  [
    KVService.Range,
    KVService.Put,
    KVService.DeleteRange,
    KVService.Txn,
    LeaseService.LeaseGrant,
  ].map(({ path }) => path),
);

/** Returns whether a new request from this client may be retried. */
export const canRetryCall = (client: ClientActor, method: string): boolean =>
  client.retry === 'blind' && REPEATABLE.has(method);

/**
 * Schedules a retry after an unknown outcome, or after a retry was refused.
 * @returns whether a retry was scheduled, in which case the program is not notified
 */
export function scheduleCallRetry(
  core: SimState,
  client: ClientActor,
  call: ClientCall,
  cause: EventId,
): boolean {
  if (call.again === undefined || client.retry !== 'blind' || call.repeats >= REPEATS_MAX)
    return false;
  call.repeats++;
  call.state = 'opening';
  call.incarnation = 0;
  core.agenda.add(toGrid(core.now + PAUSE_MICROS), {
    type: 'call-retry',
    client: client.actor,
    call: call.call,
    cause,
  });
  return true;
}

/** Resends a call unless it was abandoned in the meantime. */
export function retryCall(
  core: SimState,
  client: ClientActor,
  item: Extract<SimEvent, { readonly type: 'call-retry' }>,
): void {
  const call = client.calls.get(item.call);
  if (call?.again === undefined) return;
  const { endpoint, again } = call;
  const event = client.events.emit('call-retried', nowOf(core), item.cause, {
    client: client.actor,
    call: call.call,
    endpoint,
  });
  const member = routeTo(core, endpoint);
  if (member !== 0) sendCallItem(core, client.actor, member, again, event);
}
