/** One run of a headless cluster: its scenario, from the start until a reset or the end. */

import { createHash } from 'node:crypto';

import { runReachabilityCommand } from '#analysis/reachability/play-command/run.ts';
import { assertDefined } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import { leaderName } from '#sim/conditions/evaluate-on-sim.ts';
import { passTo, playNext, type DriverGenerator } from '#sim/hosts/driver-requests.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { membersToTrim } from '#sim/hosts/log-limit.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import type { ScenarioProgress } from '#sim/scenario/progress.ts';
import { playScenario } from '#sim/scenario/scenario.ts';
import type { ScenarioEnd } from '#sim/scenario/setup.ts';
import type { Simulator, StepBatch } from '#sim/simulator/simulator.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import type { ClientBridge } from '#node/server/client-bridge.ts';
import type { ControlledRun } from '#node/server/control/play-task.ts';
import { watchLine, type SetUp } from '#node/server/control/set-up.ts';
import { skipUntilServing } from '#node/server/control/skip.ts';
import { ControlTasks, type ControlTask } from '#node/server/control/tasks.ts';
import type { HeadlessResult, HeadlessServerSetup } from '#node/server/headless-setup.ts';
import { latenciesOf } from '#node/server/latencies.ts';
import { nativeUtf8 } from '#node/server/native-encoders.ts';
import type { ViolationLog } from '#node/server/violation-log.ts';
import { WallClock, type ClockMode } from '#node/server/wall-clock.ts';

const IDLE_MICROS = 1_000_000;
/** Enough to save a typical test. A longer run frees its recording, without a warning. */
const RECORDED_BYTES_DEFAULT = 16 * 1024 * 1024;
/** The logs are checked for trimming each time the trace has grown by this much. */
const TRIM_CHECK_BYTES = 256 * 1024;
const SKIPPING: ClockMode = { isSkipping: true, wakeAt: Infinity };
/** The playground's own remarks among a command's errors, such as on a flag without effect. */
const NOTES = /(?<=^# ).+/gm;
const NO_LEADER = 'the cluster has no leader at the end of its setup';
const TOO_SLOW =
  'the simulation cannot keep up with real time, so leases and tokens last longer than their TTL';

/** Runs the simulator indefinitely. */
function* runForever(sim: Simulator): DriverGenerator<never> {
  for (;;) {
    if (sim.nextStepAt() === undefined) yield* passTo(sim, simTime(sim.now + IDLE_MICROS));
    else yield* playNext(sim);
  }
}

/** Mutable; plays once. */
export class HeadlessRun {
  /** Resolves when the cluster is ready for clients, or to false if the run stops first. */
  readonly ready: Promise<boolean>;
  #resolveReady: ((isReady: boolean) => void) | undefined;
  readonly #setup: HeadlessServerSetup;
  readonly #setUp: SetUp;
  readonly #bridge: ClientBridge;
  readonly #isReset: boolean;
  readonly #host = createEtcdHost();
  readonly #seen: ViolationLog;
  readonly #tasks = new ControlTasks();
  readonly #clock: WallClock;
  #sim: Simulator | undefined;
  /** While this is set, time is skipped, and clients and control calls have to wait. */
  #isSettingUp: boolean;
  #isBeforeMarker: boolean;
  /** Waits for the members to serve, once the marker has been reached. */
  #settling: ControlTask<void> | undefined;
  #progress: (() => ScenarioProgress | undefined) | undefined;
  #hasWarnedOfLength = false;
  #trimCheckedAtBytes = 0;
  #instants = 0;
  #submitted = 0;
  #submittedBeforeStep = 0;
  #submittedBeforeMarker = 0;

  constructor(
    setup: HeadlessServerSetup,
    setUp: SetUp,
    bridge: ClientBridge,
    seen: ViolationLog,
    isReset: boolean,
  ) {
    this.#setup = setup;
    this.#setUp = setUp;
    this.#bridge = bridge;
    this.#seen = seen;
    this.#isReset = isReset;
    this.#isBeforeMarker = setUp.type === 'marked';
    this.#isSettingUp = this.#isBeforeMarker || isReset || setup.fast === true;
    this.ready = new Promise((resolve) => (this.#resolveReady = resolve));
    this.#clock = new WallClock(
      this.#host,
      {
        react: (sim) => this.#react(sim),
        submitPending: (sim, isBehind) => this.#submitPending(sim, isBehind),
        mode: (sim) => this.#clockMode(sim),
        fellBehind: () => setup.warn?.(TOO_SLOW),
      },
      { begun: (sim) => this.#begin(sim), over: (step, sim) => this.#afterStep(step, sim) },
      setup.realMillis,
    );
  }

  /** Undefined until the run starts. */
  get sim(): Simulator | undefined {
    return this.#sim;
  }

  /**
   * Runs the scenario, then keeps the cluster running until it is stopped.
   * @param played called when the scenario finishes
   */
  async play(played: () => void): Promise<HeadlessResult> {
    const setUp = this.#setUp;
    if (setUp.type === 'error') return this.#result(setUp.failure);
    const scenario = this.#scenario();
    const end = await this.#clock.play(
      setUp.type === 'none'
        ? scenario
        : watchLine(scenario, setUp.line, () => {
            this.#isBeforeMarker = false;
            this.#submittedBeforeMarker = this.#submitted;
          }),
    );
    if (end !== undefined && end.failure === undefined) {
      played();
      await this.#clock.play(runForever(end.sim));
    }
    return this.#result(end?.failure);
  }

  /** @param reason the error for the control calls in progress */
  stop(reason: string): void {
    this.#clock.stop();
    this.#tasks.rejectAll(reason);
    this.#setReady(false);
  }

  wake(): void {
    this.#clock.wake();
  }

  /** Runs a control task as soon as the set-up is over. */
  control<T>(task: (run: ControlledRun) => ControlTask<T>): Promise<T> {
    this.wake();
    return this.#tasks.add(this.#start(task));
  }

  *#start<T>(task: (run: ControlledRun) => ControlTask<T>): ControlTask<T> {
    return yield* task({
      sim: assertDefined(this.#sim, 'the simulator'),
      host: this.#host,
      steps: () => this.#instants,
      hasPendingCommand: () => this.#hasPendingCommand(),
      violations: this.#seen.names,
    });
  }

  #clockMode(sim: Simulator): ClockMode {
    if (this.#isSettingUp) return SKIPPING;
    const mode = this.#tasks.mode(sim.now);
    const wakeAt = this.#setup.interceptor?.wakeAt ?? Infinity;
    return wakeAt < mode.wakeAt ? { ...mode, wakeAt } : mode;
  }

  #hasPendingCommand(): boolean {
    return this.#submitted > this.#submittedBeforeStep;
  }

  #scenario(): DriverGenerator<ScenarioEnd> {
    const {
      text,
      cluster,
      trace,
      onCommand,
      recordedBytesMax = RECORDED_BYTES_DEFAULT,
    } = this.#setup;
    const { call, member } = this.#seen.listener;
    const bridge = this.#bridge;
    const print = (said: string): void => {
      // A reset would only repeat the output of the first set-up.
      if (!(this.#isReset && this.#isSettingUp)) this.#setup.print(said);
    };
    return playScenario({
      text,
      programs: PROGRAMS,
      print,
      output: (_name, isStderr, data) => {
        const said = Buffer.from(data).toString();
        print(said);
        if (isStderr) for (const [note] of said.matchAll(NOTES)) this.#setup.onNote?.(note);
      },
      options: (asked) => ({
        ...latenciesOf(this.#setup),
        ...asked,
        ...cluster,
        settings: { ...asked.settings, ...cluster.settings },
      }),
      endless: { recordedBytesMax },
      listener: {
        call: (client, number, event, at) => {
          call(client, number, event, at);
          bridge.clients.listener.call(client, number, event, at);
        },
        member,
        submitted: (command) => {
          this.#submitted++;
          onCommand?.(command);
        },
        exited: (process, code) => bridge.clients.listener.exited(process, code),
      },
      violations: this.#seen.names,
      load: (file, script) => loadScenario(file, script, PROGRAMS),
      possible: runReachabilityCommand,
      onStart: (report) => (this.#progress = report),
      ...(trace === undefined ? {} : { trace }),
    });
  }

  #result(failure: HeadlessResult['failure']): HeadlessResult {
    return {
      failure,
      unfinished: failure === undefined ? this.#progress?.() : undefined,
      violations: this.#seen.all,
      sim: this.#sim,
      instants: this.#instants,
    };
  }

  #begin(sim: Simulator): void {
    sim.core.trace.hashWith(createHash('sha256'));
    sim.encodeTextWith(nativeUtf8);
    this.#trimCheckedAtBytes = 0;
    // A run that was loaded from a file has its commands from the start.
    for (const { command } of sim.spec().commands) this.#setup.onCommand?.(command);
    const isFirst = this.#sim === undefined;
    this.#instants = 0;
    this.#seen.begun(sim);
    this.#sim = sim;
    this.#settling = undefined;
    if (isFirst || this.#isSettingUp) return;
    this.#tasks.rejectAll('the scenario replaced the cluster');
    this.#bridge.disconnect();
  }

  #afterStep({ work }: StepBatch, sim: Simulator): void {
    this.#seen.played(sim, work);
    this.#instants++;
    if (!sim.hasPendingCommand) this.#submittedBeforeStep = this.#submitted;
    this.#warnIfTooLong(sim);
    if (this.#isSettingUp) return;
    this.#bridge.update(sim);
    if (this.#resolveReady !== undefined && leaderName(sim) !== undefined) this.#setReady(true);
  }

  #setReady(isReady: boolean): void {
    this.#resolveReady?.(isReady);
    this.#resolveReady = undefined;
  }

  /** Resumes the set-up or the control calls. Returns whether that submitted a command. */
  #react(sim: Simulator): boolean {
    if (this.#isSettingUp) {
      // The last commands of the set-up may still be waiting for their step.
      if (this.#isBeforeMarker || this.#submittedBeforeStep < this.#submittedBeforeMarker)
        return false;
      this.#settling ??= skipUntilServing(sim, this.#host, () => this.#hasPendingCommand());
      if (this.#settling.next().done !== true) return false;
      this.#isSettingUp = false;
      if (leaderName(sim) === undefined) this.#setup.onNote?.(NO_LEADER);
      this.#bridge.update(sim);
      this.#setReady(true);
    }
    const before = this.#submitted;
    this.#tasks.poll();
    return this.#submitted > before;
  }

  #submitPending(sim: Simulator, isBehind: boolean): boolean {
    if (this.#isSettingUp) return false;
    if (!isBehind) this.#tasks.admit();
    if (this.#react(sim)) return true;
    const { print, beforeStep, interceptor } = this.#setup;
    const { clients } = this.#bridge;
    const before = this.#submitted;
    beforeStep?.(sim);
    interceptor?.poll(sim);
    if (isBehind || !clients.isWaiting) return this.#submitted > before;
    for (const refusal of clients.submit(sim)) print(`a client was refused: ${refusal}\n`);
    if (this.#submitted === before) return false;
    // Only input from outside leads to trimming, so a scenario without clients always produces
    // the same trace.
    this.#trimLogs(sim);
    return true;
  }

  #trimLogs(sim: Simulator): void {
    if (sim.traceBytes - this.#trimCheckedAtBytes < TRIM_CHECK_BYTES) return;
    this.#trimCheckedAtBytes = sim.traceBytes;
    const nodes = membersToTrim(sim, this.#host);
    if (nodes.length > 0) sim.submit({ type: 'trim', nodes });
  }

  #warnIfTooLong(sim: Simulator): void {
    if (this.#setup.recordedBytesMax === undefined || sim.isRecorded || this.#hasWarnedOfLength)
      return;
    this.#hasWarnedOfLength = true;
    this.#setup.print('The run is too long to record. It will continue, but cannot be replayed.\n');
  }
}
