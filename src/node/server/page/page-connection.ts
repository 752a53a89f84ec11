/**
 * WebSocket that connects this machine's client ports to the tab running the cluster. Only the
 * newest tab stays connected.
 */

import { randomBytes } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';

import { WebSocketServer, type WebSocket } from 'ws';

import { hostPortsFrom } from '#base/text/host-ports.ts';
import type { MemberAddress, MemberPlace } from '#sim/external-clients/member-ports.ts';
import { readFromTab, textToTab, type FromTab, type ToTab } from '#sim/external-clients/wire.ts';
import type { ExternalListener } from '#sim/external-clients/clients.ts';
import { encodeExternalInput } from '#sim/external-clients/input.ts';
import type { Backend } from '#node/server/connection.ts';
import { checkPageAccess } from '#node/server/page/access.ts';
import { withHostAddresses } from '#node/server/ports/host-addresses.ts';
import { MemberPorts } from '#node/server/ports/member-ports.ts';

/** Close code for a tab that was replaced by a newer one and must not reconnect. */
const REPLACED = 4001;
const MALFORMED = 1007;
/**
 * Fits a base64-encoded response of 64 MiB, the largest that a member can be configured to send.
 */
const MESSAGE_BYTES_MAX = 96 * 1024 * 1024;

export interface PageConnectionEvents {
  /** Reports the currently open ports, excluding those in use by another program. */
  opened(ports: readonly number[]): void;
  failed(port: number, error: Error): void;
  /** The page asked for ports outside of `--client-port`, which stay closed. */
  refused(ports: readonly number[]): void;
}

/** Mutable; open until {@link PageConnection.close}. */
export class PageConnection {
  readonly secret = randomBytes(16).toString('hex');
  readonly #server = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES_MAX });
  readonly #ports: MemberPorts;
  readonly #events: PageConnectionEvents;
  readonly #listeners = new Map<number, ExternalListener>();
  readonly #allowed: readonly number[];
  #addresses: readonly MemberAddress[] = [];
  #tab: WebSocket | undefined;
  #silent: ReadonlySet<number> = new Set();
  #next = 1;
  #unsent: ToTab[] = [];
  #reported = '';

  /** @param clientPort the host port of the first member */
  constructor(events: PageConnectionEvents, clientPort: number) {
    this.#allowed = hostPortsFrom(clientPort);
    this.#events = events;
    const backend = withHostAddresses(this.#backend(), () => this.#addresses);
    this.#ports = new MemberPorts(backend, (port, error) => events.failed(port, error));
  }

  /** Accepts a page's WebSocket, or responds with the reason for rejecting it. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const refusal = checkPageAccess(request, this.secret);
    if (refusal === undefined) {
      this.#server.handleUpgrade(request, socket, head, (tab) => this.#accept(tab));
      return;
    }
    const body = `${refusal.message}\n`;
    const headers = `Content-Type: text/plain\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close`;
    socket.end(`HTTP/1.1 ${refusal.status}\r\n${headers}\r\n\r\n${body}`, () => socket.destroy());
  }

  /** Closes the tab's connection and all client connections. */
  async close(): Promise<void> {
    this.#tab?.terminate();
    this.#server.close();
    await this.#ports.close();
  }

  #accept(tab: WebSocket): void {
    this.#closeAll();
    this.#tab?.close(REPLACED, 'another tab has the ports now');
    this.#tab = tab;
    tab.on('message', (data, isBinary) => {
      if (this.#tab !== tab) return;
      // By default, ws delivers each message as a single Buffer.
      const messages =
        isBinary || !Buffer.isBuffer(data) ? undefined : readFromTab(data.toString());
      if (messages === undefined) tab.close(MALFORMED, 'not understood');
      else for (const message of messages) this.#receive(message);
    });
    tab.on('error', () => tab.terminate());
    tab.on('close', () => {
      if (this.#tab !== tab) return;
      this.#tab = undefined;
      this.#closeAll();
    });
  }

  /** Closes all connections and ports, since there is no cluster without a tab. */
  #closeAll(): void {
    this.#unsent = [];
    for (const listener of Array.from(this.#listeners.values())) listener.ended();
    this.#listeners.clear();
    this.#update([]);
  }

  #receive(message: FromTab): void {
    switch (message.tell) {
      case 'call':
        this.#listeners.get(message.connection)?.call(message.call, message.event);
        return;
      case 'ended': {
        const listener = this.#listeners.get(message.connection);
        this.#listeners.delete(message.connection);
        listener?.ended(message.refusal);
        return;
      }
      case 'members': {
        this.#silent = new Set(message.silent);
        this.#addresses = message.addresses;
        this.#update(message.places, message.terminated);
      }
    }
  }

  #update(places: readonly MemberPlace[], terminated?: readonly number[]): void {
    this.#ports.update(
      places.filter(({ port }) => this.#allowed.includes(port)),
      terminated,
    );
    const ports = places.map(({ port }) => port);
    if (ports.join() === this.#reported) return;
    this.#reported = ports.join();
    const refused = ports.filter((port) => !this.#allowed.includes(port));
    if (refused.length > 0) this.#events.refused(refused);
    void this.#ports.opened().then((open) => this.#events.opened(open));
  }

  #send(message: ToTab): void {
    this.#unsent.push(message);
    if (this.#unsent.length > 1) return;
    setImmediate(() => {
      if (this.#unsent.length > 0) this.#tab?.send(textToTab(this.#unsent));
      this.#unsent = [];
    });
  }

  #backend(): Backend {
    return {
      connect: (about, listener) => {
        const connection = this.#next++;
        this.#listeners.set(connection, listener);
        this.#send({ do: 'connect', connection, ...about });
        return {
          send: (input) => this.#send({ do: 'say', connection, line: encodeExternalInput(input) }),
          close: () => {
            if (this.#listeners.delete(connection)) this.#send({ do: 'close', connection });
          },
          isSilent: () => this.#silent.has(connection),
        };
      },
    };
  }
}
