/**
 * A condition that is evaluated repeatedly as the simulator runs, for `play until` or a breakpoint.
 * It keeps earlier values to detect changes, and queries a member again only after that member has
 * run.
 */

import { hasMomentaryPart } from '#terminal/predicate/predicate-eval.ts';
import type { Predicate } from '#terminal/predicate/predicate.ts';
import type { Serializable } from '#base/serializable.ts';
import {
  evaluateOn,
  conditionQueryKey,
  type ConditionQueryResults,
  type ConditionQuery,
} from '#sim/conditions/evaluate-on-sim.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

export interface ConditionSetup {
  readonly predicate: Predicate;
  /** Baseline for `changes`: the first evaluation or the previous one. */
  readonly since: 'first-look' | 'last-look';
  /** Returns the names of violated properties. */
  readonly violations?: () => readonly string[];
}

/**
 * Result of an evaluation. For `asks`, supply the results with {@link Condition.answer} and
 * evaluate again.
 */
export type ConditionResult =
  | { readonly type: 'value'; readonly holds: boolean }
  | { readonly type: 'asks'; readonly questions: readonly ConditionQuery[] };

const NO_VIOLATIONS = (): readonly string[] => [];

/** Mutable. Owned by the caller that evaluates it. */
export class Condition {
  readonly predicate: Predicate;
  readonly #since: ConditionSetup['since'];
  readonly #violations: () => readonly string[];
  readonly #answers = new Map<string, { readonly actor: number; readonly answer: Serializable }>();
  readonly #plain: ConditionQueryResults;
  #earlier = new Map<Predicate, Map<string, string>>();
  #roles = new Map<number, string>();
  #sim: Simulator | undefined;

  constructor({ predicate, since, violations = NO_VIOLATIONS }: ConditionSetup) {
    this.predicate = predicate;
    this.#since = since;
    this.#violations = violations;
    const answers = this.#answers;
    // A view of `#answers` without the actor numbers.
    this.#plain = {
      has: (key: string) => answers.has(key),
      get: (key: string) => answers.get(key)?.answer,
    };
  }

  /**
   * Invalidates cached results for the members that ran, or for all members if `actors` is
   * undefined.
   */
  played(actors: readonly number[] | undefined): void {
    for (const [key, { actor }] of this.#answers)
      if (actors === undefined || actors.includes(actor)) this.#answers.delete(key);
  }

  answer(question: ConditionQuery, answer: Serializable): void {
    this.#answers.set(conditionQueryKey(question), { actor: question.actor, answer });
  }

  /**
   * Evaluates the condition on the current state. Passing a different simulator resets the history.
   */
  look(sim: Simulator): ConditionResult {
    this.#resetIfNewSim(sim);
    const noted = new Map<Predicate, Map<string, string>>();
    const note = (statement: Predicate, subject: string, value: string): void => {
      const values = noted.get(statement) ?? new Map<string, string>();
      noted.set(statement, values.set(subject, value));
    };
    const found = this.#evaluate(sim, false, note);
    if (found.type === 'ask') return { type: 'asks', questions: found.questions };
    for (const [statement, values] of noted) {
      const known = this.#earlier.get(statement);
      if (known === undefined || this.#since === 'last-look') this.#earlier.set(statement, values);
      else
        for (const [subject, value] of values) if (!known.has(subject)) known.set(subject, value);
    }
    this.#roles = new Map(sim.core.slots.map(({ actor, status }) => [actor, status?.role ?? '']));
    return found;
  }

  /**
   * Returns whether the condition holds when this step's events and changes are ignored. Call it
   * after {@link look} has returned a value.
   */
  holdsWithoutMoment(sim: Simulator): boolean {
    if (!hasMomentaryPart(this.predicate)) return true;
    const found = this.#evaluate(sim, true, () => undefined);
    // Queries that only this evaluation needs are not fetched, and the result counts as false.
    return found.type === 'value' && found.holds;
  }

  #evaluate(
    sim: Simulator,
    momentless: boolean,
    note: (statement: Predicate, subject: string, value: string) => void,
  ): ReturnType<typeof evaluateOn> {
    return evaluateOn(sim, this.predicate, this.#plain, {
      violations: this.#violations,
      roles: this.#roles,
      earlier: (statement, subject) => this.#earlier.get(statement)?.get(subject),
      note,
      momentless,
    });
  }

  #resetIfNewSim(sim: Simulator): void {
    if (sim === this.#sim) return;
    this.#sim = sim;
    this.#answers.clear();
    this.#earlier = new Map();
    this.#roles = new Map();
  }
}
