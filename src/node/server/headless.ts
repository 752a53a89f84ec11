/**
 * `--headless`: a cluster without a page. It serves client ports on this machine while a scenario
 * runs in real time, and starts the scenario over when a test resets it.
 */

import { hostPortsOf } from '#sim/external-clients/member-ports.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { ClientBridge } from '#node/server/client-bridge.ts';
import { ControlError, type ClusterControl } from '#node/server/control/cluster-control.ts';
import { createControl } from '#node/server/control/controller.ts';
import { findSetUp, type SetUp } from '#node/server/control/set-up.ts';
import { HeadlessRun } from '#node/server/headless-run.ts';
import type { HeadlessResult, HeadlessServerSetup } from '#node/server/headless-setup.ts';
import { ViolationLog } from '#node/server/violation-log.ts';

export type { HeadlessResult, HeadlessServerSetup };

const STOPPED = 'the cluster has stopped';
const PORT_ADVICE = 'Use --client-port to choose different ports.';

/** Mutable. {@link HeadlessCluster.play} runs until {@link HeadlessCluster.stop} is called. */
export class HeadlessCluster {
  readonly control: ClusterControl;
  readonly #setup: HeadlessServerSetup;
  readonly #setUp: SetUp;
  readonly #bridge: ClientBridge;
  readonly #violations = new ViolationLog();
  #run: HeadlessRun;
  #hasDroppedRequests = false;
  #portFailure: Error | undefined;
  #drained: Promise<void> | undefined;
  /** The error for control calls once the cluster has stopped. */
  #stopReason: string | undefined;

  constructor(setup: HeadlessServerSetup) {
    this.#setup = setup;
    this.#setUp = findSetUp(setup.text);
    this.#bridge = new ClientBridge({
      hostPort: setup.hostPort,
      tls: setup.tls,
      warn: setup.warn,
      interceptor: setup.interceptor,
      wake: () => this.#run.wake(),
      failed: (port, error) => {
        this.#portFailure ??= new Error(
          `cannot listen on 127.0.0.1:${port}: ${error.message}. ${setup.portAdvice ?? PORT_ADVICE}`,
        );
        this.#stop(`${STOPPED}: ${this.#portFailure.message}`);
      },
    });
    this.#run = new HeadlessRun(setup, this.#setUp, this.#bridge, this.#violations, false);
    this.control = createControl({
      run: async (task) => {
        this.#checkRunning();
        const result = await this.#run.control(task);
        await this.#bridge.ports.opened();
        this.#checkRunning();
        return result;
      },
      reset: () => this.#reset(),
      endpointOf: (member) => this.#endpointsOf(member)[0],
    });
  }

  /** Undefined until the run starts. */
  get sim(): Simulator | undefined {
    return this.#bridge.sim ?? this.#run.sim;
  }

  /** Client URLs of all members, including stopped ones, but not removed ones. */
  get endpoints(): readonly string[] {
    const members = this.sim?.core.slots.filter(({ ended }) => ended !== 'removed') ?? [];
    return [...new Set(members.flatMap((member) => this.#endpointsOf(member)))];
  }

  /**
   * Waits until the set-up is over, a leader is elected and the ports are open. Resolves to false
   * if the cluster stops first, in which case {@link HeadlessCluster.play} reports the cause.
   */
  async ready(): Promise<boolean> {
    let run: HeadlessRun;
    do {
      run = this.#run;
      await run.ready;
      await this.#bridge.ports.opened();
    } while (run !== this.#run);
    return this.#stopReason === undefined;
  }

  /**
   * Runs the scenario, then keeps the cluster running until it is stopped. A failed expectation
   * ends the run.
   * @param played called when the scenario first finishes
   * @throws Error if a port cannot be opened
   */
  async play(played: () => void): Promise<HeadlessResult> {
    let end: HeadlessResult;
    try {
      end = await this.#playRuns(played);
      if (end.failure !== undefined) {
        const { line, message } = end.failure;
        this.#stop(`${STOPPED}: line ${line} of the scenario failed: ${message}`);
      }
    } finally {
      this.stop();
      await this.#drained;
      await this.#bridge.ports.close();
    }
    if (this.#portFailure !== undefined) throw this.#portFailure;
    return { ...end, hasDroppedRequests: this.#hasDroppedRequests };
  }

  async #playRuns(played: () => void): Promise<HeadlessResult> {
    let hasPlayed = false;
    const playedOnce = (): void => {
      if (!hasPlayed) played();
      hasPlayed = true;
    };
    for (;;) {
      const run = this.#run;
      const end = await run.play(playedOnce);
      if (run === this.#run || end.failure !== undefined) return end;
    }
  }

  stop(): void {
    this.#stop(STOPPED);
  }

  /** Stops the cluster. To its clients, it looks as if every member had received SIGTERM. */
  shutDown(): void {
    this.#drained ??= this.#bridge.ports.shutDown();
    this.stop();
  }

  #stop(reason: string): void {
    this.#stopReason ??= reason;
    this.#run.stop(this.#stopReason);
  }

  #checkRunning(): void {
    if (this.#stopReason !== undefined) throw new ControlError(this.#stopReason);
  }

  async #reset(): Promise<void> {
    this.#checkRunning();
    this.#hasDroppedRequests ||= this.#bridge.clients.hasBeenUsed;
    this.#run.stop('the cluster was reset');
    this.#run = new HeadlessRun(this.#setup, this.#setUp, this.#bridge, this.#violations, true);
    this.#bridge.reset();
    await this.ready();
    this.#checkRunning();
  }

  #endpointsOf(member: SimMember): readonly string[] {
    return hostPortsOf(member, this.#setup.hostPort).map(
      (port) => `${this.#bridge.scheme}://127.0.0.1:${port}`,
    );
  }
}
