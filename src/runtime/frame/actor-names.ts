/** Resolves actor numbers and Raft IDs to display names. */

import { eventActor, type EventId, type NodeId } from '#base/brand.ts';
import { REQUEST_TERMINAL } from '#base/text/request-terminal.ts';

export interface ActorNames {
  /** Returns a member's or client's name, or its number if it has no name yet. */
  actorName(actor: number): string;
  /** Returns the name of the member with this Raft ID, or the ID in hex if it is unknown. */
  nodeName(id: NodeId): string;
  /** Returns the number of voters that a member knows now, or 0 if it knows none. */
  voterCount(actor: number): number;
  /** Highest actor number that belongs to a member. */
  readonly members: number;
  readonly heartbeatMicros: number;
  /** Set if a broken rule lets a leader commit an older term's entry by counting replicas. */
  readonly commitsOlderTerms?: boolean | undefined;
}

/** Formats an ID in hex, like etcdctl. */
export const idToHex = (id: NodeId): string => id.toString(16);

/** Returns the member on which an event occurred, or undefined for simulator and client events. */
export function memberOfEvent(actorNames: ActorNames, id: EventId): string | undefined {
  const actor = eventActor(id);
  return actor >= 1 && actor <= actorNames.members ? actorNames.actorName(actor) : undefined;
}

/** Returns a process's terminal. Terminal processes are named `TERMINAL/NUMBER`. */
export const terminalOf = (process: string): string =>
  process.slice(0, Math.max(0, process.lastIndexOf('/')));

/** Returns the number of a terminal's process, or 0 for any other process. */
export const processNumber = (process: string): number =>
  Number(/\/(\d+)$/.exec(process)?.[1] ?? 0);

export const isPanelProcess = (process: string): boolean =>
  process.startsWith(REQUEST_TERMINAL) && processNumber(process) > 0;
