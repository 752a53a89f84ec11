/** A person who decides for members, as a test says. */

import type { ManualAction } from '#base/manual-action.ts';
import { mayBeAsked, nextQuestion, type PendingDecision } from '#sim/takeover/due.ts';
import { isSameDecision } from '#sim/takeover/question.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** What a member is told to do; undefined leaves it to itself. */
export type Decide = (question: PendingDecision) => ManualAction | undefined;

/** Mutable; one for each run. */
export class Person {
  readonly #decide: Decide;
  readonly #member: string | undefined;
  readonly #answered = new Set<number>();
  /** Decisions that were not the member's own. */
  readonly wrong: (PendingDecision & { readonly chosen: ManualAction })[] = [];
  asked = 0;

  /** @param member whom it decides for; undefined: all. Each question takes some milliseconds */
  constructor(decide: Decide, member?: string) {
    this.#decide = decide;
    this.#member = member;
  }

  /** Answers all that members are asked in the next instant. */
  readonly look = (sim: Simulator, host: SyncNodeHost): void => {
    const isAnswered = (event: number): boolean => this.#answered.has(event);
    for (const { actor, name } of sim.core.slots) {
      if (name !== (this.#member ?? name)) continue;
      while (mayBeAsked(sim, actor, isAnswered)) {
        const question = nextQuestion(sim, sim.core.programs, host.checkpoint(actor), isAnswered);
        if (question === undefined) break;
        this.asked++;
        this.#answered.add(question.event);
        const chosen = this.#decide(question);
        if (chosen === undefined || isSameDecision(chosen, question.own.decision)) continue;
        this.wrong.push({ ...question, chosen });
        sim.submit({ type: 'decide', event: question.event, ...chosen });
      }
    }
  };
}
