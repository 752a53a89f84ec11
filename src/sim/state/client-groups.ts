/**
 * A client group is all connections of one user agent: `grpc-go` stands for `grpc-go-1`,
 * `grpc-go-2` and so on. A fault on a group also hits its template, a client that has the group's
 * name and never runs anything. Later connections copy their faults from it. Because the template
 * is an ordinary client, its faults are listed, healed and saved like any others.
 */

import type { ClientActor } from '#sim/state/client.ts';
import { findClient, type SimState } from '#sim/state/sim-state.ts';

/** Returns a client's name without its number, or undefined if it has no number. */
export const groupNameOf = (client: string): string | undefined => /^(.+)-\d+$/.exec(client)?.[1];

const isTemplate = ({ namesGroup, events }: ClientActor): boolean =>
  namesGroup === true && events.next <= 1;

/** Returns the names of the groups that have had a connection. */
export const groupNames = (core: SimState): readonly string[] =>
  [...core.clients.values()].flatMap(({ name, isExternal }) =>
    isExternal === true ? (groupNameOf(name) ?? []) : [],
  );

/** Returns a group's numbered clients, or none if the name does not stand for a group. */
export function clientsInGroup(core: SimState, group: string): readonly ClientActor[] {
  const namesake = findClient(core, group);
  if (namesake !== undefined && !isTemplate(namesake)) return [];
  const clients = [...core.clients.values()].filter(({ name }) => groupNameOf(name) === group);
  // Clients from older checkpoints lack the mark, but must count as they do in a replay.
  return clients.some(({ isExternal }) => isExternal === true) ? clients : [];
}

/** Returns whether a client is the template of a group that has had a connection. */
export const standsForGroup = (core: SimState, client: ClientActor): boolean =>
  isTemplate(client) && clientsInGroup(core, client.name).length > 0;

/** Returns the template of the group that a client's name belongs to, if there is one. */
export function templateFor(core: SimState, client: string): ClientActor | undefined {
  const group = groupNameOf(client);
  const template = group === undefined ? undefined : findClient(core, group);
  return template !== undefined && isTemplate(template) ? template : undefined;
}
