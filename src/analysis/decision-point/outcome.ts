/**
 * What came of a run, as one can ask when it was decided; and who watches whether it comes of another course of the
 * same run too.
 */

import type { LogAnswer } from '#etcd/server/contract/inspection.ts';
import { LiveChecks } from '#analysis/checker/live/all.ts';
import type { Property, Violation } from '#analysis/checker/report/violation.ts';
import { Condition, type ConditionSetup } from '#sim/conditions/condition.ts';
import type { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { isRunning, type SimListener } from '#sim/state/sim-state.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';

export type TargetOutcome =
  /** A guarantee fell. */
  | { readonly type: 'guarantee'; readonly property: Property }
  /** The complete checks find a guarantee broken, as they did in the run at a virtual time (µs). */
  | {
      readonly type: 'checked';
      readonly property: Property;
      readonly at: number;
      readonly createChecks: () => CompleteChecks;
    }
  /** Of all who led in this term or a later one, the member was the first. */
  | { readonly type: 'leader'; readonly member: string; readonly term: number }
  /** What was committed at the index is this entry, or another one. */
  | {
      readonly type: 'entry';
      readonly index: number;
      readonly term: number;
      readonly fate: 'kept' | 'lost';
    }
  /** A client's program ended with an error. */
  | { readonly type: 'failed'; readonly process: string }
  /** A call of a program that goes on ended with an error. */
  | { readonly type: 'refused'; readonly client: string; readonly call: number }
  /** Something holds at the end of the run. Moments are never the end. */
  | { readonly type: 'condition'; readonly condition: ConditionSetup['predicate'] };

export type EtcdHost = ReturnType<typeof createEtcdHost>;

/**
 * The complete checks over one course of a run (complete-checks.ts). They are handed in, since the page has no use for
 * their weight.
 */
export interface CompleteChecks {
  readonly listener: Pick<SimListener, 'call' | 'member'>;
  readonly attach: (sim: Simulator, host: EtcdHost) => void;
  readonly look: (sim: Simulator, instant: StepBatch) => void;
  readonly violations: (sim: Simulator, host: EtcdHost) => readonly Violation[];
}

type Predicate = ConditionSetup['predicate'];

const isAboutChecks = (asked: Predicate): boolean =>
  asked.type === 'violated' ||
  (asked.type === 'not' && isAboutChecks(asked.operand)) ||
  ((asked.type === 'and' || asked.type === 'or') &&
    (isAboutChecks(asked.left) || isAboutChecks(asked.right)));

/**
 * Whether guarantees are watched for it: then what came before counts, and the run has to be heard from its beginning.
 */
export const hasChecks = (outcome: TargetOutcome): boolean =>
  outcome.type === 'guarantee' ||
  outcome.type === 'checked' ||
  (outcome.type === 'condition' && isAboutChecks(outcome.condition));

/** Mutable; one for each course of a run. */
export class OutcomeWatch {
  readonly #outcome: TargetOutcome;
  readonly #checks: LiveChecks | undefined;
  readonly #complete: CompleteChecks | undefined;
  readonly #condition: Condition | undefined;
  #sim: Simulator | undefined;
  /** How the call ended that is asked about. */
  #refused: boolean | undefined;

  constructor(outcome: TargetOutcome, profile: string) {
    this.#outcome = outcome;
    const { type } = outcome;
    if (type === 'checked') this.#complete = outcome.createChecks();
    else if (hasChecks(outcome))
      this.#checks = new LiveChecks(() => this.#sim, profile, { keeps: false, clockRateMax: 1 });
    const violations = (): readonly string[] =>
      this.#checks?.board.violations.map(({ property }) => property) ?? [];
    if (type === 'condition')
      this.#condition = new Condition({
        predicate: outcome.condition,
        since: 'first-look',
        violations,
      });
  }

  /** What the world must tell. */
  get listener(): Pick<SimListener, 'call' | 'member'> {
    const outcome = this.#outcome;
    if (outcome.type !== 'refused') return (this.#complete ?? this.#checks)?.listener ?? {};
    return {
      call: (client, number, event) => {
        if (client.name !== outcome.client || number !== outcome.call) return;
        if (event.type === 'end') this.#refused = event.code !== 0;
        else if (event.type === 'refused' || event.type === 'broken' || event.type === 'cancel')
          this.#refused = true;
      },
    };
  }

  /** The course begins. */
  attach(sim: Simulator, host: EtcdHost): void {
    this.#complete?.attach(sim, host);
  }

  /** An instant of the recorded run was played, whose outcome is known. */
  pass(sim: Simulator, instant: StepBatch): void {
    const { work } = instant;
    this.#complete?.look(sim, instant);
    this.#sim = sim;
    this.#condition?.played(work.map(({ actor }) => actor));
    if (this.#checks === undefined) return;
    for (const { actor } of work) {
      const slot = sim.core.slots[actor - 1];
      if (slot !== undefined) this.#checks.look(sim.played, slot);
    }
  }

  /** An instant was played. @returns whether it came out so; undefined while that is open */
  look(sim: Simulator, host: EtcdHost, instant: StepBatch): boolean | undefined {
    this.pass(sim, instant);
    const outcome = this.#outcome;
    switch (outcome.type) {
      case 'guarantee':
        return this.#checks?.board.standing(outcome.property)?.violation === undefined
          ? undefined
          : true;
      case 'leader':
        return firstLeader(sim, outcome);
      case 'entry': {
        const term = committedTerm(sim, host, outcome.index);
        return term === undefined
          ? undefined
          : (term === outcome.term) === (outcome.fate === 'kept');
      }
      case 'failed': {
        const end = sim.core.exits.get(outcome.process);
        return end === undefined ? undefined : end.code !== 0;
      }
      case 'refused':
        return this.#refused;
      case 'checked':
      case 'condition':
        return undefined;
    }
  }

  /** Whether it came out so, of a course that was played to its end while that was open. */
  endsSo(sim: Simulator, host: EtcdHost): boolean {
    const outcome = this.#outcome;
    if (outcome.type !== 'checked') return this.holds(sim, host);
    return (
      this.#complete
        ?.violations(sim, host)
        .some(({ property }) => property === outcome.property) === true
    );
  }

  /** Whether a condition holds now; false for any other outcome. */
  holds(sim: Simulator, host: EtcdHost): boolean {
    const condition = this.#condition;
    if (condition === undefined) return false;
    for (;;) {
      const look = condition.look(sim);
      if (look.type === 'value') return look.holds;
      for (const question of look.questions) {
        const slot = sim.core.slots[question.actor - 1];
        condition.answer(
          question,
          slot !== undefined && isRunning(slot)
            ? host.inspect(question.actor, question.inspection)
            : undefined,
        );
      }
    }
  }
}

function firstLeader(
  sim: Simulator,
  { member, term }: { readonly member: string; readonly term: number },
): boolean | undefined {
  const leaders = sim.core.slots.filter(
    (slot) => isRunning(slot) && slot.status?.role === 'leader' && slot.status.term >= term,
  );
  const first = leaders.toSorted((a, b) => (a.status?.term ?? 0) - (b.status?.term ?? 0))[0];
  return first === undefined ? undefined : first.name === member;
}

/** Term of the entry that is committed at an index; undefined while there is none. */
function committedTerm(sim: Simulator, host: EtcdHost, index: number): number | undefined {
  for (const slot of sim.core.slots) {
    if (!isRunning(slot) || (slot.status?.commit ?? 0) < index) continue;
    const term = termAt(host, slot.actor, index);
    if (term !== undefined) return term;
  }
  return undefined;
}

/** Term of the entry that a running member has at an index; undefined if its log has none there. */
export function termAt(host: EtcdHost, actor: number, index: number): number | undefined {
  const log = host.inspect(actor, { type: 'log', from: index, to: index }) as unknown as
    | LogAnswer
    | undefined; // what the question is answered with
  return log?.cells[0]?.term;
}
