/** The interfaces through which a lesson or the user takes control of a session's run. */

import type { ManualAction } from '#base/manual-action.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { RunOrigin } from '#protocol/saved-runs.ts';

/** Hooks for driving the run through a lesson (lesson-guide.ts). */
export interface Guide {
  /** Whether the learner has run commands that are not part of the lesson. */
  readonly hasLearnerCommands: boolean;
  /** Whether the user's commands are an experiment to store, instead of an attempt at a task. */
  readonly isExperiment: boolean;
  /** The origin of the lesson's runs. */
  readonly origin: RunOrigin;
  /** Set if it presents a copy of the user's own run, which no built-in link opens. */
  readonly isOwnRun?: true;
  /** The picture that its runs keep, in the syntax of `picture:`. */
  readonly picture?: string | undefined;
  /** Called when the user chooses a picture. It is empty for an automatic one. */
  pictureChosen?(picture: string): void;
  /** Called after time has advanced. */
  passed(): Promise<void>;
  /** Called after each step. Returns whether to pause there. */
  played(run: LiveRun): Promise<boolean>;
  /** Called when the run continues from another time as a new object. */
  moved(from: LiveRun, to: LiveRun): void;
  /** Called when the user leaves the lesson or starts a different cluster. */
  leave(): void;
  /** Returns to the suspended lesson. Only a detour has this (detour.ts). */
  readonly endDetour?: () => Promise<void>;
}

/** Manual control of a member (`runtime/takeover/takeover.ts`). */
export interface ManualControl {
  readonly member: string;
  /** Whether the simulation is waiting for a decision about a message. */
  readonly isAsked: boolean;
  /** Virtual time of the last decision, in µs. */
  readonly answeredAt: number;
  /**
   * @param event event ID of the message
   * @param chosen undefined if the user did not choose in time
   */
  answer(event: number, chosen: ManualAction | undefined): void;
  /** Called when the run continues from another time as a new object. */
  moved(to: LiveRun): void;
  /** Returns control to the member. */
  end(): void;
}
