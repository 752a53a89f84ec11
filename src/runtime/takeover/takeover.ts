/**
 * A member that a person decides for. Time stops just before a message reaches it that asks for a decision. The
 * member's own step is found on a copy; chosen by the person, it is left to the member, so that the run is what it
 * would have been. Any other choice becomes a command of the run.
 */

import { askedView } from '#runtime/takeover/asked-view.ts';
import type { Decider, Session } from '#runtime/controller/session.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { ManualAction } from '#base/manual-action.ts';
import { guaranteeAtRisk } from '#sim/takeover/consequence.ts';
import { mayBeAsked, nextQuestion, type PendingDecision } from '#sim/takeover/due.ts';
import { isSameDecision } from '#sim/takeover/question.ts';
import type { TakeoverView, VerdictView } from '#protocol/takeover.ts';

/** Mutable; one for each time that a member is taken over, owned by the session. */
export class Takeover implements Decider {
  readonly #session: Session;
  readonly #member: string;
  #run: LiveRun;
  /** Messages about which somebody has decided, by their events. */
  readonly #answered = new Set<number>();
  #question: PendingDecision | undefined;
  #answers = 0;
  #last: VerdictView | undefined;

  private constructor(session: Session, run: LiveRun, member: string) {
    this.#session = session;
    this.#member = member;
    this.#run = run;
  }

  /** Somebody decides for a member of the present run from now on, and for no other. */
  static begin(session: Session, run: LiveRun, member: string): Takeover {
    session.handBack();
    const takeover = new Takeover(session, run, member);
    session.decider = takeover;
    run.gate = takeover.#holds;
    takeover.#tell();
    return takeover;
  }

  get view(): TakeoverView {
    const asked = this.#question && askedView(this.#question, this.#run.actorNames);
    return { member: this.#member, asked, answers: this.#answers, last: this.#last };
  }

  get isAsked(): boolean {
    return this.#question !== undefined;
  }

  #tell(): void {
    this.#session.updates.takeover = this.view;
  }

  /** Called before each instant. @returns whether it has to wait */
  readonly #holds = async (run: LiveRun): Promise<boolean> => {
    const actor = run.sim.core.slots.find(({ name }) => name === this.#member)?.actor ?? 0;
    const isAnswered = (event: number): boolean => this.#answered.has(event);
    if (!mayBeAsked(run.sim, actor, isAnswered)) return false;
    const { programs } = run.sim.core;
    const question = nextQuestion(run.sim, programs, await run.host.checkpoint(actor), isAnswered);
    if (question === undefined) return false;
    // A moment before it comes: whatever is done meanwhile is done before it.
    run.playhead = Math.max(run.played, question.at - 1);
    if (this.#session.isPlaying) this.#session.halt(run);
    this.#question = question;
    this.#tell();
    return true;
  };

  /**
   * Somebody has decided.
   * @param event the message about which it is: an answer that comes late is for none
   * @param chosen undefined: it was not answered in time
   */
  answer(event: number, chosen: ManualAction | undefined): void {
    const [question, run] = [this.#question, this.#run];
    if (question?.event !== event) return;
    const { kind, own, message, standing } = question;
    const isOwn = chosen === undefined || isSameDecision(chosen, own.decision);
    if (!isOwn) {
      run.catchUp();
      const submitted = run.sim.submit({ type: 'decide', event, ...chosen });
      if (submitted.type === 'error') throw new Error(submitted.message);
      run.keepCommands();
    }
    const risk = isOwn ? undefined : guaranteeAtRisk(kind, chosen, own, message, standing);
    const asked = askedView(question, run.actorNames);
    this.#last = {
      asked,
      chosen,
      isRight: isOwn && chosen !== undefined,
      own: own.decision,
      reason: own.reason,
      risk,
    };
    this.#answered.add(event);
    this.#question = undefined;
    this.#answers++;
    this.#tell();
    this.#session.resume(run);
  }

  /** The run goes on as another object, from an instant of it: what was answered later is asked again. */
  moved(to: LiveRun): void {
    this.#run.gate = undefined;
    this.#run = to;
    to.gate = this.#holds;
    this.#answered.clear();
    this.#question = undefined;
    this.#tell();
  }

  /** The member decides for itself again. */
  end(): void {
    this.#run.gate = undefined;
    this.#session.updates.takeover = undefined;
  }
}
