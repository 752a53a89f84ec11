/**
 * Real client ports in front of a {@link Lab}. Virtual time passes only while calls are served and when a recording
 * says so, so that a remaining TTL does not depend on how long this machine takes to start a program.
 */

import type { Lab } from '#node/conformance/etcd/lab.ts';
import type { Backend } from '#node/server/connection.ts';
import { MemberPorts } from '#node/server/ports/member-ports.ts';
import { ExternalClients } from '#sim/external-clients/clients.ts';
import { placesOf } from '#sim/external-clients/places.ts';

/** Virtual time that follows each input: enough for a write to be committed and answered. */
const SERVE_MICROS = 15_000;
const TICK_MILLIS = 20;
/** How much faster time passes for a client that only waits. */
const HURRY = 50;

/** Mutable; open until {@link LabPorts.close}. */
export class LabPorts {
  readonly #lab: Lab;
  readonly #clients = new ExternalClients();
  readonly #ports: MemberPorts;
  #failure: Error | undefined;
  #serving: NodeJS.Immediate | undefined;
  /** How often clients have sent something. */
  inputs = 0;
  /** How many connections have sent something. */
  connections = 0;

  constructor(lab: Lab) {
    this.#lab = lab;
    lab.sim.hear(this.#clients.listener);
    this.#ports = new MemberPorts(this.#backend(), (_port, error) => (this.#failure = error));
  }

  /** Opens the ports of the running members and closes the others. @throws Error if one is taken */
  async update(): Promise<void> {
    this.#ports.update(placesOf(this.#lab.sim));
    await this.#ports.opened();
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** Whether the cluster has been given all that was sent. */
  get isIdle(): boolean {
    return this.#serving === undefined;
  }

  /**
   * Waits for a command. While a call that it opened is unanswered, virtual time follows the wall clock.
   * @param mayHurry no client looks at the wall clock, so that time may run ahead of it
   */
  async during<T>(command: Promise<T>, mayHurry = false): Promise<T> {
    const openCalls = () =>
      [...this.#lab.sim.core.clients.values()].flatMap(({ calls }) => [...calls.values()]);
    const earlier = new Set(openCalls());
    const timer = setInterval(() => {
      for (
        let ticks = mayHurry ? HURRY : 1;
        ticks > 0 && openCalls().some((call) => !earlier.has(call));
        ticks--
      )
        this.#lab.pass(TICK_MILLIS * 1000);
    }, TICK_MILLIS);
    return command.finally(() => clearInterval(timer));
  }

  async close(): Promise<void> {
    await this.#ports.close();
    clearImmediate(this.#serving);
  }

  #backend(): Backend {
    return {
      connect: (about, listener) => {
        this.connections++;
        const line = this.#clients.connect(about, listener);
        return {
          send: (input) => {
            line.say(input);
            this.inputs++;
            this.#serving ??= setImmediate(() => this.#serve());
          },
          // Submitted with the next input.
          close: () => line.close(),
          isSilent: () => false,
        };
      },
      requestBytesMax: () => this.#lab.sim.options.maxRequestBytes,
    };
  }

  #serve(): void {
    this.#serving = undefined;
    this.#clients.submit(this.#lab.sim);
    this.#lab.pass(SERVE_MICROS);
  }
}
