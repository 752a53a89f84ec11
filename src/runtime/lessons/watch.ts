/** Conditions over a run that is played: whether they hold now, and when they came to hold. */

import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import { Condition } from '#sim/conditions/condition.ts';
import { EVENT_KINDS } from '#sim/conditions/moment-events.ts';
import type { Steps } from '#sim/hosts/driver-requests.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Mutable; owned by who plays. */
export class Watch {
  readonly #condition: Condition;
  #held = false;
  /** Virtual µs at which it came to hold, in the present world. */
  #times: number[] = [];

  constructor(condition: Condition) {
    this.#condition = condition;
  }

  /** Whether it holds now. @param actors members that did something since it was asked last; undefined: nobody knows */
  *holds(sim: Simulator, actors?: readonly number[]): Steps<boolean> {
    this.#condition.played(actors);
    for (;;) {
      const look = this.#condition.look(sim);
      if (look.type === 'value') return look.holds;
      const supply = yield { type: 'ask', questions: look.questions };
      if (supply.type !== 'answers')
        throw new TypeError(`answers were asked for, not ${supply.type}`);
      for (const [i, question] of look.questions.entries())
        this.#condition.answer(question, supply.answers[i]);
    }
  }

  /** An instant was played. */
  *played(sim: Simulator, actors: readonly number[]): Steps<void> {
    const holds = yield* this.holds(sim, actors);
    if (holds && !this.#held) this.#times.push(sim.now);
    this.#held = holds;
  }

  /** Another world, or nothing seen yet. */
  begin(): void {
    this.#held = false;
    this.#times = [];
  }

  /** Whether it held after an instant, since {@link begin}. */
  get hasHeld(): boolean {
    return this.#times.length > 0;
  }

  /** When it came to hold: the first time since `from` (virtual µs), else the last one before. */
  timeFrom(from: number): number | undefined {
    return this.#times.find((at) => at >= from) ?? this.#times.at(-1);
  }
}

/** A condition over a world, whose members it may name; a text says what is wrong with it. */
export function watchOf(
  text: string,
  sim: Simulator,
  violations: () => readonly string[],
): Watch | string {
  const parsed = parsePredicate(text, {
    events: EVENT_KINDS,
    members: sim.core.slots.map(({ name }) => name),
  });
  if (parsed.type === 'error') return parsed.message;
  return new Watch(new Condition({ predicate: parsed.predicate, since: 'last-look', violations }));
}
