/** A run as it comes out of a tab's storage, whichever form it was stored in. */

import type { Serializable } from '#base/serializable.ts';
import type { BranchState } from '#runtime/run/branches.ts';
import type { Checkpoint } from '#sim/simulator/checkpoint.ts';
import type { RunSpec } from '#sim/run/spec.ts';

/** The present, in virtual µs. */
export interface Present {
  /** Up to which time has passed. */
  readonly now: number;
  /** The last instant that was played, -1 before the first. */
  readonly played: number;
  /** The visitor had stopped time. */
  readonly paused: boolean;
}

/** A checkpoint with what the page remembers besides (feed numbering, tape), as plain data. */
export interface StoredCheckpoint {
  /** The last instant in it. */
  readonly at: number;
  readonly checkpoint: Checkpoint;
  readonly view: Serializable;
}

/** An engine went on with a run that another version had played until then. */
export interface TakeOver {
  /** The version that went on. */
  readonly by: string;
  /**
   * Where it did; undefined if a replay by this engine comes to the same, so that nothing is special about that
   * instant.
   */
  readonly from: StoredCheckpoint | undefined;
  /**
   * A replay by this engine does not come to what `from` says: nothing before it can be gone to. False as long as
   * nobody has looked.
   */
  readonly isPastLost: boolean;
}

export interface StoredRun {
  /** Its `engine` is the version that began the run. */
  readonly spec: RunSpec;
  readonly present: Present;
  /** The newest one. */
  readonly checkpoint: StoredCheckpoint | undefined;
  /**
   * The same, or a newer one of where time stood still: of no use to the engine that played there, which remembers more
   * after a replay.
   */
  readonly newest: StoredCheckpoint | undefined;
  /**
   * Of a run that began on disks that were not empty, as one could in the first release: its first checkpoint, from
   * which alone it can be replayed.
   */
  readonly origin: StoredCheckpoint | undefined;
  /** Its branches; undefined for a run that never had another one. */
  readonly branches: BranchState | undefined;
  /** Undefined for a run that one version of the engine has played. */
  readonly takeOver: TakeOver | undefined;
}

/** `none`: nothing is stored. `broken`: something is, and it cannot be used; it is left as it is. */
export type StoredResult =
  | { readonly type: 'none' }
  | { readonly type: 'run'; readonly run: StoredRun }
  | { readonly type: 'broken'; readonly detail: string };

/** The version of the engine that played the stored present. */
export const playedBy = ({ takeOver, spec }: StoredRun): string => takeOver?.by ?? spec.engine;
