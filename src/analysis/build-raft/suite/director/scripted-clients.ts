/**
 * Clients whose every attempt is placed by a scenario. A client may wait longer or shorter than its
 * 1 s timeout here, which members cannot distinguish from a fast or slow clock of their own.
 */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { unusedClient } from '#analysis/build-raft/suite/clients.ts';
import type { Operation } from '#protocol/build-raft/handler.ts';

export interface Ticket {
  readonly client: string;
  /** The event that began the request, unless the run had ended. */
  readonly invokedBy: number | undefined;
}

/** The longest delay of a reply on a healthy link. */
const REPLY_MS = 10;

export class ScriptedClients {
  private readonly simulation: Simulation;
  /** Every request so far, oldest first. */
  readonly tickets: Ticket[] = [];
  readonly #latest = new Map<string, Ticket>();

  /** Takes over the clients of a cluster that has a past. */
  constructor(simulation: Simulation) {
    this.simulation = simulation;
    for (const event of simulation.cluster.events)
      if (event.type === 'invoke') this.#record(event.request.clientId, event.id);
  }

  /** The requests that clients are waiting for, once the replies in flight have arrived. */
  pending(): Ticket[] {
    this.simulation.run(REPLY_MS);
    const { cluster } = this.simulation;
    return [...this.#latest.values()].filter(
      ({ client }) => cluster.pendingRequest(client) !== undefined,
    );
  }

  /** Returns a write with a new value. Appends to one key show every lost or repeated write. */
  nextWrite(type: 'put' | 'append' = 'append'): Operation {
    const count = this.tickets.length + 1;
    if (this.simulation.cluster.step < 5) return { type: 'put', key: 'x', value: `${count}` };
    return { type, key: 'x', value: `${count};` };
  }

  /** Sends a new request from the first client that is idle, or from a new client. */
  send(member: Member, operation: Operation): Ticket {
    const busy = this.pending();
    const idle = [...this.#latest.values()].find((ticket) => !busy.includes(ticket));
    const client = idle?.client ?? unusedClient(this.#latest);
    const invokedBy = this.simulation.perform({ type: 'invoke', client, operation })?.id;
    const ticket = this.#record(client, invokedBy);
    this.deliver(ticket, member);
    return ticket;
  }

  /** Delivers an attempt. A retry, or a late copy of a finished request, is for step 5 only. */
  deliver({ invokedBy }: Ticket, { id }: Member): void {
    if (invokedBy !== undefined)
      this.simulation.perform({ type: 'request', member: id, sentBy: invokedBy });
  }

  /** Loses all replies to a client, or stops doing so. */
  setDeaf({ client }: Ticket, isDeaf: boolean): void {
    const { cluster, network } = this.simulation;
    this.simulation.run(REPLY_MS);
    for (const id of cluster.ids) network.setLink(id, client, { mode: isDeaf ? 'cut' : 'open' });
  }

  #record(client: string, invokedBy: number | undefined): Ticket {
    const ticket = { client, invokedBy };
    this.tickets.push(ticket);
    this.#latest.set(client, ticket);
    return ticket;
  }
}
