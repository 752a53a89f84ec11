/**
 * Connects external programs to the page's run. Their input is submitted through the session's
 * queue while the simulation is running in the present.
 */

import type { Session } from '#runtime/controller/session.ts';
import { SLICE_MILLIS } from '#runtime/playback/playback.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { DEFAULT_HOST_PORT } from '#base/text/host-ports.ts';
import { ExternalClients, type ExternalConnectionHandle } from '#sim/external-clients/clients.ts';
import { readExternalInput } from '#sim/external-clients/input.ts';
import {
  addressesOf,
  memberPortsOf,
  terminatedProcessesOf,
} from '#sim/external-clients/member-ports.ts';
import { readToTab, textFromTab, type FromTab, type ToTab } from '#sim/external-clients/wire.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { ExternalControls } from '#protocol/controller.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';

/** Wall ms between polls of member state. */
const POLL_MILLIS = 50;
/** Wall µs after the last connection closes before the previous speed is restored. */
const SPEED_REST_MICROS = 5_000_000;
/**
 * Wall µs after client input during which steps run as soon as they are due, instead of waiting for
 * the next slice.
 */
const PROMPT_MICROS = 100_000;

export function externalControls(session: Session): ExternalControls {
  let carried: RelayedClients | undefined;
  return {
    serveExternal: async (tell, clientPort = DEFAULT_HOST_PORT) => {
      carried?.end();
      carried = new RelayedClients(session, tell, clientPort);
    },
    receiveExternal: async (text) => carried?.hear(text),
    endExternal: async () => {
      carried?.end();
      carried = undefined;
    },
  };
}

/** External clients relayed by the server. Mutable; lives as long as the server is connected. */
class RelayedClients {
  readonly #session: Session;
  readonly #tell: (text: string) => void;
  readonly #clientPort: number;
  #sim: Simulator | undefined;
  #clients = new ExternalClients();
  readonly #lines = new Map<number, ExternalConnectionHandle>();
  #unsent: FromTab[] = [];
  #lastSent = '';
  #isSettling = false;
  #isOver = false;
  #wasRewound = false;
  /** Whether the simulator may contain processes from connections that predate `#meet`. */
  #hasFormerClients = false;
  /** Time of the last client input, in wall µs. */
  #lastInputAt = -Infinity;
  #cancelWaking: (() => void) | undefined;
  /** Whether the `clients-wait` notice was sent during the current pause. */
  #isWaitReported = false;
  /**
   * Last time a client was connected, in wall µs. Only set while we have forced real-time speed.
   */
  #pacedAt: number | undefined;

  constructor(session: Session, tell: (text: string) => void, clientPort: number) {
    this.#clientPort = clientPort;
    this.#session = session;
    this.#tell = tell;
    this.#look();
  }

  end(): void {
    this.#isOver = true;
    for (const line of this.#lines.values()) line.close();
    this.#lines.clear();
    this.#settleSoon();
  }

  hear(text: string): void {
    for (const message of readToTab(text) ?? []) this.#take(message);
    this.#lastInputAt = this.#session.environment.now();
    this.#settleSoon();
  }

  #take(message: ToTab): void {
    const { connection } = message;
    if (message.do === 'connect') {
      const ended = (refusal?: string): void => {
        this.#lines.delete(connection);
        this.#say({ tell: 'ended', connection, refusal });
      };
      const call = (number: number, event: Extract<FromTab, { tell: 'call' }>['event']): void => {
        // The server must know whether the member shut down gracefully before it ends the call.
        if (event.type === 'broken' && this.#sim !== undefined) this.#reportPorts(this.#sim);
        this.#say({ tell: 'call', connection, call: number, event });
      };
      this.#lines.set(connection, this.#clients.connect(message, { call, ended }));
    } else if (message.do === 'close') {
      this.#lines.get(connection)?.close();
      this.#lines.delete(connection);
    } else {
      const input = readExternalInput(message.line);
      if (input !== undefined) this.#lines.get(connection)?.say(input);
    }
  }

  /** Queues a message. Messages from the same task are sent as one batch. */
  #say(message: FromTab): void {
    this.#unsent.push(message);
    if (this.#unsent.length > 1) return;
    queueMicrotask(() => {
      const text = textFromTab(this.#unsent);
      this.#unsent = [];
      if (!this.#isOver) this.#tell(text);
    });
  }

  #look(): void {
    if (this.#isOver && !this.#clients.isWaiting) return;
    this.#session.environment.after(POLL_MILLIS, () => {
      this.#settleSoon();
      this.#look();
    });
  }

  #settleSoon(): void {
    if (this.#isSettling) return;
    this.#isSettling = true;
    void this.#session.ask(async () => {
      this.#isSettling = false;
      const { run } = this.#session;
      if (run === undefined) return;
      this.#settle(run);
      await this.#playPromptly(run);
    });
  }

  /**
   * Runs due steps right away. A put takes only a few virtual ms, so its client should not have to
   * wait for the next slice.
   */
  async #playPromptly(run: LiveRun): Promise<void> {
    const { environment } = this.#session;
    this.#cancelWaking?.();
    this.#cancelWaking = undefined;
    if (environment.now() - this.#lastInputAt > PROMPT_MICROS) return;
    const millis = await this.#session.loop.playDue(run);
    if (millis >= SLICE_MILLIS) return;
    this.#cancelWaking = environment.after(Math.ceil(millis), () => {
      this.#cancelWaking = undefined;
      this.#settleSoon();
    });
  }

  #settle(run: LiveRun): void {
    const session = this.#session;
    if (run.sim !== this.#sim) this.#attach(run.sim);
    const isRewound = session.travel.viewedPast !== undefined;
    if (isRewound && !this.#wasRewound) this.#disconnectAll();
    this.#wasRewound = isRewound;
    this.#updateSpeed();
    // Requests wait while the simulation is paused or showing the past.
    if (session.isPlaying && !isRewound) {
      this.#isWaitReported = false;
      if (this.#hasFormerClients) this.#endFormerClients(run);
      if (this.#clients.isWaiting) {
        run.beginAction();
        this.#clients.submit(run.sim);
        run.saveCommands();
      }
    } else if (this.#clients.hasAsked && !this.#isWaitReported) {
      this.#isWaitReported = true;
      void session.turn(() => session.updates.tell({ type: 'clients-wait' }));
    }
    this.#reportPorts(run.sim);
  }

  #reportPorts(sim: Simulator): void {
    const silent = Array.from(this.#lines).flatMap(([connection, line]) =>
      line.isSilent(sim) ? [connection] : [],
    );
    const members: FromTab = {
      tell: 'members',
      places: memberPortsOf(sim, this.#clientPort),
      addresses: addressesOf(sim, this.#clientPort),
      terminated: terminatedProcessesOf(sim),
      silent,
    };
    const text = JSON.stringify(members);
    if (text !== this.#lastSent) this.#say(members);
    this.#lastSent = text;
  }

  /** Drops all client connections, as a server restart would. */
  #disconnectAll(): void {
    for (const [connection, line] of this.#lines) {
      line.close();
      this.#say({ tell: 'ended', connection });
    }
    this.#lines.clear();
  }

  /** Attaches to a new simulator, for a different run or a different time in the same run. */
  #attach(sim: Simulator): void {
    this.#disconnectAll();
    this.#clients = new ExternalClients();
    this.#sim = sim;
    sim.hear(this.#clients.listener);
    this.#hasFormerClients = true;
  }

  /**
   * Ends the processes of former clients. That is a command and would branch off the recorded
   * future, so it waits for the replay to finish unless a client has a pending request.
   */
  #endFormerClients({ sim, played }: LiveRun): void {
    const isReplay =
      played <
      Math.max(this.#session.travel.whole.recordedHead, sim.spec().commands.at(-1)?.at ?? -1);
    if (isReplay && !this.#clients.hasAsked) return;
    this.#hasFormerClients = false;
    const processes = Array.from(sim.core.clients.values()).flatMap((client) => [
      ...client.processes.values(),
    ]);
    this.#clients.abandon(
      processes.flatMap(({ name, argv }) => (argv[0] === EXTERNAL_PROGRAM ? [name] : [])),
    );
  }

  /**
   * Switches to real-time speed while clients are connected, because their timeouts use the wall
   * clock. Does not override a speed that the user chose.
   */
  #updateSpeed(): void {
    const { playback, environment } = this.#session;
    const now = environment.now();
    if (this.#lines.size > 0) {
      if (this.#pacedAt !== undefined || playback.pace.type === 'adaptive') this.#pacedAt = now;
      if (playback.pace.type === 'adaptive') playback.pace = { type: 'fixed', rate: 1 };
    } else if (this.#pacedAt !== undefined && now - this.#pacedAt > SPEED_REST_MICROS) {
      this.#pacedAt = undefined;
      if (playback.pace.type === 'fixed' && playback.pace.rate === 1)
        playback.pace = { type: 'adaptive' };
    }
  }
}
