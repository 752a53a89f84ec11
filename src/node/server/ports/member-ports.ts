/**
 * Client ports of all members. Each is open at the member's advertised address while its process
 * exists.
 */

import type { MemberPlace, PortProcess } from '#sim/external-clients/member-ports.ts';
import type { Backend } from '#node/server/connection.ts';
import { MemberPort } from '#node/server/ports/member-port.ts';
import type { ServerTls } from '#node/server/tls/load.ts';

/** Mutable; open until {@link MemberPorts.close}. */
export class MemberPorts {
  readonly #backend: Backend;
  readonly #failed: (port: number, error: Error) => void;
  readonly #tls: ServerTls | undefined;
  readonly #ports = new Map<number, Promise<MemberPort | undefined>>();
  readonly #open = new Map<number, MemberPort>();
  /** Ports that are being closed. */
  readonly #closing = new Map<number, Promise<void>>();
  /** Ports that have stopped listening, but whose connections are still ending. */
  readonly #draining = new Map<MemberPort, Promise<void>>();
  #places: readonly MemberPlace[] = [];

  /** @param failed called when a port cannot be opened */
  constructor(backend: Backend, failed: (port: number, error: Error) => void, tls?: ServerTls) {
    this.#tls = tls;
    this.#backend = backend;
    this.#failed = failed;
  }

  /**
   * Opens, closes and freezes ports to match the members.
   * @param terminated the IDs of processes whose ports close gracefully
   */
  update(places: readonly MemberPlace[], terminated: readonly number[] = []): void {
    for (const { port, process } of this.#places)
      if (terminated.includes(process.id)) this.#shutDown(port, process);
    this.#places = places;
    for (const port of Array.from(this.#ports.keys()))
      if (!places.some((place) => place.port === port)) void this.#closePort(port);
    for (const { port, isFrozen, limits } of places) {
      if (!this.#ports.has(port)) this.#ports.set(port, this.#listen(port));
      this.#open.get(port)?.update(isFrozen, limits);
    }
  }

  /** Sends the held output of connections that are no longer silent. */
  flush(): void {
    for (const port of this.#open.values()) port.flush();
  }

  /**
   * Waits until every port has opened or failed.
   * @returns the open ports
   */
  async opened(): Promise<readonly number[]> {
    const ports = await Promise.all(this.#ports.values());
    return ports.flatMap((open) => open?.port ?? []).toSorted((a, b) => a - b);
  }

  /** Closes all ports gracefully, and waits until their connections have ended. */
  async shutDown(): Promise<void> {
    this.update(
      [],
      this.#places.map(({ process }) => process.id),
    );
    await Promise.all(this.#draining.values());
  }

  /** Closes all ports and their connections. */
  async close(): Promise<void> {
    for (const port of this.#draining.keys()) void port.close();
    await Promise.all(Array.from(this.#ports.keys(), (port) => this.#closePort(port)));
    await Promise.all([...this.#closing.values(), ...this.#draining.values()]);
  }

  /** The port is free at once, so the next process does not have to wait for the connections. */
  #shutDown(port: number, { gateway }: PortProcess): void {
    const open = this.#open.get(port);
    if (open === undefined) return;
    this.#open.delete(port);
    this.#ports.delete(port);
    this.#draining.set(
      open,
      open.shutDown(gateway).then(() => void this.#draining.delete(open)),
    );
  }

  async #listen(port: number): Promise<MemberPort | undefined> {
    await this.#closing.get(port);
    try {
      const opened = await MemberPort.listen(port, this.#backend, undefined, this.#tls);
      this.#open.set(port, opened);
      const place = this.#places.find((each) => each.port === port);
      opened.update(place?.isFrozen === true, place?.limits);
      return opened;
    } catch (error) {
      this.#failed(port, error instanceof Error ? error : new Error(String(error)));
      return undefined;
    }
  }

  #closePort(port: number): Promise<void> {
    const opening = this.#ports.get(port);
    this.#ports.delete(port);
    const open = this.#open.get(port);
    this.#open.delete(port);
    // Close an open port synchronously, so that it refuses connections right away.
    const closed = (
      open === undefined
        ? (opening?.then((later) => later?.close()) ?? Promise.resolve())
        : open.close()
    ).then(() => {
      this.#open.delete(port);
      if (this.#closing.get(port) === closed) this.#closing.delete(port);
    });
    this.#closing.set(port, closed);
    return closed;
  }
}
