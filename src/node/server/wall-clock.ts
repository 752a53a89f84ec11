/** Runs the simulator in real time and submits external client input between steps. */

import type { DriverGenerator } from '#sim/hosts/driver-requests.ts';
import { handleDriverRequest, type ScenarioWatcher } from '#sim/scenario/driver.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import { simTime, type SimTime } from '#base/brand.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { isBusy } from '#sim/state/sim-member.ts';
import { LagPolicy } from '#node/server/lag.ts';

/** Node's timer resolution. Events due within this window run immediately. */
const EARLY_MICROS = 1000;
/** Sockets are served at least this often. */
const SLICE_MILLIS = 5;
/**
 * Steps that follow each other without a delay may run this long instead. The requests in progress
 * then finish together, and those that arrived meanwhile form one batch instead of many small ones.
 */
const BATCH_MILLIS = 40;
/**
 * While input keeps arriving, it is collected for up to this long. Node accepts only one connection
 * per port in each turn of the event loop, so a crowd of new clients needs many turns.
 */
const GATHER_MILLIS = 10;
const WAIT_MILLIS_MAX = 1000;

/** How simulated time passes. */
export interface ClockMode {
  /** Whether steps run back to back instead of in real time. */
  readonly isSkipping: boolean;
  /** A simulated time at which input must be submitted even if no step is due, or Infinity. */
  readonly wakeAt: number;
}

/** Everything outside the scenario that acts on the simulator. */
export interface ClockInput {
  /** Reacts to the last step before time moves on. Returns whether that submitted a command. */
  react(sim: Simulator): boolean;
  /**
   * Submits pending input and returns whether there was any.
   * @param isBehind whether time is catching up, so that input from the real world has to wait
   */
  submitPending(sim: Simulator, isBehind: boolean): boolean;
  mode(sim: Simulator): ClockMode;
  /** Called when real time is dropped because the simulation cannot keep up. */
  fellBehind(): void;
}

/** Mutable; drives one run at a time. */
export class WallClock {
  readonly #host: SyncNodeHost;
  readonly #input: ClockInput;
  readonly #watcher: ScenarioWatcher;
  readonly #realMillis: () => number;
  #lag = new LagPolicy();
  /** Process clock reading at virtual time 0, in milliseconds. */
  #zero: number;
  #yielded: number;
  #slices = 0;
  #wake: (() => void) | undefined;
  #isGathering = false;
  #hasNewInput = false;
  #stopped = false;

  constructor(
    host: SyncNodeHost,
    input: ClockInput,
    watcher: ScenarioWatcher,
    realMillis = (): number => performance.now(),
  ) {
    this.#realMillis = realMillis;
    this.#zero = this.#yielded = realMillis();
    this.#host = host;
    this.#input = input;
    this.#watcher = watcher;
  }

  /** Signals pending input. Input from consecutive event loop turns is submitted together. */
  wake(): void {
    this.#hasNewInput = true;
    if (this.#isGathering) return;
    this.#isGathering = true;
    const deadline = this.#realMillis() + GATHER_MILLIS;
    const gather = (): void => {
      this.#isGathering = this.#hasNewInput && this.#realMillis() < deadline;
      this.#hasNewInput = false;
      if (this.#isGathering) setImmediate(gather);
      else this.#wake?.();
    };
    setImmediate(gather);
  }

  /** Stops {@link WallClock.play} as soon as possible. */
  stop(): void {
    this.#stopped = true;
    this.wake();
  }

  /** Runs the steps in real time. Returns their result, or undefined if stopped. */
  async play<T>(steps: DriverGenerator<T>): Promise<T | undefined> {
    for (let next = steps.next(); ;) {
      if (next.done === true) return next.value;
      const demand = next.value;
      if (demand.type === 'reset') {
        this.#zero = this.#realMillis();
        this.#lag = new LagPolicy();
      }
      if (demand.type !== 'pass') {
        next = steps.next(handleDriverRequest(demand, this.#host, this.#watcher));
        continue;
      }
      const come = await this.#pass(demand.sim, demand.until);
      if (this.#stopped) return undefined;
      next = steps.next({ type: 'passed', come });
    }
  }

  /**
   * Waits until the given virtual time.
   * @returns false if the wait was interrupted by new input or a stop
   */
  async #pass(sim: Simulator, until: SimTime): Promise<boolean> {
    if (this.#stopped || this.#input.react(sim)) return false;
    for (;;) {
      const sliceMillis = until <= sim.played + 1 ? BATCH_MILLIS : SLICE_MILLIS;
      if (this.#realMillis() - this.#yielded > sliceMillis) await this.#wait(0);
      if (this.#stopped) return false;
      const { isSkipping, wakeAt } = this.#input.mode(sim);
      const target = Math.min(until, wakeAt);
      let now = this.#now();
      const isSkipped = isSkipping && !this.#lag.isCatchingUp;
      const verdict = isSkipped
        ? 'on-time'
        : this.#lag.judge(target, now, this.#slices, sim.core.slots.some(isBusy));
      if (verdict === 'drop') this.#input.fellBehind();
      if (isSkipped || verdict === 'slip' || verdict === 'drop') {
        this.#zero += (now - target) / 1000;
        now = target;
      }
      const next = sim.nextStepAt() ?? Infinity;
      const present = Math.floor(Math.min(target, next, Math.max(now, sim.now)));
      if (present > sim.now) sim.advanceTo(simTime(present));
      if (this.#input.submitPending(sim, verdict === 'catch-up')) return false;
      if (now + EARLY_MICROS >= until) return true;
      // The input may have changed the mode.
      const mode = this.#input.mode(sim);
      if (mode.isSkipping) continue;
      const micros = Math.min(until, mode.wakeAt) - now;
      await this.#wait(Math.min(WAIT_MILLIS_MAX, micros / 1000 - 1));
    }
  }

  #now(): number {
    return (this.#realMillis() - this.#zero) * 1000;
  }

  /** Yields to the event loop for this long, or until {@link WallClock.wake}. */
  #wait(millis: number): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        if (this.#isGathering) return; // Its end calls this again.
        this.#wake = undefined;
        this.#yielded = this.#realMillis();
        this.#slices++;
        clearTimeout(timer);
        clearImmediate(soon);
        resolve();
      };
      const timer = millis > 0 ? setTimeout(done, millis) : undefined;
      const soon = millis > 0 ? undefined : setImmediate(done);
      this.#wake = done;
    });
  }
}
