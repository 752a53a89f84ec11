/** The shape of a procedure's step. Its sentences are in each language's advice. */

import type { Target } from '#analysis/findings/procedures/targets.ts';
import type { Setup } from '#analysis/findings/setup.ts';

export interface StepDefinition {
  /**
   * - `looks-up`: shown only if it reveals a target that is needed and not proven.
   * - `confirms`: tests the procedure's premise, and says when to stop.
   * - `destroys`: must have a warning in every language.
   * - `proves`: shows that the cluster tolerates a failure again.
   */
  readonly effect: 'looks-up' | 'confirms' | 'checks' | 'saves' | 'changes' | 'destroys' | 'proves';
  /** Missing if the step is done by hand. Join commands only with `&&`, so that a failure stops. */
  readonly command?: string | ((setup: Setup) => string);
  /** The page of the platform's documentation that has the steps. */
  readonly link?: string | ((setup: Setup) => string);
  /** The targets that its output shows, or that its sentence explains how to choose. */
  readonly reveals?: readonly Target[];
  /** Whether its `hint` applies, given the placeholders that later commands leave open. */
  readonly needsHint?: (open: ReadonlySet<string>) => boolean;
}

/** Keeps a second attempt from overwriting what the first one saved. */
export const STAMP = '$(date +%s)';
