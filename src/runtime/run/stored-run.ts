/** A run as loaded from storage, independent of the storage format. */

import type { Serializable } from '#base/serializable.ts';
import type { BranchState } from '#runtime/run/branches.ts';
import type { Checkpoint } from '#sim/simulator/checkpoint.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import type { BreakpointView } from '#protocol/breakpoint.ts';
import type { ViewOptions } from '#protocol/shared-run.ts';

/** The playback position, in virtual µs. */
export interface StoredPosition {
  /** The current time. */
  readonly now: number;
  /** Time of the last step, or -1 before the first. */
  readonly played: number;
  /** Whether the user had paused. */
  readonly paused: boolean;
}

/** A checkpoint plus UI state (feed numbering, timeline), as plain data. */
export interface StoredCheckpoint {
  /** Time of its last step. */
  readonly at: number;
  readonly checkpoint: Checkpoint;
  readonly view: Serializable;
}

/** Records that an engine version continued a run from another version. */
export interface EngineHandover {
  /** The version that continued the run. */
  readonly by: string;
  /**
   * The checkpoint that it continued from. Undefined if replaying with this engine gives the same
   * state.
   */
  readonly from: StoredCheckpoint | undefined;
  /**
   * Whether replaying with this engine fails to reproduce `from`, which makes earlier times
   * unreachable. False until this has been checked.
   */
  readonly isPastLost: boolean;
}

/** The user's settings for a run. They do not affect its trace. */
export interface RunSettings {
  readonly breakpoints: readonly Pick<BreakpointView, 'id' | 'condition' | 'enabled'>[];
  /** The view to return to, as in a link. Empty if the run's own position is displayed. */
  readonly view: ViewOptions;
  /** The note to pass on, in place of a sender's note in `view`. Empty if the user cleared it. */
  readonly note?: string | undefined;
}

export interface StoredRun {
  /** Its `engine` is the version that started the run. */
  readonly spec: RunSpec;
  readonly present: StoredPosition;
  /** The latest regular checkpoint. */
  readonly checkpoint: StoredCheckpoint | undefined;
  /**
   * Either `checkpoint` or a newer one at the paused position. Only backups and other engine
   * versions use it, because the same engine restores more state by replaying.
   */
  readonly newest: StoredCheckpoint | undefined;
  /**
   * The first checkpoint of a run that started from non-empty disks, which the first release
   * allowed. Such a run can be replayed only from here.
   */
  readonly origin: StoredCheckpoint | undefined;
  /** Undefined if the run never branched. */
  readonly branches: BranchState | undefined;
  /** Undefined if only one engine version has played the run. */
  readonly takeOver: EngineHandover | undefined;
  readonly settings?: RunSettings | undefined;
  /** Set if some records were damaged or did not match the others (repair.ts). */
  readonly isRepaired?: true;
}

/**
 * `none` means that nothing is stored. `broken` means that the stored data is unusable and was left
 * untouched.
 */
export type StoredResult =
  | { readonly type: 'none' }
  | { readonly type: 'run'; readonly run: StoredRun }
  | { readonly type: 'broken'; readonly detail: string };

/** Returns the engine version that produced the stored position. */
export const engineVersionOf = ({ takeOver, spec }: StoredRun): string =>
  takeOver?.by ?? spec.engine;
