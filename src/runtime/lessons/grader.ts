/** Grades a question's answers against the run. */

import type { AnswerCondition, QuestionStep, LessonError } from '#runtime/lessons/lesson.ts';
import { substituteClicked } from '#runtime/lessons/read-lesson.ts';
import {
  createConditionTracker,
  type ConditionTracker,
} from '#runtime/lessons/condition-tracker.ts';
import type { DriverGenerator } from '#sim/hosts/driver-requests.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/**
 * A choice and whether it is correct. Its name is the 1-based answer number or the clicked item.
 */
export interface GradedChoice {
  readonly name: string;
  readonly isTrue: boolean;
}

interface Candidate {
  readonly name: string;
  readonly conditions: readonly {
    readonly when: AnswerCondition['when'];
    readonly watch: ConditionTracker;
  }[];
}

/** Number of most recent log entries that a click question considers. */
const ENTRIES_MAX = 40;

/** Observes the run during one question. Mutable. */
export class Grader {
  readonly #candidates: readonly Candidate[];

  private constructor(candidates: readonly Candidate[]) {
    this.#candidates = candidates;
  }

  /** @param sim the simulator at the time the question is shown */
  static begin(
    step: QuestionStep,
    sim: Simulator,
    violations: () => readonly string[],
  ): Grader | LessonError {
    const candidates: Candidate[] = [];
    for (const { name, conditions } of choicesOf(step, sim)) {
      const watched: Candidate['conditions'][number][] = [];
      for (const { when, text, line } of conditions) {
        const watch = createConditionTracker(text, sim, violations);
        if (typeof watch === 'string') return { type: 'error', line, message: watch };
        watched.push({ when, watch });
      }
      candidates.push({ name, conditions: watched });
    }
    return new Grader(candidates);
  }

  /** Called after each simulation step. */
  *played(sim: Simulator, actors: readonly number[]): DriverGenerator<void> {
    for (const { conditions } of this.#candidates)
      for (const { when, watch } of conditions) if (when !== 'if') yield* watch.played(sim, actors);
  }

  /** Grades the choices after the question's commands have finished. */
  *judge(sim: Simulator): DriverGenerator<readonly GradedChoice[]> {
    const choices: GradedChoice[] = [];
    for (const { name, conditions } of this.#candidates) {
      let isTrue = true;
      for (const { when, watch } of conditions)
        isTrue &&= when === 'if' ? yield* watch.holds(sim) : watch.hasHeld === (when === 'ever');
      choices.push({ name, isTrue });
    }
    return choices;
  }
}

function choicesOf(
  step: QuestionStep,
  sim: Simulator,
): readonly { readonly name: string; readonly conditions: readonly AnswerCondition[] }[] {
  const { answers, click } = step;
  if (click === undefined)
    return answers.map(({ conditions }, i) => ({ name: `${i + 1}`, conditions }));
  const { slots } = sim.core;
  const last = Math.max(0, ...slots.map(({ status }) => status?.lastIndex ?? 0));
  const names =
    click.on === 'member'
      ? slots.map(({ name }) => name)
      : Array.from(
          { length: Math.min(last, ENTRIES_MAX) },
          (_, i) => `${Math.max(0, last - ENTRIES_MAX) + i + 1}`,
        );
  return names.map((name) => ({
    name,
    conditions: click.conditions.map((each) => ({
      ...each,
      text: substituteClicked(each.text, name),
    })),
  }));
}
