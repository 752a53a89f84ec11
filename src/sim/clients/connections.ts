/**
 * The part of gRPC's connection management that failover depends on. Handshakes and pings are not
 * sent as messages: their outcome is read from the member and the links, so they add nothing to the
 * trace until a connection breaks.
 */

import type { EventId } from '#base/brand.ts';
import { REQUEST_TERMINAL } from '#base/text/request-terminal.ts';
import type { ClientActor, ClientCall, Process } from '#sim/state/client.ts';
import type { SimEvent } from '#sim/state/event-queue.ts';
import { toGrid } from '#sim/state/links.ts';
import { routeTo, type SimState } from '#sim/state/sim-state.ts';
import type { ConnectionStates } from '#terminal/program.ts';

type Ping = Extract<SimEvent, { readonly type: 'call-ping' }>;

function connectionState(
  { slots, links }: SimState,
  client: number,
  member: number,
): ReturnType<ConnectionStates> {
  const slot = slots[member - 1];
  if (slot === undefined) return 'refused';
  if (slot.life === 'frozen' || links.isCut(client, member) || links.isCut(member, client))
    return 'silent';
  return slot.life === 'up' ? 'ready' : 'refused';
}

/**
 * Returns the state of a process's connections if it fails over. The Client panel's watch does not,
 * so that it shows the effect of a fault on the member that it names.
 */
export function connectionsOf(
  core: SimState,
  client: ClientActor,
  { name, argv }: Process,
): ConnectionStates | undefined {
  if (core.options.failover !== true || argv[0] !== 'etcdctl' || name.startsWith(REQUEST_TERMINAL))
    return undefined;
  return (endpoint) => connectionState(core, client.actor, routeTo(core, endpoint));
}

/** Schedules a call's next ping, if it has a keepalive. */
export function schedulePing(
  core: SimState,
  client: ClientActor,
  { call, keepalive }: ClientCall,
  cause: EventId,
): void {
  if (keepalive === undefined) return;
  const due = toGrid(keepalive.heardAt + keepalive.timeMicros / client.clock.rate);
  core.agenda.add(due, { type: 'call-ping', client: client.actor, call, cause });
}

/** Handles a keepalive that is due. Returns whether the connection is lost. */
export function hasPingFailed(
  core: SimState,
  client: ClientActor,
  call: ClientCall,
  ping: Ping,
): boolean {
  const { keepalive } = call;
  if (keepalive === undefined) return false;
  const { rate } = client.clock;
  if (core.now >= keepalive.heardAt + keepalive.timeMicros / rate) {
    if (connectionState(core, client.actor, call.member) === 'silent') {
      if (ping.pingedAt !== undefined && ping.pingedAt > keepalive.heardAt) return true;
      const due = toGrid(core.now + Math.max(1, keepalive.timeoutMicros / rate));
      core.agenda.add(due, { ...ping, pingedAt: core.now });
      return false;
    }
    keepalive.heardAt = core.now;
  }
  schedulePing(core, client, call, ping.cause);
  return false;
}
