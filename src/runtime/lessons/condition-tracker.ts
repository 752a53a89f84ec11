/** Tracks whether a condition holds during a run, and when it became true. */

import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import { Condition } from '#sim/conditions/condition.ts';
import { EVENT_KINDS } from '#sim/conditions/moment-events.ts';
import type { DriverGenerator } from '#sim/hosts/driver-requests.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Mutable. Owned by the code that drives the run. */
export class ConditionTracker {
  readonly #condition: Condition;
  #held = false;
  /** Times at which the condition became true in the current simulator, in virtual µs. */
  #times: number[] = [];

  constructor(condition: Condition) {
    this.#condition = condition;
  }

  /**
   * Returns whether the condition holds now.
   * @param actors members that ran since the last check, or undefined if unknown
   */
  *holds(sim: Simulator, actors?: readonly number[]): DriverGenerator<boolean> {
    this.#condition.played(actors);
    for (;;) {
      const look = this.#condition.look(sim);
      if (look.type === 'value') return look.holds;
      const supply = yield { type: 'ask', questions: look.questions };
      if (supply.type !== 'answers') throw new TypeError(`expected answers, got ${supply.type}`);
      for (const [i, question] of look.questions.entries())
        this.#condition.answer(question, supply.answers[i]);
    }
  }

  /** Called after each simulation step. */
  *played(sim: Simulator, actors: readonly number[]): DriverGenerator<void> {
    const holds = yield* this.holds(sim, actors);
    if (holds && !this.#held) this.#times.push(sim.now);
    this.#held = holds;
  }

  /** Resets the state for a new simulator. */
  begin(): void {
    this.#held = false;
    this.#times = [];
  }

  /** Whether the condition held after any step since {@link begin}. */
  get hasHeld(): boolean {
    return this.#times.length > 0;
  }

  /**
   * Returns the first time at or after `from` (virtual µs) that the condition became true, or else
   * the last time before it.
   */
  timeFrom(from: number): number | undefined {
    return this.#times.find((at) => at >= from) ?? this.#times.at(-1);
  }
}

/**
 * Creates a watcher for a condition that may name the simulator's members. Returns an error message
 * if it is invalid.
 */
export function createConditionTracker(
  text: string,
  sim: Simulator,
  violations: () => readonly string[],
): ConditionTracker | string {
  const parsed = parsePredicate(text, {
    events: EVENT_KINDS,
    members: sim.core.slots.map(({ name }) => name),
  });
  if (parsed.type === 'error') return parsed.message;
  return new ConditionTracker(
    new Condition({ predicate: parsed.predicate, since: 'last-look', violations }),
  );
}
