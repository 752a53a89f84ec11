/**
 * Connects real programs to the simulator as clients. A server with real ports passes in their
 * traffic and receives the responses. Each connection becomes a process of a client named after its
 * user agent, such as `grpc-go-1`. After a connection closes, the next one of the same kind reuses
 * its name, so a program keeps its name and its faults when it reconnects.
 */

import { appended } from '#base/appended.ts';
import { PendingMap } from '#base/pending-map.ts';
import { base64 } from '#base/text/base64.ts';
import { callKey } from '#etcd/server/state/calls.ts';
import type { CallEvent } from '#terminal/program.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import {
  encodeExternalInputWith,
  type Base64Encoder,
  type ExternalInput,
} from '#sim/external-clients/input.ts';
import { ClientNames } from '#sim/external-clients/names.ts';
import { splitInputs, stepOnInputs } from '#sim/external-clients/program.ts';
import { EXTERNAL_PROGRAM, type ClientActor } from '#sim/state/client.ts';
import { findClient, routeTo, type SimState, type SimListener } from '#sim/state/sim-state.ts';
import type { Simulator, SubmitResult } from '#sim/simulator/simulator.ts';
import { templateFor } from '#sim/state/client-groups.ts';

/** Connection details, known once it sends its first request. */
export interface ExternalConnection {
  /** The member's advertised client address, such as `127.0.0.1:2379`. */
  readonly endpoint: string;
  /** The `user-agent` header. */
  readonly agent: string;
  /** The remote address, such as `127.0.0.1:51234`. */
  readonly address: string;
}

/** Receives a connection's events. */
export interface ExternalListener {
  call(call: number, event: CallEvent): void;
  /**
   * Called when the connection's process is terminated.
   * @param refusal the limit that was exceeded, if any
   */
  ended(refusal?: string): void;
}

interface Connection extends ExternalConnection {
  readonly listener: ExternalListener;
  /** Empty until the simulator has a process for it. */
  process: string;
  client: string;
  /** Caches the client of that name. */
  actor: ClientActor | undefined;
  /** Input that has not been submitted to the simulator. */
  inputs: ExternalInput[];
  /** The same input, encoded. */
  text: string;
  isClosed: boolean;
}

interface OpenCall {
  readonly connection: Connection;
  readonly call: number;
}

/** Maximum input buffered per connection while the run is paused or the client is frozen. */
const PENDING_MIB_MAX = 128;
/** Maximum size of the input in one command. Longer input is split. */
const DATA_MAX = 1024 * 1024;

/** The engine copies bytes with `slice`, which returns a view in Node's subclass. */
const withPlainBody = (input: ExternalInput): ExternalInput =>
  'body' in input && input.body.constructor !== Uint8Array
    ? { ...input, body: new Uint8Array(input.body) }
    : input;

const refusalOf = (result: SubmitResult): string | undefined =>
  result.type === 'error' ? result.message : undefined;

/** Mutable. One per simulator. */
export class ExternalClients {
  readonly #connections = new Set<Connection>();
  /** Connections with input to submit, or that have closed. Idle connections cost nothing. */
  readonly #waiting = new Set<Connection>();
  readonly #names = new ClientNames();
  /** Connections by process name. */
  readonly #byProcess = new Map<string, Connection>();
  /** Keyed by the simulator's client and call numbers. */
  readonly #calls = new PendingMap<number, OpenCall>();
  #begun = 0;
  /** Processes whose connection is gone. */
  #abandoned: readonly string[] = [];

  readonly #toBase64: Base64Encoder;

  /** @param toBase64 the platform's own encoder, which is many times faster */
  constructor(toBase64: Base64Encoder = base64) {
    this.#toBase64 = toBase64;
  }

  /** The listener to attach to the simulator. */
  readonly listener: Pick<Required<SimListener>, 'call' | 'exited'> = {
    call: (client, number, event) => {
      const key = callKey({ client: client.actor, call: number });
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

  /**
   * Schedules processes to be killed because their external programs are gone, for example after a
   * reload.
   */
  abandon(processes: readonly string[]): void {
    this.#abandoned = processes;
  }

  /** Whether any connection has reached the simulator. */
  get hasBeenUsed(): boolean {
    return this.#begun > 0;
  }

  /** Whether there is anything to submit to the simulator. */
  get isWaiting(): boolean {
    return this.#abandoned.length > 0 || this.#waiting.size > 0;
  }

  /** Whether an open connection has input that has not been submitted. */
  get hasAsked(): boolean {
    for (const { text, isClosed } of this.#waiting) if (text !== '' && !isClosed) return true;
    return false;
  }

  /** Registers a connection when it sends its first request. */
  connect(about: ExternalConnection, listener: ExternalListener): ExternalConnectionHandle {
    const connection: Connection = {
      endpoint: about.endpoint,
      agent: about.agent,
      address: about.address,
      listener,
      process: '',
      client: '',
      actor: undefined,
      inputs: [],
      text: '',
      isClosed: false,
    };
    this.#connections.add(connection);
    return {
      say: (input) => {
        if (connection.isClosed || !this.#connections.has(connection)) return;
        this.#waiting.add(connection);
        if (connection.text.length > PENDING_MIB_MAX * 1024 * 1024) {
          connection.inputs = [];
          connection.text = '';
          connection.isClosed = true;
          listener.ended(
            `more than ${PENDING_MIB_MAX} MiB of this connection's requests are waiting for the cluster`,
          );
          return;
        }
        connection.inputs = appended(connection.inputs, withPlainBody(input));
        connection.text += encodeExternalInputWith(this.#toBase64, input);
      },
      close: () => {
        connection.isClosed = true;
        if (this.#connections.has(connection)) this.#waiting.add(connection);
      },
      isSilent: (sim) => isCut(sim.core, connection),
    };
  }

  /**
   * Submits each connection's pending input to the simulator. Input from frozen clients stays
   * buffered.
   * @returns the reasons for any rejections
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
    const give = (command: SimCommand): string | undefined => refusalOf(sim.submit(command));
    if (connection.process === '') {
      if (connection.isClosed) return void this.#forget(connection);
      const { endpoint, agent, address } = connection;
      connection.client = this.#names.take(sim.core, agent);
      // Starting at the command count skips the names of the run's earlier external clients.
      do {
        this.#begun = Math.max(this.#begun + 1, sim.commandCount);
        connection.process = `${connection.client}#${this.#begun}`;
      } while (sim.isProcessNameTaken(connection.process));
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
    const { process, inputs, text, isClosed } = connection;
    const isFrozen = clientOf(sim.core, connection)?.frozen === true;
    if (isClosed) this.#forget(connection);
    if (isFrozen) return isClosed ? give({ type: 'signal', process, signal: 'KILL' }) : undefined;
    this.#waiting.delete(connection);
    connection.inputs = [];
    connection.text = '';
    if (text.length <= DATA_MAX)
      return refusalOf(
        sim.submitInput(process, text, isClosed, (state) => stepOnInputs(state, inputs)),
      );
    const pieces = splitInputs(text, inputs, DATA_MAX);
    for (const [i, { data, step }] of pieces.entries()) {
      const isEnd = isClosed && i === pieces.length - 1;
      const refusal = refusalOf(sim.submitInput(process, data, isEnd, step));
      if (refusal !== undefined) return refusal;
    }
    return undefined;
  }

  /**
   * Releases a connection and its name.
   * @returns false if that was done before
   */
  #forget(connection: Connection): boolean {
    if (!this.#connections.delete(connection)) return false;
    this.#waiting.delete(connection);
    this.#names.release(connection.client);
    return true;
  }
}

/** The simulator's end of a connection. */
export interface ExternalConnectionHandle {
  /** The input's body must not be modified afterward. */
  say(input: ExternalInput): void;
  close(): void;
  /**
   * Returns whether responses are blocked because the client is frozen or partitioned from its
   * member.
   */
  isSilent(sim: Simulator): boolean;
}

/** Returns the connection's client or, until that exists, the template that it will copy. */
function clientOf(core: SimState, connection: Connection): ClientActor | undefined {
  if (connection.client !== '') connection.actor ??= findClient(core, connection.client);
  return connection.actor ?? templateFor(core, connection.client);
}

function isCut(core: SimState, connection: Connection): boolean {
  const client = clientOf(core, connection);
  if (client === undefined) return false;
  const { links } = core;
  if (client.frozen || !links.mayBlock) return client.frozen;
  const member = routeTo(core, connection.endpoint);
  return member !== 0 && (links.isCut(member, client.actor) || links.isCut(client.actor, member));
}
