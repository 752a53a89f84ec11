/** Passes the calls on this machine's ports to the current simulator, and its responses back. */

import { ExternalClients } from '#sim/external-clients/clients.ts';
import {
  addressesOf,
  memberPortsOf,
  terminatedProcessesOf,
} from '#sim/external-clients/member-ports.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { Backend, BackendListener } from '#node/server/connection.ts';
import type { CallInterceptor } from '#node/server/headless-setup.ts';
import { nativeBase64 } from '#node/server/native-encoders.ts';
import { withHostAddresses } from '#node/server/ports/host-addresses.ts';
import { MemberPorts } from '#node/server/ports/member-ports.ts';
import type { ServerTls } from '#node/server/tls/load.ts';

export interface ClientBridgeSetup {
  readonly hostPort: number | undefined;
  readonly tls: ServerTls | undefined;
  readonly warn: Backend['warn'];
  readonly interceptor: CallInterceptor | undefined;
  /** Called when there is input to submit. */
  readonly wake: () => void;
  /** Called when a port cannot be opened. */
  readonly failed: (port: number, error: Error) => void;
}

/** Mutable; outlives resets, so that ports and connections do too. */
export class ClientBridge {
  readonly ports: MemberPorts;
  readonly scheme: 'http' | 'https';
  readonly #setup: ClientBridgeSetup;
  readonly #listeners = new Set<BackendListener>();
  #clients = new ExternalClients(nativeBase64);
  /** The run that the ports reflect. During a reset, this is still the previous one. */
  #sim: Simulator | undefined;
  /** The state that the ports reflect. It is compared after every step, and rarely changes. */
  #members: readonly Pick<SimMember, 'life' | 'config' | 'terminatedAs'>[] = [];

  constructor(setup: ClientBridgeSetup) {
    this.#setup = setup;
    const { hostPort, tls } = setup;
    this.scheme = tls === undefined ? 'http' : 'https';
    const direct = this.#backend();
    const backend = withHostAddresses(
      setup.interceptor?.wrap(direct, setup.wake) ?? direct,
      () =>
        this.#sim === undefined || hostPort === undefined ? [] : addressesOf(this.#sim, hostPort),
      this.scheme,
    );
    this.ports = new MemberPorts(backend, setup.failed, tls);
  }

  get sim(): Simulator | undefined {
    return this.#sim;
  }

  /** The clients of the current run. */
  get clients(): ExternalClients {
    return this.#clients;
  }

  /** Opens, closes and freezes ports to match the members. */
  update(sim: Simulator): void {
    const { slots } = sim.core;
    const isSame =
      sim === this.#sim &&
      slots.length === this.#members.length &&
      slots.every(
        ({ life, config, terminatedAs }, i) =>
          life === this.#members[i]?.life &&
          config === this.#members[i].config &&
          terminatedAs === this.#members[i].terminatedAs,
      );
    if (isSame) return this.ports.flush();
    this.#sim = sim;
    this.#members = slots.map(({ life, config, terminatedAs = 0 }) => ({
      life,
      config,
      terminatedAs,
    }));
    this.ports.update(memberPortsOf(sim, this.#setup.hostPort), terminatedProcessesOf(sim));
  }

  /** Closes all ports and connections, because a different cluster is starting. */
  disconnect(): void {
    this.#clients = new ExternalClients(nativeBase64);
    this.#members = [];
    this.ports.update([]);
  }

  /** Ends all open calls but keeps the connections. Their next calls go to the next run. */
  reset(): void {
    this.#clients = new ExternalClients(nativeBase64);
    const listeners = [...this.#listeners];
    this.#listeners.clear();
    for (const listener of listeners) listener.reset?.();
  }

  #backend(): Backend {
    const { wake, warn } = this.#setup;
    return {
      warn,
      connect: (about, listener) => {
        const line = this.#clients.connect(about, listener);
        this.#listeners.add(listener);
        return {
          send: (input) => {
            line.say(input);
            wake();
          },
          close: () => {
            this.#listeners.delete(listener);
            line.close();
            wake();
          },
          isSilent: () => this.#sim !== undefined && line.isSilent(this.#sim),
        };
      },
    };
  }
}
