/**
 * What the cheap checks find wrong while a scenario or a lesson is played: what the condition `violated` asks. They
 * look on only.
 */

import { LiveChecks } from '#analysis/checker/live/all.ts';
import type { WorldListener } from '#sim/state/world-core.ts';
import type { World } from '#sim/world/world.ts';

/** Mutable; one for each file that is played. */
export class SeenViolations {
  #world: World | undefined;
  #checks: LiveChecks | undefined;

  /** What the worlds must tell. */
  readonly listener: Pick<Required<WorldListener>, 'call' | 'member'> = {
    call: (client, number, event, at) => this.#checks?.listener.call(client, number, event, at),
    member: (actor, trace) => this.#checks?.listener.member(actor, trace),
  };

  /** Names of the properties that were found violated in the present world. */
  readonly names = (): readonly string[] => this.#checks?.board.violations.map(({ property }) => property) ?? [];

  /** Another world begins. */
  begun(world: World): void {
    this.#world = world;
    this.#checks = new LiveChecks(() => this.#world, world.options.profile, { keeps: false, clockRateMax: 1 });
  }

  /** An instant of it was played. @param actors members that did something in it */
  played(world: World, actors: readonly number[]): void {
    for (const actor of actors) {
      const slot = world.core.slots[actor - 1];
      if (slot !== undefined) this.#checks?.look(world.played, slot);
    }
  }
}
