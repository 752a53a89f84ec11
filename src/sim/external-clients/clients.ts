/**
 * Programs that run outside of the simulation, as clients of the world. Whoever holds their connections (a server with
 * real ports) says here what comes on them and hears what goes back. A connection becomes a process of a client that is
 * named by the program's user agent: `grpc-go-1`. The next connection of the same kind takes the name when this one has
 * ended, so that one program keeps its name, and the faults that lie on it, when it dials again.
 */

import type { CallEvent } from '#terminal/program.ts';
import type { SimCommand } from '#terminal/sim-command.ts';
import { externalLine, type ExternalInput } from '#sim/external-clients/input.ts';
import { ClientNames } from '#sim/external-clients/names.ts';
import { EXTERNAL_PROGRAM } from '#sim/external-clients/program.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { findClient, routeTo, type SimState, type SimListener } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** What is known of a connection when it says something for the first time. */
export interface ExternalConnection {
  /** As the member tells its clients: `127.0.0.1:2379`. */
  readonly endpoint: string;
  /** The header `user-agent`. */
  readonly agent: string;
  /** The other end: `127.0.0.1:51234`. */
  readonly address: string;
}

/** What a connection hears. */
export interface ExternalListener {
  call(call: number, event: CallEvent): void;
  /** Its process was ended: the connection is gone. @param refusal the limit that ended it, if one did */
  ended(refusal?: string): void;
}

interface Connection extends ExternalConnection {
  readonly listener: ExternalListener;
  /** Empty until the world has a process for it. */
  process: string;
  client: string;
  /** Caches the client of that name. */
  actor?: ClientActor | undefined;
  /** Lines that the world has not been given. */
  lines: string[];
  /** Their total length. */
  pendingBytes: number;
  isClosed: boolean;
}

interface OpenCall {
  readonly connection: Connection;
  readonly call: number;
}

/** Input of one connection that may wait while time stands or its client is frozen. */
const PENDING_MIB_MAX = 128;
/** What one command says; a longer message comes in several. */
const DATA_MAX = 1024 * 1024;

/** What is said, in the pieces that a command takes. */
function piecesOf(lines: readonly string[]): readonly string[] {
  const all = lines.join('');
  // A line is ASCII but for what a client names in its headers, and those are no characters of two halves.
  return Array.from({ length: Math.max(1, Math.ceil(all.length / DATA_MAX)) }, (_, i) =>
    all.slice(i * DATA_MAX, (i + 1) * DATA_MAX),
  );
}

/** Mutable; one for a world. */
export class ExternalClients {
  readonly #connections = new Set<Connection>();
  /** Connections with input to submit, or that have closed. Idle connections cost nothing. */
  readonly #waiting = new Set<Connection>();
  readonly #names = new ClientNames();
  /** By the processes that stand for them. */
  readonly #byProcess = new Map<string, Connection>();
  /** By client and call of the world. */
  readonly #calls = new Map<string, OpenCall>();
  #begun = 0;
  /** Processes that stand for nobody any more. */
  #abandoned: readonly string[] = [];

  /** What the world must tell. */
  readonly listener: Pick<Required<SimListener>, 'call' | 'exited'> = {
    call: (client, number, event) => {
      const key = `${client.actor}/${number}`;
      if (event.type === 'open') {
        const connection = this.#byProcess.get(event.process);
        const call = client.calls.get(number)?.programCall;
        if (connection !== undefined && call !== undefined)
          this.#calls.set(key, { connection, call });
        return;
      }
      const open = this.#calls.get(key);
      if (open === undefined || event.type === 'send') return;
      const isOver =
        event.type !== 'message' &&
        event.type !== 'http-head' &&
        !(event.type === 'http-body' && !event.last);
      if (isOver) this.#calls.delete(key);
      if (event.type !== 'cancel') open.connection.listener.call(open.call, event);
    },
    exited: (process) => {
      const connection = this.#byProcess.get(process);
      this.#byProcess.delete(process);
      if (connection === undefined || !this.#forget(connection)) return;
      if (!connection.isClosed) connection.listener.ended();
    },
  };

  /** The world goes on without the programs that its processes stand for, such as after a reload: these are to end. */
  abandon(processes: readonly string[]): void {
    this.#abandoned = processes;
  }

  /** Whether the world is to be given something. */
  get isWaiting(): boolean {
    return this.#abandoned.length > 0 || this.#waiting.size > 0;
  }

  /** Whether somebody has said something that the world has not been given. */
  get hasAsked(): boolean {
    for (const { lines, isClosed } of this.#waiting) if (lines.length > 0 && !isClosed) return true;
    return false;
  }

  /** A connection that says something for the first time. */
  connect(about: ExternalConnection, listener: ExternalListener): ExternalLine {
    const connection: Connection = {
      ...about,
      listener,
      process: '',
      client: '',
      lines: [],
      pendingBytes: 0,
      isClosed: false,
    };
    this.#connections.add(connection);
    return {
      say: (input) => {
        if (connection.isClosed || !this.#connections.has(connection)) return;
        this.#waiting.add(connection);
        if (connection.pendingBytes > PENDING_MIB_MAX * 1024 * 1024) {
          connection.lines = [];
          connection.isClosed = true;
          listener.ended(
            `more than ${PENDING_MIB_MAX} MiB of this connection's requests are waiting for the cluster`,
          );
          return;
        }
        const line = externalLine(input);
        connection.lines.push(line);
        connection.pendingBytes += line.length;
      },
      close: () => {
        connection.isClosed = true;
        if (this.#connections.has(connection)) this.#waiting.add(connection);
      },
      isSilent: (sim) => isCut(sim.core, connection),
    };
  }

  /**
   * Gives the world what was said since: one command for each connection. What a frozen client says waits.
   * @returns why something was refused
   */
  submit(sim: Simulator): readonly string[] {
    const refusals: string[] = [];
    for (const process of this.#abandoned) sim.submit({ type: 'signal', process, signal: 'KILL' });
    this.#abandoned = [];
    for (const connection of this.#waiting) {
      const refusal = this.#submitOne(sim, connection);
      if (refusal === undefined) continue;
      refusals.push(refusal);
      this.#forget(connection);
      this.#byProcess.delete(connection.process);
      connection.listener.ended(refusal);
    }
    return refusals;
  }

  #submitOne(sim: Simulator, connection: Connection): string | undefined {
    const give = (command: SimCommand): string | undefined => {
      const result = sim.submit(command);
      return result.type === 'error' ? result.message : undefined;
    };
    if (connection.process === '') {
      if (connection.isClosed) return void this.#forget(connection);
      const { endpoint, agent, address } = connection;
      connection.client = this.#names.take(sim.core, agent);
      // Also of a world that had such clients before.
      this.#begun = Math.max(this.#begun + 1, sim.commandCount);
      connection.process = `${connection.client}#${this.#begun}`;
      this.#byProcess.set(connection.process, connection);
      const argv = [EXTERNAL_PROGRAM, endpoint, agent, address];
      const refusal = give({
        type: 'start',
        process: connection.process,
        client: connection.client,
        argv,
        env: {},
        stdin: undefined,
        columns: 0,
      });
      if (refusal !== undefined) return refusal;
    }
    const { process, lines, isClosed } = connection;
    const isFrozen = clientOf(sim.core, connection)?.frozen === true;
    if (isClosed) this.#forget(connection);
    if (isFrozen) return isClosed ? give({ type: 'signal', process, signal: 'KILL' }) : undefined;
    this.#waiting.delete(connection);
    connection.lines = [];
    connection.pendingBytes = 0;
    const pieces = piecesOf(lines);
    for (const [i, data] of pieces.entries()) {
      const refusal = give({
        type: 'stdin',
        process,
        data,
        end: isClosed && i === pieces.length - 1,
      });
      if (refusal !== undefined) return refusal;
    }
    return undefined;
  }

  /** Releases a connection and its name. @returns false if that was done before */
  #forget(connection: Connection): boolean {
    if (!this.#connections.delete(connection)) return false;
    this.#waiting.delete(connection);
    this.#names.release(connection.client);
    return true;
  }
}

/** The world's end of a connection. */
export interface ExternalLine {
  say(input: ExternalInput): void;
  close(): void;
  /** Whether nothing comes back to it now: it is frozen, or cut off from its member. */
  isSilent(sim: Simulator): boolean;
}

/** Returns undefined until the world has created the connection's client. */
function clientOf(core: SimState, connection: Connection): ClientActor | undefined {
  if (connection.client !== '') connection.actor ??= findClient(core, connection.client);
  return connection.actor;
}

function isCut(core: SimState, connection: Connection): boolean {
  const client = clientOf(core, connection);
  if (client === undefined) return false;
  const member = routeTo(core, connection.endpoint);
  const { links } = core;
  return (
    client.frozen ||
    (member !== 0 && (links.isCut(member, client.actor) || links.isCut(client.actor, member)))
  );
}
