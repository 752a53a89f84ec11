/**
 * Runs the live checks during a scenario or lesson to support the `violated` condition. The checks
 * are read-only.
 */

import type { Shortener } from '#analysis/checker/history/short-value.ts';
import { LiveChecks, type LiveRules } from '#analysis/checker/live/all.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import type { SimListener } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Tracks the violations in one scenario, lesson or headless run. */
export class ViolationMonitor {
  #sim: Simulator | undefined;
  #checks: LiveChecks | undefined;
  readonly #rules: LiveRules;

  constructor(shortener?: Shortener) {
    this.#rules = { keeps: false, shortener };
  }

  /** The listener to pass to each simulator. */
  readonly listener: Pick<Required<SimListener>, 'call' | 'member'> = {
    call: (client, number, event, at) => this.#checks?.listener.call(client, number, event, at),
    member: (actor, trace) => this.#checks?.listener.member(actor, trace),
  };

  /** Returns the properties violated in the current simulator. */
  readonly names = (): readonly string[] =>
    this.#checks?.tracker.violations.map(({ property }) => property) ?? [];

  /** Returns the violations that were found since the last call. */
  take(): readonly Violation[] {
    const tracker = this.#checks?.tracker;
    return tracker === undefined || tracker.isClean ? [] : tracker.take();
  }

  /** Resets the checks for a new simulator. */
  begun(sim: Simulator): void {
    this.#sim = sim;
    this.#checks = new LiveChecks(() => this.#sim, sim.options.profile, this.#rules);
  }

  /**
   * Checks the members after a step.
   * @param actors the members that took part in it
   */
  played(sim: Simulator, actors: readonly number[]): void {
    for (const actor of actors) {
      const slot = sim.core.slots[actor - 1];
      if (slot !== undefined) this.#checks?.look(sim.played, slot);
    }
  }
}
