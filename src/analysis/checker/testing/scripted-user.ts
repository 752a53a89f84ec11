/** A scripted user who makes decisions for members in tests. */

import type { ManualAction } from '#base/manual-action.ts';
import {
  mayHavePendingDecision,
  findPendingDecision,
  type PendingDecision,
} from '#sim/takeover/pending-decision.ts';
import { isSameDecision } from '#sim/takeover/question.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Returns the action for a member to take, or undefined to let it decide. */
export type Decide = (question: PendingDecision) => ManualAction | undefined;

/** Makes the decisions for one run. */
export class ScriptedUser {
  readonly #decide: Decide;
  readonly #member: string | undefined;
  readonly #answered = new Set<number>();
  /** Decisions that differ from the member's own. */
  readonly wrong: (PendingDecision & { readonly chosen: ManualAction })[] = [];
  asked = 0;

  /**
   * @param member the member to decide for, or undefined for all. Each decision takes a few
   * milliseconds.
   */
  constructor(decide: Decide, member?: string) {
    this.#decide = decide;
    this.#member = member;
  }

  /** Makes all decisions that are pending in the next step. */
  readonly look = (sim: Simulator, host: SyncNodeHost): void => {
    const isAnswered = (event: number): boolean => this.#answered.has(event);
    for (const { actor, name } of sim.core.slots) {
      if (name !== (this.#member ?? name)) continue;
      while (mayHavePendingDecision(sim, actor, isAnswered)) {
        const question = findPendingDecision(
          sim,
          sim.core.programs,
          host.checkpoint(actor),
          isAnswered,
        );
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
