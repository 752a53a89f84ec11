/**
 * Programs outside of the page as clients of its run: what they say is given to the world in turn, while time passes in
 * the present.
 */

import type { Session } from '#runtime/controller/session.ts';
import { SLICE_MILLIS } from '#runtime/playback/playback.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { DEFAULT_HOST_PORT } from '#base/text/host-ports.ts';
import { ExternalClients, type ExternalLine } from '#sim/external-clients/clients.ts';
import { readExternalInput } from '#sim/external-clients/input.ts';
import { addressesOf, placesOf } from '#sim/external-clients/places.ts';
import { EXTERNAL_PROGRAM } from '#sim/external-clients/program.ts';
import { readToTab, textFromTab, type FromTab, type ToTab } from '#sim/external-clients/wire.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { ExternalControls } from '#protocol/controller.ts';

/** Wall ms between two looks at the members. */
const LOOK_MILLIS = 50;
/** Wall µs after the last connection until time passes as the visitor had it. */
const SPEED_REST_MICROS = 5_000_000;
/** Wall µs after a client has said something in which instants are played when due, between the page's slices. */
const PROMPT_MICROS = 100_000;

export function externalControls(session: Session): ExternalControls {
  let carried: CarriedClients | undefined;
  return {
    serveExternal: async (tell, clientPort = DEFAULT_HOST_PORT) => {
      carried?.end();
      carried = new CarriedClients(session, tell, clientPort);
    },
    receiveExternal: async (text) => carried?.hear(text),
    endExternal: async () => {
      carried?.end();
      carried = undefined;
    },
  };
}

/** Mutable; lives as long as the server is connected. */
class CarriedClients {
  readonly #session: Session;
  readonly #tell: (text: string) => void;
  readonly #clientPort: number;
  #sim: Simulator | undefined;
  #clients = new ExternalClients();
  readonly #lines = new Map<number, ExternalLine>();
  #untold: FromTab[] = [];
  #told = '';
  #isSettling = false;
  #isOver = false;
  #wasLooking = false;
  /** The world may have processes of connections that were made before it was met. */
  #hasFormerClients = false;
  /** Wall µs at which a client said something last. */
  #heardAt = -Infinity;
  #cancelWaking: (() => void) | undefined;
  /** Of the present standstill. */
  #isWaitTold = false;
  /** Wall µs at which somebody was connected last, if time passes as on the wall for that. */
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
    this.#heardAt = this.#session.environment.now();
    this.#settleSoon();
  }

  #take(message: ToTab): void {
    const { connection } = message;
    if (message.do === 'connect') {
      const ended = (refusal?: string): void => {
        this.#lines.delete(connection);
        this.#say({ tell: 'ended', connection, refusal });
      };
      const call = (number: number, event: Extract<FromTab, { tell: 'call' }>['event']): void =>
        this.#say({ tell: 'call', connection, call: number, event });
      this.#lines.set(connection, this.#clients.connect(message, { call, ended }));
    } else if (message.do === 'close') {
      this.#lines.get(connection)?.close();
      this.#lines.delete(connection);
    } else {
      const input = readExternalInput(message.line);
      if (input !== undefined) this.#lines.get(connection)?.say(input);
    }
  }

  /** What is said in one go is told together. */
  #say(message: FromTab): void {
    this.#untold.push(message);
    if (this.#untold.length > 1) return;
    queueMicrotask(() => {
      const text = textFromTab(this.#untold);
      this.#untold = [];
      if (!this.#isOver) this.#tell(text);
    });
  }

  #look(): void {
    if (this.#isOver && !this.#clients.isWaiting) return;
    this.#session.environment.after(LOOK_MILLIS, () => {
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

  /** A put takes a few virtual ms: its client is not kept waiting for slices of the page. */
  async #playPromptly(run: LiveRun): Promise<void> {
    const { environment } = this.#session;
    this.#cancelWaking?.();
    this.#cancelWaking = undefined;
    if (environment.now() - this.#heardAt > PROMPT_MICROS) return;
    const millis = await this.#session.playDue(run);
    if (millis >= SLICE_MILLIS) return;
    this.#cancelWaking = environment.after(Math.ceil(millis), () => {
      this.#cancelWaking = undefined;
      this.#settleSoon();
    });
  }

  #settle(run: LiveRun): void {
    const session = this.#session;
    if (run.sim !== this.#sim) this.#meet(run.sim);
    const isLooking = session.travel.looking !== undefined;
    if (isLooking && !this.#wasLooking) this.#disconnectAll();
    this.#wasLooking = isLooking;
    this.#pace();
    // Whoever asks while time stands, or while the past is looked at, waits.
    if (session.isPlaying && !isLooking) {
      this.#isWaitTold = false;
      if (this.#hasFormerClients) this.#endFormerClients(run);
      if (this.#clients.isWaiting) {
        run.catchUp();
        this.#clients.submit(run.sim);
        run.keepCommands();
      }
    } else if (this.#clients.hasAsked && !this.#isWaitTold) {
      this.#isWaitTold = true;
      void session.turn(() => session.updates.tell({ type: 'clients-wait' }));
    }
    const silent = Array.from(this.#lines).flatMap(([connection, line]) =>
      line.isSilent(run.sim) ? [connection] : [],
    );
    const requestBytesMax = run.sim.options.maxRequestBytes;
    const places = placesOf(run.sim, this.#clientPort);
    const addresses = addressesOf(run.sim, this.#clientPort);
    const members = { tell: 'members', places, addresses, silent, requestBytesMax } as const;
    const text = JSON.stringify(members);
    if (text !== this.#told) this.#say(members);
    this.#told = text;
  }

  /** Who was connected finds the connection broken, as when servers start again. */
  #disconnectAll(): void {
    for (const [connection, line] of this.#lines) {
      line.close();
      this.#say({ tell: 'ended', connection });
    }
    this.#lines.clear();
  }

  /** Another run, or another instant of it. */
  #meet(sim: Simulator): void {
    this.#disconnectAll();
    this.#clients = new ExternalClients();
    this.#sim = sim;
    sim.hear(this.#clients.listener);
    this.#hasFormerClients = true;
  }

  /** Ending them is a command, which would leave what is recorded ahead: that plays first, unless somebody asks. */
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
   * Their timeouts are those of the wall: time passes as there while somebody is connected, unless the visitor chose
   * another pace.
   */
  #pace(): void {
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
