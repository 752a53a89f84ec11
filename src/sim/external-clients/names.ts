/**
 * Chooses the client that a connection belongs to. A world never forgets a client, because its
 * trace refers to it, so the names of closed connections are reused and only a limited number of
 * names is created.
 */

import { EXTERNAL_PROGRAM, type ClientActor } from '#sim/state/client.ts';
import { CLIENTS_MAX, type SimState } from '#sim/state/sim-state.ts';

/** The client of all connections for which no name is left. */
export const SHARED_CLIENT = 'other-programs';

const NAME_MAX = 40;
/** Leaves room for terminals and `play load`. */
const FIRST_NAMES_MAX = CLIENTS_MAX - 100;
/** Lower, so that one program with many connections leaves names for other programs. */
const FURTHER_NAMES_MAX = CLIENTS_MAX - 200;

/** Derives a client's name from a user agent: `grpc-go/1.26.0` becomes `grpc-go`. */
export function agentName(agent: string): string {
  const [product = ''] = agent.trim().split(/[/\s(]/, 1);
  const name = product.replaceAll(/[^A-Za-z0-9._-]/g, '-').replace(/^[^A-Za-z0-9]+/, '');
  return name === '' ? 'program' : name.slice(0, NAME_MAX);
}

/** The names that the open connections to one world use. */
export class ClientNames {
  readonly #inUse = new Set<string>();
  /**
   * The world's clients by name. A new name has no client until the world starts its first process.
   */
  readonly #clients = new Map<string, ClientActor | undefined>();
  #indexed = 0;

  /**
   * Returns the lowest free name for a user agent, such as `grpc-go-1`, or {@link SHARED_CLIENT}.
   */
  take(core: SimState, agent: string): string {
    if (this.#indexed < core.clients.size)
      for (const client of core.clients.values()) this.#clients.set(client.name, client);
    this.#indexed = core.clients.size;
    const kind = agentName(agent);
    for (let number = 1; ; number++) {
      const name = `${kind}-${number}`;
      if (this.#inUse.has(name) || core.slots.some((slot) => slot.name === name)) continue;
      if (!this.#clients.has(name)) {
        if (this.#clients.size >= (number === 1 ? FIRST_NAMES_MAX : FURTHER_NAMES_MAX))
          return SHARED_CLIENT;
        this.#clients.set(name, undefined);
      }
      const processes = Array.from(this.#clients.get(name)?.processes.values() ?? []);
      if (processes.some(({ argv }) => argv[0] !== EXTERNAL_PROGRAM)) continue;
      this.#inUse.add(name);
      return name;
    }
  }

  release(name: string): void {
    this.#inUse.delete(name);
  }
}
