/** Finds the time at which each of a lesson's labels becomes true. */

import { majorityOf } from '#base/majority.ts';
import type { ExampleLabel } from '#protocol/example-labels.ts';
import type { TallyView } from '#protocol/frame.ts';
import {
  createConditionTracker,
  type ConditionTracker,
} from '#runtime/lessons/condition-tracker.ts';
import type { LessonLabel } from '#runtime/lessons/lesson.ts';
import type { DriverGenerator } from '#sim/hosts/driver-requests.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Returns the tally of a read that a leader has just confirmed, which takes exactly a quorum. */
function confirmedRead(member: string, sim: Simulator): TallyView | undefined {
  const status = sim.core.slots.find(({ name }) => name === member)?.status;
  if (status === undefined) return undefined;
  const voters = status.voters.length;
  const quorum = majorityOf(voters);
  const counts = { voters, quorum, counted: quorum, uncounted: 0, refused: 0 };
  return { member, subject: 'read', term: status.term, ...counts, outcome: 'reached' };
}

/** Mutable. One per cluster. */
export class LabelRecorder {
  readonly #waiting: Map<LessonLabel, ConditionTracker | undefined>;
  readonly #violations: () => readonly string[];
  #reached: readonly ExampleLabel[] = [];

  constructor(labels: readonly LessonLabel[], violations: () => readonly string[]) {
    this.#waiting = new Map(labels.map((label) => [label, undefined]));
    this.#violations = violations;
  }

  /** The labels that have become true, oldest first. */
  get reached(): readonly ExampleLabel[] {
    return this.#reached;
  }

  isWaiting(label: LessonLabel): boolean {
    return this.#waiting.has(label);
  }

  /** Called after each simulation step. */
  *played(sim: Simulator, actors: readonly number[]): DriverGenerator<void> {
    for (const [label, known] of this.#waiting) {
      const tracker = known ?? createConditionTracker(label.when.text, sim, this.#violations);
      // The member that it names may be added later.
      if (typeof tracker === 'string') continue;
      this.#waiting.set(label, tracker);
      if (!(yield* tracker.holds(sim, actors))) continue;
      this.#waiting.delete(label);
      const { text, place } = label;
      const tally = place.type === 'read' ? confirmedRead(place.member, sim) : undefined;
      this.#reached = [...this.#reached, { text, place, at: sim.now, ...(tally && { tally }) }];
    }
  }
}
