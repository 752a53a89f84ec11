/** Who is who in a run: names by actor number and by id, as the page shows them. */

import { eventActor, type EventId, type NodeId } from '#base/brand.ts';

export interface ActorNames {
  /** Name of a member or client; its number if it has none yet. */
  actorName(actor: number): string;
  /** Name of a member by its Raft id; hex if it is not known. */
  nodeName(id: NodeId): string;
  /** A member's number is at most this. */
  readonly members: number;
  readonly heartbeatMicros: number;
}

/** Hex, as etcdctl prints ids. */
export const idToHex = (id: NodeId): string => id.toString(16);

/** The member that an event happened at; undefined for the world and for clients. */
export function memberOfEvent(actorNames: ActorNames, id: EventId): string | undefined {
  const actor = eventActor(id);
  return actor >= 1 && actor <= actorNames.members ? actorNames.actorName(actor) : undefined;
}

/** Processes of terminals are named `TERMINAL/NUMBER`. */
export const terminalOf = (process: string): string =>
  process.slice(0, Math.max(0, process.lastIndexOf('/')));
