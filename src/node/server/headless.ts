/**
 * `--headless`: a cluster without a page. Its client ports are open on this machine while a scenario file is played by
 * the clock.
 */

import { once } from 'node:events';

import { SeenViolations } from '#analysis/checker/live/seen-violations.ts';
import type { RunOptionsInput, WorldCommand } from '#terminal/world-command.ts';
import { passTo, playNext, type Steps } from '#sim/hosts/demands.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { membersToTrim } from '#sim/hosts/log-limit.ts';
import { leaderName } from '#sim/conditions/answers.ts';
import { OutsideClients } from '#sim/outside/clients.ts';
import { addressesOf, placesOf } from '#sim/outside/places.ts';
import { simTime } from '#base/brand.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { possibleState } from '#analysis/reachability/play-command/possible.ts';
import type { ScenarioProgress } from '#sim/scenario/progress.ts';
import { playScenario, type ScenarioFailure } from '#sim/scenario/scenario.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import type { World } from '#sim/world/world.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import type { Backend } from '#node/server/connection.ts';
import { withHostAddresses } from '#node/server/ports/host-addresses.ts';
import { MemberPorts } from '#node/server/ports/member-ports.ts';
import { WallClock } from '#node/server/wall-clock.ts';

export interface HeadlessSetup {
  /** Called with each command of the run, even if the run is too long to be recorded. */
  readonly onCommand?: (command: WorldCommand) => void;
  /** The scenario file, '' for none. */
  readonly text: string;
  readonly cluster: RunOptionsInput;
  /** The host port of the first member. Without it, the ports that the members advertise are opened. */
  readonly hostPort?: number | undefined;
  /** What its terminal shows. */
  readonly print: (text: string) => void;
  readonly trace?: TraceSink;
  /** Bytes of commands that are recorded for replay. By default, nothing is recorded. */
  readonly recordedBytesMax?: number;
}

export interface HeadlessEnd {
  readonly failure: ScenarioFailure | undefined;
  /** Where the scenario was, if the cluster was stopped before its end. */
  readonly unfinished: ScenarioProgress | undefined;
  /** Properties of Raft and etcd that were violated. */
  readonly violations: readonly string[];
  readonly world: World | undefined;
  /** How many instants of that world were played. */
  readonly instants: number;
}

/** Latencies of one machine. The page's defaults are longer, so that messages can be seen. */
const LOCAL_LATENCY = { minMicros: 100, maxMicros: 1000 };
const LOCAL_LATENCIES: RunOptionsInput = {
  latency: LOCAL_LATENCY,
  clientLatency: LOCAL_LATENCY,
  diskLatency: LOCAL_LATENCY,
  backendLatency: LOCAL_LATENCY,
};

const IDLE_MICROS = 1_000_000;

/** Lets a world go on for ever. */
function* runForever(world: World): Steps<never> {
  for (;;) {
    if (world.nextInstantAt() === undefined) yield* passTo(world, simTime(world.now + IDLE_MICROS));
    else yield* playNext(world);
  }
}

/** Mutable; one for a process. {@link HeadlessCluster.play} ends with {@link HeadlessCluster.stop}. */
export class HeadlessCluster {
  readonly #setup: HeadlessSetup;
  readonly #seen = new SeenViolations();
  readonly #clock: WallClock;
  readonly #ports: MemberPorts;
  #clients = new OutsideClients();
  #world: World | undefined;
  #portFailure: Error | undefined;
  #hasWarnedOfLength = false;
  #instants = 0;
  /** Violations in clusters that `play new` has replaced. */
  readonly #earlierViolations: string[] = [];
  readonly #commands: WorldCommand[] = [];
  readonly #events = new EventTarget();

  constructor(setup: HeadlessSetup) {
    this.#setup = setup;
    const host = createEtcdHost();
    const { hostPort } = setup;
    const backend = withHostAddresses(this.#backend(), () =>
      this.#world === undefined || hostPort === undefined ? [] : addressesOf(this.#world, hostPort),
    );
    this.#ports = new MemberPorts(backend, (port, error) => {
      this.#portFailure ??= new Error(`port ${port} of 127.0.0.1 cannot be opened: ${error.message}; --client-port takes others`);
      this.stop();
    });
    const submitPending = (world: World): boolean => {
      const acts = this.#commands.splice(0);
      if (!this.#clients.isWaiting && acts.length === 0) return false;
      const before = world.commandCount;
      for (const command of acts) {
        const done = world.submit(command);
        if (done.type === 'error') setup.print(`play: ${done.message}\n`);
      }
      for (const refusal of this.#clients.submit(world)) setup.print(`a client was refused: ${refusal}\n`);
      if (world.commandCount === before) return false;
      // Only input from outside leads to trimming, so a scenario without clients always produces the same trace.
      const nodes = membersToTrim(world, host);
      if (nodes.length > 0) world.submit({ type: 'trim', nodes });
      return true;
    };
    this.#clock = new WallClock(host, submitPending, {
      begun: (world) => this.#begin(world),
      over: ({ work }, world) => {
        this.#seen.played(
          world,
          work.map(({ actor }) => actor),
        );
        this.#instants++;
        this.#warnIfTooLong(world);
        this.#ports.update(placesOf(world, hostPort));
        if (leaderName(world) !== undefined) this.#events.dispatchEvent(new Event('leader'));
      },
    });
  }

  /** Undefined before the run has begun. */
  get world(): World | undefined {
    return this.#world;
  }

  /** Client URLs of the running members. */
  get endpoints(): readonly string[] {
    return this.#world === undefined ? [] : placesOf(this.#world, this.#setup.hostPort).map(({ port }) => `http://127.0.0.1:${port}`);
  }

  /** Resolves when a member leads and the ports are open; false if one of them could not be. */
  async ready(): Promise<boolean> {
    if (this.#world === undefined || leaderName(this.#world) === undefined) await once(this.#events, 'leader');
    await this.#ports.opened();
    return this.#portFailure === undefined;
  }

  /**
   * Plays the file, and then goes on until it is stopped. A failed expectation ends it.
   * @param played the file is done
   * @throws Error if a port cannot be opened
   */
  async play(played: () => void): Promise<HeadlessEnd> {
    let end: HeadlessEnd;
    try {
      end = await this.#play(played);
    } finally {
      await this.#ports.close();
    }
    if (this.#portFailure !== undefined) throw this.#portFailure;
    return end;
  }

  async #play(played: () => void): Promise<HeadlessEnd> {
    const { text, cluster, print, trace, recordedBytesMax = 0 } = this.#setup;
    const { call, member } = this.#seen.listener;
    let progress: (() => ScenarioProgress | undefined) | undefined;
    const end = await this.#clock.play(
      playScenario({
        text,
        programs: PROGRAMS,
        print,
        output: (_name, _stderr, data) => print(Buffer.from(data).toString()),
        options: (asked) => ({ ...LOCAL_LATENCIES, ...asked, ...cluster }),
        endless: { recordedBytesMax },
        listener: {
          call: (client, number, event, at) => {
            call(client, number, event, at);
            this.#clients.listener.call(client, number, event, at);
          },
          member,
          submitted: (command) => this.#setup.onCommand?.(command),
          exited: (process, code) => this.#clients.listener.exited(process, code),
        },
        violations: this.#seen.names,
        load: (file, script) => loadScenario(file, script, PROGRAMS),
        possible: possibleState,
        onStart: (report) => (progress = report),
        ...(trace === undefined ? {} : { trace }),
      }),
    );
    if (end !== undefined && end.failure === undefined) {
      played();
      await this.#clock.play(runForever(end.world));
    }
    const unfinished = end?.failure === undefined ? progress?.() : undefined;
    const violations = [...new Set([...this.#earlierViolations, ...this.#seen.names()])];
    return { failure: end?.failure, unfinished, violations, world: this.#world, instants: this.#instants };
  }

  stop(): void {
    this.#clock.stop();
  }

  /** Does something to the cluster now, as a `play` line would. */
  act(command: WorldCommand): void {
    this.#commands.push(command);
    this.#clock.wake();
  }

  #begin(world: World): void {
    // A run that was loaded from a file has its commands from the start.
    for (const { command } of world.spec().commands) this.#setup.onCommand?.(command);
    const isFirst = this.#world === undefined;
    this.#earlierViolations.push(...this.#seen.names());
    this.#instants = 0;
    this.#seen.begun(world);
    this.#world = world;
    if (isFirst) return;
    // A new cluster: close the connections to the old one.
    this.#clients = new OutsideClients();
    this.#ports.update([]);
  }

  #warnIfTooLong(world: World): void {
    if (this.#setup.recordedBytesMax === undefined || world.isRecorded || this.#hasWarnedOfLength) return;
    this.#hasWarnedOfLength = true;
    this.#setup.print('The run has become too long to be recorded; it goes on, and cannot be played again.\n');
  }

  #backend(): Backend {
    return {
      connect: (about, listener) => {
        const line = this.#clients.connect(about, listener);
        return {
          send: (input) => {
            line.say(input);
            this.#clock.wake();
          },
          close: () => {
            line.close();
            this.#clock.wake();
          },
          isSilent: () => this.#world !== undefined && line.isSilent(this.#world),
        };
      },
      requestBytesMax: () => this.#world?.options.maxRequestBytes ?? 0,
    };
  }
}
