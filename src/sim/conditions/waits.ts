/**
 * Something that a shell in a terminal or scenario waits for. The simulator's driver resolves it.
 */

import type { BreakAction, RunOptionsInput } from '#terminal/sim-command.ts';
import type { SimTime } from '#base/brand.ts';
import type { Condition } from '#sim/conditions/condition.ts';
import type { ConditionQuery } from '#sim/conditions/evaluate-on-sim.ts';

export type JobWait =
  /** Waits for the step that applies a submitted command. Takes negligible virtual time. */
  | { readonly type: 'applied' }
  /** Waits until a process produces output or exits. Checked after each step. */
  | {
      readonly type: 'process';
      readonly process: string;
      readonly isReady: () => boolean;
      /** The process runs until it is stopped, so playback need not speed up for it. */
      readonly endless?: true;
    }
  /** Waits until virtual time `at`, after all steps up to and including it. */
  | { readonly type: 'time'; readonly at: SimTime }
  /**
   * Waits until the condition holds or `limit` is reached, checking now and after each step.
   * Resolves to whether it holds.
   */
  | { readonly type: 'condition'; readonly condition: Condition; readonly limit: SimTime }
  /** Waits for one step. */
  | { readonly type: 'step' }
  /** Resolves to a member's query result. */
  | { readonly type: 'ask'; readonly question: ConditionQuery }
  /**
   * Replaces the run with a scenario file. If it cannot be loaded, resolves to an error message and
   * changes nothing.
   */
  | { readonly type: 'load'; readonly file: string; readonly text: string }
  /** Manages the UI's breakpoints. Resolves to a {@link BreakCommandResult}. */
  | { readonly type: 'break'; readonly action: BreakAction }
  /** Replaces the run with a new one. */
  | { readonly type: 'new'; readonly options: RunOptionsInput };

/** Output and status of `play break`. */
export interface BreakCommandResult {
  readonly text: string;
  readonly failed: boolean;
}
