/**
 * What the cheap checks find wrong while a scenario or a lesson is played: what the condition `violated` asks. They
 * look on only.
 */

import { LiveChecks } from '#analysis/checker/live/all.ts';
import type { SimListener } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Mutable; one for each file that is played. */
export class SeenViolations {
  #sim: Simulator | undefined;
  #checks: LiveChecks | undefined;

  /** What the worlds must tell. */
  readonly listener: Pick<Required<SimListener>, 'call' | 'member'> = {
    call: (client, number, event, at) => this.#checks?.listener.call(client, number, event, at),
    member: (actor, trace) => this.#checks?.listener.member(actor, trace),
  };

  /** Names of the properties that were found violated in the present world. */
  readonly names = (): readonly string[] =>
    this.#checks?.board.violations.map(({ property }) => property) ?? [];

  /** Another world begins. */
  begun(sim: Simulator): void {
    this.#sim = sim;
    this.#checks = new LiveChecks(() => this.#sim, sim.options.profile, {
      keeps: false,
      clockRateMax: 1,
    });
  }

  /** An instant of it was played. @param actors members that did something in it */
  played(sim: Simulator, actors: readonly number[]): void {
    for (const actor of actors) {
      const slot = sim.core.slots[actor - 1];
      if (slot !== undefined) this.#checks?.look(sim.played, slot);
    }
  }
}
