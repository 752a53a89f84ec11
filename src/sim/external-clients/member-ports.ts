/** A local port on which a member listens for clients. */

import type { GatewayRelease } from '#etcd/api/json/gateway.ts';
import { gatewayOf } from '#etcd/server/contract/versions.ts';
import { hostPortOf } from '#base/text/host-ports.ts';
import { endpointOf } from '#base/text/member-urls.ts';
import { portLimitsOf, type PortLimits } from '#sim/external-clients/port-limits.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { routeTo } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

export interface MemberPlace {
  readonly port: number;
  readonly isFrozen: boolean;
  readonly process: PortProcess;
  readonly limits: PortLimits;
}

/** The process that listens on a port. */
export interface PortProcess {
  /** Unique within a run. */
  readonly id: number;
  readonly gateway: GatewayRelease;
}

/** A client URL inside the simulation, and the host port that leads to it. */
export interface MemberAddress {
  readonly url: string;
  readonly port: number;
}

const LOCAL_URL = /^http:\/\/(?:127\.0\.0\.1|localhost):(\d{1,5})\/?$/;

/**
 * Maps the client URLs of all members, including stopped ones, to host ports. A URL that several
 * members have used belongs to the one that started last.
 * @param first the host port of the first member
 */
export function addressesOf({ core }: Simulator, first: number): readonly MemberAddress[] {
  return core.slots.flatMap(({ actor, config }) =>
    [...new Set([...config.clientUrls, ...config.listenClientUrls])]
      .filter((url) => url.startsWith('http') && routeTo(core, endpointOf(url)) === actor)
      .map((url) => ({ url, port: hostPortOf(actor, first) })),
  );
}

/**
 * Returns the host ports on which a member accepts plain HTTP while it has a process.
 * @param first the host port of the first member; without it, the ports are the ones that the
 * member advertises
 */
export function hostPortsOf({ actor, config }: SimMember, first?: number): readonly number[] {
  if (first === undefined)
    return config.clientUrls
      .map((url) => Number(LOCAL_URL.exec(url)?.[1] ?? 0))
      .filter((port) => port > 0);
  return config.listenClientUrls.some((url) => url.startsWith('http://'))
    ? [hostPortOf(actor, first)]
    : [];
}

/**
 * Returns the {@link hostPortsOf} the members that have a process. etcd closes its client ports as
 * soon as it gets SIGTERM, before it transfers leadership.
 */
export function memberPortsOf(sim: Simulator, first?: number): readonly MemberPlace[] {
  const places = new Map<number, MemberPlace>();
  for (const slot of sim.core.slots) {
    if (slot.life !== 'up' && slot.life !== 'frozen') continue;
    if (slot.terminatedAs === slot.startedAs) continue;
    const process = { id: slot.startedAs, gateway: gatewayOf(slot.config) };
    const limits = portLimitsOf(slot.config);
    for (const port of hostPortsOf(slot, first))
      places.set(port, { port, isFrozen: slot.life === 'frozen', process, limits });
  }
  return [...places.values()];
}

/** Returns the ID of each member's last process that began a graceful shutdown. */
export const terminatedProcessesOf = ({ core }: Simulator): readonly number[] =>
  core.slots.flatMap(({ terminatedAs = 0 }) => (terminatedAs === 0 ? [] : [terminatedAs]));
