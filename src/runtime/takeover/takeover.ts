/**
 * Lets the user make decisions for a member. Playback pauses just before the member receives a
 * message that requires a decision. The correct decision is computed on a copy of the member. If
 * the user chooses it, the member proceeds normally and the run is unchanged. Any other choice is
 * recorded as a command.
 */

import { decisionPromptOf } from '#runtime/takeover/decision-prompt.ts';
import type { Session } from '#runtime/controller/session.ts';
import type { ManualControl } from '#runtime/controller/session-hooks.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { ManualAction } from '#base/manual-action.ts';
import { guaranteeAtRisk } from '#sim/takeover/consequence.ts';
import {
  mayHavePendingDecision,
  findPendingDecision,
  type PendingDecision,
} from '#sim/takeover/pending-decision.ts';
import { isSameDecision } from '#sim/takeover/question.ts';
import type { TakeoverView, VerdictView } from '#protocol/takeover.ts';

/** Mutable. One per takeover, owned by the session. */
export class Takeover implements ManualControl {
  readonly #session: Session;
  readonly member: string;
  #run: LiveRun;
  /** Event IDs of the messages already decided. */
  readonly #answered = new Set<number>();
  #question: PendingDecision | undefined;
  #answers = 0;
  #answeredAt = 0;
  #last: VerdictView | undefined;

  private constructor(session: Session, run: LiveRun, member: string) {
    this.#session = session;
    this.member = member;
    this.#run = run;
  }

  /** Gives the user control of a member in the current run, ending any earlier takeover. */
  static begin(session: Session, run: LiveRun, member: string): Takeover {
    session.handBack();
    const takeover = new Takeover(session, run, member);
    session.decider = takeover;
    run.gate = takeover.#shouldWait;
    takeover.#publish();
    return takeover;
  }

  get view(): TakeoverView {
    const asked = this.#question && decisionPromptOf(this.#question, this.#run.actorNames);
    return { member: this.member, asked, answers: this.#answers, last: this.#last };
  }

  get isAsked(): boolean {
    return this.#question !== undefined;
  }

  get answeredAt(): number {
    return this.#answeredAt;
  }

  #publish(): void {
    this.#session.updates.takeover = this.view;
  }

  /**
   * Called before each step.
   * @returns whether the step must wait
   */
  readonly #shouldWait = async (run: LiveRun): Promise<boolean> => {
    const actor = run.sim.core.slots.find(({ name }) => name === this.member)?.actor ?? 0;
    const isAnswered = (event: number): boolean => this.#answered.has(event);
    if (!mayHavePendingDecision(run.sim, actor, isAnswered)) return false;
    const { programs } = run.sim.core;
    const question = findPendingDecision(
      run.sim,
      programs,
      await run.host.checkpoint(actor),
      isAnswered,
    );
    if (question === undefined) return false;
    // Stop just before the delivery, so that anything the user does meanwhile happens first.
    run.playhead = Math.max(run.played, question.at - 1);
    if (this.#session.isPlaying) this.#session.halt(run);
    this.#question = question;
    this.#publish();
    return true;
  };

  /**
   * Applies the user's decision.
   * @param event event ID of the message, used to ignore stale decisions
   * @param chosen the decision, or undefined if the user ran out of time
   */
  answer(event: number, chosen: ManualAction | undefined): void {
    const [question, run] = [this.#question, this.#run];
    if (question?.event !== event) return;
    const { kind, own, message, standing } = question;
    const followsRaft = chosen === undefined || isSameDecision(chosen, own.decision);
    if (!followsRaft) {
      run.beginAction();
      const submitted = run.sim.submit({ type: 'decide', event, ...chosen });
      if (submitted.type === 'error') throw new Error(submitted.message);
      run.saveCommands();
    }
    const risk = followsRaft ? undefined : guaranteeAtRisk(kind, chosen, own, message, standing);
    const asked = decisionPromptOf(question, run.actorNames);
    this.#last = {
      asked,
      chosen,
      isRight: followsRaft && chosen !== undefined,
      own: own.decision,
      reason: own.reason,
      risk,
    };
    this.#answered.add(event);
    this.#question = undefined;
    this.#answers++;
    this.#answeredAt = question.at;
    this.#publish();
    this.#session.resume(run);
  }

  /** Attaches to the run object created by a seek. Decisions after that time are prompted again. */
  moved(to: LiveRun): void {
    this.#run.gate = undefined;
    this.#run = to;
    to.gate = this.#shouldWait;
    this.#answered.clear();
    this.#question = undefined;
    this.#publish();
  }

  /** Returns control to the member. */
  end(): void {
    this.#run.gate = undefined;
    this.#session.updates.takeover = undefined;
  }
}
