/**
 * Breakpoints pause the simulation when their condition becomes true. They are not part of the run.
 */

export interface BreakpointView {
  /** Starts at 1 and is never reused within a tab. */
  readonly id: number;
  /** Condition as typed, in the predicate language of `play until`. */
  readonly condition: string;
  readonly enabled: boolean;
  /** Number of times it has paused the simulation. */
  readonly hits: number;
  /** Time of the last hit, in virtual µs of the run that was active then. */
  readonly lastHitAt: number | undefined;
  /** Why the condition cannot hold in the current cluster, because it names an unknown member. */
  readonly problem: string | undefined;
}

/** Reports that breakpoint `id` paused the simulation at time `at` (virtual µs). */
export interface BreakpointHit {
  readonly id: number;
  readonly condition: string;
  readonly at: number;
}

/**
 * Result of adding a breakpoint. `column` is the 1-based position in the condition, or 0 if the
 * error is not in the text.
 */
export type AddBreakpointResult =
  | { readonly type: 'ok'; readonly id: number }
  | { readonly type: 'error'; readonly message: string; readonly column: number };
